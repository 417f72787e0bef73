package com.jitrace.app.insight.industry;

import com.jitrace.app.extension.PackFinding;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.text.BilingualText;
import com.jitrace.spi.Finding;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Lists what packs have found in the signed-in brand's steps. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
public class PackFindingQueries {
    private static final String NEWEST_FIRST = "leaf_index DESC, pack DESC, code DESC";
    public static final int ROWS_MAX = 200;

    /**
     * @param goods the first of its items, like "7F3KQ/0-11"
     * @param author the party that recorded the step
     * @param at milliseconds since 1970
     */
    public record StoredFinding(PackFinding finding, String goods, long items, String author, long at) {
        /** Like "7F3KQ/0". */
        public String firstItem() {
            return goods.split("-", 2)[0];
        }
    }

    private final UnitOfWork unitOfWork;
    private final Session session;

    @Inject
    PackFindingQueries(UnitOfWork unitOfWork, Session session) {
        this.unitOfWork = unitOfWork;
        this.session = session;
    }

    private List<StoredFinding> rows(Sql source) {
        return Sql.of("SELECT pack, severity, code, text_en, text_zh, goods, items, author, found_at FROM ?", source)
                .list(
                        session,
                        row -> new StoredFinding(
                                new PackFinding(
                                        row.getString("pack"),
                                        Finding.Severity.valueOf(row.getString("severity")),
                                        row.getString("code"),
                                        new BilingualText(row.getString("text_en"), row.getString("text_zh"))),
                                row.getString("goods"),
                                row.getLong("items"),
                                row.getString("author"),
                                row.getLong("found_at")));
    }

    public ListRows<StoredFinding> page(ListQuery query) {
        SqlList list = new SqlList(
                        "leaf_index, pack, code",
                        Sql.of("pack_finding WHERE ?", SqlList.containing(query.text(), "text_en, text_zh, goods")),
                        NEWEST_FIRST)
                .sortable("severity", "severity")
                .sortable("goods", "goods")
                .sortable("items", "items")
                .sortable("when", "found_at");
        return unitOfWork.inTransaction(() -> list.read(session, query, this::rows));
    }
}
