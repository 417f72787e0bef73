package com.jitrace.app.insight.stock;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.ListPage;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemState;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.hibernate.Session;

/** Lists the outermost cases and pallets that the signed-in organisation has, expects or has sent; newest first. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
public class ListingUnits {
    /**
     * A case or pallet.
     *
     * @param sscc the number on its label, or ""
     * @param cases the number of units directly inside
     * @param items inside at any depth, by batch
     */
    public record UnitRow(String id, String sscc, ItemState.Custody custody, int cases, Map<String, Long> items) {}

    private final Databases databases;
    private final KnownNames names;
    private final CurrentUser user;

    @Inject
    ListingUnits(Databases databases, KnownNames names, CurrentUser user) {
        this.databases = databases;
        this.names = names;
        this.user = user;
    }

    /** @param text part of the number on the label, or "" */
    public ListPage<UnitRow> page(String text, int number) {
        Sql source = Sql.of(
                "rm_unit u LEFT JOIN unit_label l ON l.unit_id = u.id WHERE ?",
                Sql.of(
                                "u.inside = '' AND (u.custodian IN (?) OR u.addressee IN (?)) AND (EXISTS (SELECT 1 FROM rm_run r"
                                        + " WHERE r.unit = u.id) OR EXISTS (SELECT 1 FROM rm_unit i WHERE i.inside = u.id))",
                                names.ownParties(),
                                names.ownParties())
                        .andIf(!text.isEmpty(), "l.sscc LIKE ?", Sql.containing(Sql.ascii(text))));
        return databases.of(
                user.required().organisation(),
                session -> ListPage.read(
                        session,
                        source,
                        number,
                        limit -> Sql.of(
                                        "SELECT u.id, COALESCE(l.sscc, ''), u.custodian, u.addressee, u.place FROM ? ORDER BY u.last_leaf DESC, u.id ?",
                                        source,
                                        limit)
                                .list(
                                        session,
                                        row -> filled(
                                                session,
                                                row.getString(1),
                                                row.getString(2),
                                                new ItemState.Custody(
                                                        row.getString(3), row.getString(4), row.getString(5))))));
    }

    private static UnitRow filled(Session session, String id, String sscc, ItemState.Custody custody) {
        List<String> within = new ArrayList<>(List.of(id));
        List<String> cases = inside(session, within);
        for (List<String> level = cases; !level.isEmpty(); level = inside(session, level)) {
            within.addAll(level);
        }
        return new UnitRow(
                id,
                sscc,
                custody,
                cases.size(),
                Sql.of(
                                "SELECT ref, SUM(last_index - first_index + 1) FROM rm_run WHERE unit IN (?) GROUP BY ref",
                                within)
                        .sums(session));
    }

    private static List<String> inside(Session session, List<String> units) {
        return Sql.of("SELECT id FROM rm_unit WHERE inside IN (?)", units).texts(session);
    }
}
