package com.jitrace.app.goods.printing;

import com.jitrace.app.goods.label.LabelDesign;
import com.jitrace.app.goods.label.LabelFormat;
import com.jitrace.app.goods.printing.PrintOrder.PrintState;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.feature.FeatureUsageProbe;
import com.jitrace.app.organisation.feature.OptionalBrandFeature;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.partner.PartnerLookup;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.hibernate.Session;

/** Reads the print orders in a brand's database, with their products, printers, approvals and jobs. */
@Dependent
class PrintOrderQueries {
    private static final String SELECT = """
    SELECT o.id, o.ref, o.items, o.design, o.file_format, o.per_file, o.lot, o.printer, o.note, o.ordered_at, o.job_id, o.sha256,
      o.download_open, o.downloads, o.withdrawn, o.report_number, o.wasted, o.accepted, p.name AS product, j.result_until,
      COALESCE(n.name, '') AS printer_name, COALESCE(a.state, '') AS approval_state, COALESCE(j.state, '') AS job_state
    FROM print_order o JOIN code_batch b ON b.ref = o.ref JOIN product p ON p.id = b.product_id
      LEFT JOIN partner n ON n.party_id = o.printer LEFT JOIN approval_request a ON a.id = o.approval_id LEFT JOIN job j ON j.id = o.job_id
    WHERE ? ORDER BY o.ordered_at DESC, o.id""";

    record Listed(OrganisationId brand, String id, long orderedAt) {}

    /** The items whose labels an order prints with a lot. */
    record LotOnLabels(ItemSet items, ProductId product, String lot, boolean withdrawn) {}

    /** Which orders are wanted. */
    sealed interface Filter {
        /** @param text a part of the batch or the lot; "" for all */
        record Containing(String text) implements Filter {}

        record WithId(String id) implements Filter {}

        record OfBatch(BatchRef ref) implements Filter {}

        /** Those with an open download that were placed together with this order. */
        record DownloadableWith(String id) implements Filter {}
    }

    private final Session session;
    private final Clock clock;

    @Inject
    PrintOrderQueries(Session session, Clock clock) {
        this.session = session;
        this.clock = clock;
    }

    /** With the changes that the caller's transaction has made to it. */
    PrintOrder get(OrganisationId brand, String id) {
        session.flush();
        return where(brand, Sql.of("o.id = ?", id)).getFirst();
    }

    List<PrintOrder> findAll(OrganisationId brand, List<String> ids) {
        return where(brand, Sql.of("o.id IN (?)", ids));
    }

    /** The orders of a batch, without those that were withdrawn before any download. */
    List<PrintOrder> notWithdrawn(OrganisationId brand, BatchRef ref) {
        return where(brand, Sql.of("o.ref = ? AND (o.withdrawn = 0 OR o.downloads > 0)", ref));
    }

    List<PrintOrder> withReportsToAccept(OrganisationId brand) {
        return where(brand, Sql.of("o.report_number > 0 AND o.accepted = 0"));
    }

    /** A brand has all its orders; a printer the approved ones that name it, while its partnership lasts. */
    List<Listed> newestOf(Party party, Filter filter, long rowsMax) {
        Sql visible = condition(filter)
                .andIf(
                        !party.tenant().equals(party.organisation()),
                        "printer = ? AND job_id <> '' AND printer IN (?)",
                        party.id(),
                        ReadModelQueries.authorisedParties(clock.millis()));
        return Sql.of(
                        "SELECT id, ordered_at FROM print_order WHERE ? ORDER BY ordered_at DESC, id LIMIT ?",
                        visible,
                        rowsMax)
                .list(session, row -> new Listed(party.tenant(), row.getString("id"), row.getLong("ordered_at")));
    }

    private static Sql condition(Filter filter) {
        return switch (filter) {
            case Filter.Containing(String text) -> SqlList.containing(text, "ref, lot");
            case Filter.WithId(String id) -> Sql.of("id = ?", Sql.ascii(id));
            case Filter.OfBatch(BatchRef ref) -> Sql.of("ref = ?", ref);
            case Filter.DownloadableWith(String id) ->
                Sql.of(
                        "download_open = 1 AND approval_id = (SELECT x.approval_id FROM print_order x WHERE x.id = ?)",
                        Sql.ascii(id));
        };
    }

