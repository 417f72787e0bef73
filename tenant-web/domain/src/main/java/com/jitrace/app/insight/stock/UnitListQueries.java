package com.jitrace.app.insight.stock;

import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.identifier.PartyId;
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
import com.jitrace.app.sync.readmodel.UnitStockQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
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
     * @param cases the number of units directly inside that have items
     * @param items inside at any depth, by batch
     */
    public record UnitRow(String id, String sscc, ItemState.Custody custody, int cases, Map<String, Long> items) {}

    private record LabelledUnit(String id, String sscc, PartyId custodian, PartyId addressee, String place) {}

    private final Databases databases;
    private final GoodsNameQueries goodsNameQueries;
    private final CurrentUser user;
    private final Session session;
    private final UnitStockQueries unitStockQueries;

    @Inject
    UnitListQueries(
            Databases databases,
            GoodsNameQueries goodsNameQueries,
            CurrentUser user,
            Session session,
            UnitStockQueries unitStockQueries) {
        this.databases = databases;
        this.goodsNameQueries = goodsNameQueries;
        this.user = user;
        this.session = session;
        this.unitStockQueries = unitStockQueries;
    }

    /** The text is a part of the number on the label. */
    public ListRows<UnitRow> page(ListQuery query) {
        String text = Sscc.read(query.text()).map(Sscc::value).orElse(query.text());
        Sql source = Sql.of(
                "(?) u LEFT JOIN unit_label l ON l.unit_id = u.id WHERE ?",
                UnitStockQueries.outermostOf(goodsNameQueries.ownParties()),
                Sql.of("TRUE").andIf(!text.isEmpty(), "l.sscc LIKE ?", Sql.containing(Sql.ascii(text))));
        SqlList list = new SqlList("u.id", source, "u.last_leaf DESC, u.id")
                .sortable("inUnit", "l.sscc")
                .sortable("state", Sql.of("u.addressee"), Sql.of("u.place"));
        OrganisationId own = user.required().organisation();
        return databases
                .inTransaction(own, () -> list.keys(session, query))
                .load(ids -> databases.inTransaction(own, () -> rows(ids)));
    }

    private List<UnitRow> rows(List<String> ids) {
        Map<String, UnitStockQueries.Contents> contents = unitStockQueries.contentsOf(ids);
        return Sql.of(
                        "SELECT u.id, COALESCE(l.sscc, '') AS sscc, u.custodian, u.addressee, u.place FROM (?) u LEFT JOIN unit_label l ON l.unit_id = u.id ORDER BY FIELD(u.id, ?)",
                        UnitStockQueries.custodyOf(ids),
                        ids)
                .list(session, LabelledUnit.class)
                .stream()
                .map(unit -> row(unit, contents.getOrDefault(unit.id(), UnitStockQueries.Contents.NONE)))
                .toList();
    }

    private static UnitRow row(LabelledUnit unit, UnitStockQueries.Contents contents) {
        return new UnitRow(
                unit.id(),
                unit.sscc(),
                new ItemState.Custody(unit.custodian(), unit.addressee(), unit.place()),
                contents.cases(),
                contents.items());
    }
}
