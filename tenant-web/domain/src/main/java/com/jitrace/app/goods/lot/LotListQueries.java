package com.jitrace.app.goods.lot;

import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.document.CanonicalValueJson;
import com.jitrace.app.sync.readmodel.ItemQueries;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Lists a brand's lots with their products and the numbers of their items. */
@Dependent
class LotListQueries {

    private final Session session;

    @Inject
    LotListQueries(Session session) {
        this.session = session;
    }

    /** The text is a part of a label, a product's name or a GTIN, or a lot's id. */
    ListRows<String> pageIds(ListQuery query) {
        return new SqlList("l.id", source(query.text(), query.sort()), "l.created_at DESC, l.id")
                .sortable("lot", "l.label")
                .sortable("product", "p.name")
                .sortable("made", "l.made_on")
                .sortable("expires", "l.expires_on")
                .sortable("bestBefore", "l.best_before")
                .sortable("items", "s.total")
                .sortable("unsold", "s.total")
                .keys(session, query);
    }

    /** In the order of the ids. */
    List<LotService.LotRow> rows(List<String> ids) {
        return read(
                Sql.of("production_lot l JOIN product p ON p.id = l.product_id WHERE ?", SqlList.inOrder("l.id", ids)));
    }

    private static Sql source(String text, String sort) {
        Sql sums = Sql.of("LEFT JOIN (?) s ON s.lot = l.id", ItemQueries.totalsOfLots(sort.equals("items")));
        return Sql.of(
                "production_lot l JOIN product p ON p.id = l.product_id ? WHERE l.label COLLATE utf8mb4_unicode_ci LIKE ? OR p.name LIKE ? OR p.gtin LIKE ? OR l.id = ?",
                List.of("items", "unsold").contains(sort) ? sums : Sql.of(""),
                Sql.containing(text),
                Sql.containing(text),
                Sql.containing(Sql.ascii(text)),
                Sql.ascii(text));
    }

    private List<LotService.LotRow> read(Sql source) {
        return Sql.of(
                        "SELECT l.id, p.id AS product_id, p.name, p.gtin, l.label, l.made_on, l.expires_on, l.best_before, ? AS items, ? AS unsold, l.attributes FROM ?",
                        ItemQueries.countOfLot("l.id", true),
                        ItemQueries.countOfLot("l.id", false),
                        source)
                .list(
                        session,
                        row -> new LotService.LotRow(
                                row.getString("id"),
                                new ProductId(row.getString("product_id")),
                                row.getString("name"),
                                row.getString("gtin"),
                                row.getString("label"),
                                LotDates.of(
                                        row.getString("made_on"),
                                        row.getString("expires_on"),
                                        row.getString("best_before")),
                                row.getLong("items"),
                                row.getLong("unsold"),
                                CanonicalValueJson.read(row.getString("attributes"))));
    }
}