    /** The partners to which an order can go, by name. */
    List<PartnerLookup.Addressee> printers() {
        return Sql.of(
                        "SELECT party_id, name FROM partner WHERE party_id IN (?) ORDER BY name",
                        ReadModelQueries.authorisedParties(clock.millis()))
                .list(
                        session,
                        row -> new PartnerLookup.Addressee(
                                new PartyId(row.getString("party_id")), row.getString("name")));
    }

    List<ItemSet> downloadedItems(Set<BatchRef> refs, PartyId partyId) {
        return Sql.of(
                        "SELECT ref, items FROM print_order WHERE ref IN (?) AND printer = ? AND downloads > 0 AND withdrawn = 0",
                        refs,
                        partyId)
                .list(session, row -> ItemRanges.parse(new BatchRef(row.getString("ref")), row.getString("items")));
    }

    /** The approved orders of these batches that name a lot and may have been printed: first the withdrawn ones, and then oldest first. */
    List<LotOnLabels> lotsOnLabels(Set<BatchRef> refs) {
        return Sql.of("""
                SELECT o.ref, o.items, o.lot, o.withdrawn, b.product_id FROM print_order o JOIN code_batch b ON b.ref = o.ref
                WHERE o.ref IN (?) AND o.lot <> '' AND o.job_id <> '' AND (o.withdrawn = 0 OR o.downloads > 0)
                ORDER BY o.withdrawn DESC, o.ordered_at, o.id""", refs)
                .list(
                        session,
                        row -> new LotOnLabels(
                                ItemRanges.parse(new BatchRef(row.getString("ref")), row.getString("items")),
                                new ProductId(row.getString("product_id")),
                                row.getString("lot"),
                                row.getBoolean("withdrawn")));
    }

    List<ItemSet> unacceptedWaste(Set<BatchRef> refs) {
        Sql reports =
                Sql.of("SELECT ref, wasted FROM print_order WHERE ref IN (?) AND accepted = 0 AND wasted <> ''", refs);
        return reports.list(
                session, row -> ItemRanges.parse(new BatchRef(row.getString("ref")), row.getString("wasted")));
    }

    @Produces
    static FeatureUsageProbe useOfPrintOrder() {
        return new FeatureUsageProbe(OptionalBrandFeature.PRINT_ORDERS, "SELECT 1 FROM print_order");
    }

    private List<PrintOrder> where(OrganisationId brand, Sql condition) {
        long now = clock.millis();
        return Sql.of(SELECT, condition).list(session, row -> read(row, brand, now));
    }

    private static PrintOrder read(ResultSet row, OrganisationId brand, long now) throws SQLException {
        BatchRef ref = new BatchRef(row.getString("ref"));
        return new PrintOrder(
                row.getString("id"),
                brand,
                ref,
                row.getString("product"),
                ItemRanges.parse(ref, row.getString("items")),
                LabelDesign.parse(row.getString("design")),
                row.getString("lot"),
                row.getString("printer"),
                row.getString("printer_name"),
                row.getString("note"),
                row.getLong("ordered_at"),
                new PrintOrder.Archive(
                        LabelFormat.valueOf(row.getString("file_format")),
                        row.getInt("per_file"),
                        row.getString("job_id"),
                        row.getString("sha256"),
                        row.getLong("result_until"),
                        row.getInt("downloads")),
                Optional.of(new PrintOrder.WasteReport(
                                row.getInt("report_number"),
                                ItemRanges.parse(ref, row.getString("wasted")),
                                row.getBoolean("accepted")))
                        .filter(report -> report.number() > 0),
                row.getBoolean("withdrawn"),
                state(row, now));
    }

    private static PrintState state(ResultSet row, long now) throws SQLException {
        if (row.getInt("report_number") > 0) {
            return row.getBoolean("accepted") ? PrintState.CLOSED : PrintState.REPORTED;
        }
        if (row.getBoolean("withdrawn")) {
            return PrintState.WITHDRAWN;
        }
        if (row.getString("job_id").isEmpty()) {
            return row.getString("approval_state").equals("WAITING") ? PrintState.WAITING : PrintState.DECLINED;
        }
        if (row.getBoolean("download_open") && row.getLong("result_until") > now) {
            return PrintState.READY;
        }
        return switch (row.getString("job_state")) {
            case "WAITING", "RUNNING" -> PrintState.WRITING;
            case "FAILED", "CANCELLED" -> PrintState.FAILED;
            default -> row.getInt("downloads") > 0 ? PrintState.DOWNLOADED : PrintState.EXPIRED;
        };
    }
}
