package com.jitrace.app.passport.reading;

import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.passport.subject.PassportGranularity;
import com.jitrace.app.passport.subject.PassportSubject;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.hibernate.Session;

/** Lists the newest version of each of a brand's passports. */
@Dependent
class PassportListQueries {

    private final Session session;

    @Inject
    PassportListQueries(Session session) {
        this.session = session;
    }

    Map<String, String> attributes(PassportSubject subject) {
        return session.find(Product.class, Sql.ascii(subject.productId()))
                .sheet()
                .attributes();
    }

    ListRows<PassportListService.PassportRow> page(ListQuery query) {
        SqlList list = new SqlList("v.subject", source(query.text()), "v.written_at DESC, v.subject DESC")
                .sortable("product", "p.name")
                .sortable("newest", "v.written_at");
        return list.read(session, query, this::rows);
    }

    private List<PassportListService.PassportRow> rows(Sql source) {
        Sql query = Sql.of(
                "SELECT v.subject, p.name, p.gtin, v.granularity, v.header, (SELECT IF(o.state IN ('FINAL', 'REFUSED'), o.state, 'PENDING') FROM outbox o WHERE o.id = v.outbox_id) AS state, v.written_by FROM ?",
                source);
        return query.list(session, row -> {
            CanonicalJson header = CanonicalJson.parse(row.getString("header").getBytes(StandardCharsets.UTF_8));
            return new PassportListService.PassportRow(
                    row.getString("subject"),
                    row.getString("name"),
                    row.getString("gtin"),
                    PassportGranularity.valueOf(row.getString("granularity")),
                    header.text("of"),
                    header.whole("at"),
                    row.getString("state"),
                    header.text("status").equals("archived"),
                    row.getString("written_by"));
        });
    }

    private static Sql source(String text) {
        return Sql.of(
                "passport_version v JOIN product p ON p.id = v.product_id WHERE (p.name LIKE ? OR p.gtin LIKE ?) AND NOT EXISTS (SELECT 1 FROM passport_version n WHERE n.subject = v.subject AND n.written_at > v.written_at)",
                Sql.containing(text),
                Sql.containing(Sql.ascii(text)));
    }
}
