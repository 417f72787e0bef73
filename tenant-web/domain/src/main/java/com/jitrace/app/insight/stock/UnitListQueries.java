package com.jitrace.app.insight.stock;

import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.RunRepository;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.hibernate.Session;

/** Lists the outermost cases and pallets that the signed-in organisation has, expects or has sent; newest first. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
public class UnitListQueries {
    /**
     * A case or pallet.
     *
     * @param sscc the number on its label, or ""
     * @param cases the number of units directly inside
     * @param items inside at any depth, by batch
     */
    public record UnitRow(String id, String sscc, ItemState.Custody custody, int cases, Map<String, Long> items) {}

    private final Databases databases;
    private final GoodsNameQueries goodsNameQueries;
    private final CurrentUser user;
    private final Session session;

    @Inject
    UnitListQueries(Databases databases, GoodsNameQueries goodsNameQueries, CurrentUser user, Session session) {
        this.databases = databases;
        this.goodsNameQueries = goodsNameQueries;
        this.user = user;
        this.session = session;
    }

    /** The text is a part of the number on the label. */
    public ListRows<UnitRow> page(ListQuery query) {
        String text = Sscc.read(query.text()).map(Sscc::value).orElse(query.text());
        Sql source = Sql.of(
                "rm_unit u LEFT JOIN unit_label l ON l.unit_id = u.id WHERE ?",
                Sql.of(
                                "u.inside = '' AND (u.custodian IN (?) OR u.addressee IN (?)) AND (EXISTS (SELECT 1 FROM rm_run r"
                                        + " WHERE r.unit = u.id) OR EXISTS (SELECT 1 FROM rm_unit i WHERE i.inside = u.id))",
                                goodsNameQueries.ownParties(),
                                goodsNameQueries.ownParties())
                        .andIf(!text.isEmpty(), "l.sscc LIKE ?", Sql.containing(Sql.ascii(text))));
        SqlList list = new SqlList("u.id", source, "u.last_leaf DESC, u.id")
                .sortable("inUnit", "l.sscc")
                .sortable("state", Sql.of("u.addressee"), Sql.of("u.place"));
        OrganisationId own = user.required().organisation();
        return databases
                .inTransaction(own, () -> list.keys(session, query))
                .load(ids -> databases.inTransaction(own, () -> rows(ids)));
    }

    private List<UnitRow> rows(List<String> ids) {
        return Sql.of(
                        "SELECT u.id, COALESCE(l.sscc, ''), u.custodian, u.addressee, u.place FROM rm_unit u LEFT JOIN unit_label l ON l.unit_id = u.id WHERE ?",
                        SqlList.inOrder("u.id", ids))
                .list(
                        session,
                        row -> filled(
                                row.getString(1),
                                row.getString(2),
                                new ItemState.Custody(row.getString(3), row.getString(4), row.getString(5))));
    }

    private UnitRow filled(String id, String sscc, ItemState.Custody custody) {
        List<String> within = new ArrayList<>(List.of(id));
        List<String> cases = inside(within);
        for (List<String> level = cases; !level.isEmpty(); level = inside(level)) {
            within.addAll(level);
        }
        return new UnitRow(
                id,
                sscc,
                custody,
                cases.size(),
                Sql.of(
                                "SELECT ref, SUM(?) FROM rm_run WHERE unit IN (?) GROUP BY ref",
                                RunRepository.UNMARKED_ITEMS,
                                within)
                        .sums(session));
    }

    private List<String> inside(List<String> units) {
        return Sql.of("SELECT id FROM rm_unit WHERE inside IN (?)", units).texts(session);
    }
}
