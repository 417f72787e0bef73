package com.jitrace.app.supply.receiving;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.ItemCodeAccessService;
import com.jitrace.app.goods.code.ItemCodeAccessService.CodePurpose;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.goods.unit.UnitLabelRepository;
import com.jitrace.app.identifier.BatchRef;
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
import com.jitrace.app.supply.decision.GateDecision;
import com.jitrace.app.supply.decision.GatePartStatus;
import com.jitrace.app.supply.decision.GateRefusalReason;
import com.jitrace.app.supply.decision.SpecificationDeviation;
import com.jitrace.app.supply.gate.ReceivingGate;
import com.jitrace.app.sync.readmodel.WhereaboutsQueries;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.hibernate.Session;

/** Lists the parts that wait at a gate to be fetched, measured or decided about. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK})
public class WaitingPartQueries {
    /** Most parts and units in one list. */
    public static final int ROWS_MAX = 100;

    /** The rows {@code p} of the parts that gates have seen, with their runs {@code r}; sold parts may be missing. */
    private static final Sql WITH_RUNS =
            Sql.of("receiving_part p ?", WhereaboutsQueries.joinRunOf("p.ref", "p.item_index"));

    private static final String WAITING_AT_GATES = """
        ? WHERE p.state IN ('ASIDE', 'MEASURE', 'FETCH') AND r.status = 'released'
          AND (r.addressee = ? OR p.reasons = 'PUT_ASIDE' AND r.custodian = ? AND r.addressee = '')""";
    private static final Sql GOODS = Sql.of("IF(p.unit_id = '', CONCAT(p.ref, '/', p.item_index), p.unit_id)");
    private static final Sql WITH_LOTS = Sql.of(
            "receiving_part p JOIN (?) l ON l.ref = p.ref AND p.item_index BETWEEN l.first_index AND l.last_index",
            recordsWithLot());
    private static final String ROWS = """
        SELECT g.*, (SELECT name FROM product WHERE id = g.product) AS part,
               COALESCE((SELECT name FROM partner WHERE party_id = g.sender), '') AS supplier,
               (SELECT name FROM receiving_gate WHERE id = g.gate) AS gate_name
        FROM (SELECT ? AS goods, MIN(p.ref) AS ref, MIN(p.item_index) AS item, COUNT(*) AS parts, MIN(p.state) AS state,
                     GROUP_CONCAT(DISTINCT NULLIF(p.reasons, '') SEPARATOR ' ') AS reasons, MAX(p.findings) AS findings,
                     MIN(p.product_id) AS product, MIN(p.sender) AS sender, MIN(p.gate_id) AS gate,
                     MAX(p.scan_id) AS scan, MAX(p.changed_at) AS since
              FROM ? AND ? GROUP BY goods) g""";

    /**
     * A part, or a unit with its parts.
     *
     * @param goods ref/index, or the unit's id
     * @param label the code or number that is printed on it
     * @param scan the decision that a second person can overrule, or ""
     * @param asked whether a request to let it in waits
     */
    public record WaitingPart(
            String goods,
            String label,
            Origin origin,
            int parts,
            GatePartStatus state,
            List<GateRefusalReason> reasons,
            List<SpecificationDeviation> findings,
            Optional<BilingualText> ruleText,
            String scan,
            boolean asked,
            long since) {
        public boolean isUnit() {
            return !goods.contains("/");
        }

        /** What is to be done next: MEASURE, FETCH, SAMPLE, TAKE_OUT or DECIDE. */
        public String errand() {
            if (state != GatePartStatus.ASIDE) {
                return state.name();
            }
            if (reasons.contains(GateRefusalReason.SAMPLE_IN_UNIT)) {
                return "SAMPLE";
            }
            return reasons.contains(GateRefusalReason.ACCEPTED_OFFLINE) ? "TAKE_OUT" : "DECIDE";
        }

        public boolean canBeOpened() {
            return isUnit() && !reasons.contains(GateRefusalReason.PUT_ASIDE);
        }

        /** What a request to let it in names: its decision, the part if it came out of a unit without one, or "" when none can be made. */
        public String letInBy() {
            return scan.isEmpty()
                            && !isUnit()
                            && state == GatePartStatus.ASIDE
                            && GateDecision.because(reasons).isOverridable()
                    ? goods
                    : scan;
        }
    }

    /** The names of the part number, its sender and the gate, and the maker's lots. */
    public record Origin(String part, String supplier, String gate, List<String> lots) {}

    private final Databases databases;
    private final PartFactCollector partFactCollector;
    private final ItemCodeAccessService itemCodeAccessService;
    private final UnitLabelRepository unitLabelRepository;
    private final CodeLookup codeLookup;
    private final CurrentUser user;
    private final Session session;

    @Inject
    WaitingPartQueries(
            Databases databases,
            PartFactCollector partFactCollector,
            ItemCodeAccessService itemCodeAccessService,
            UnitLabelRepository unitLabelRepository,
            CodeLookup codeLookup,
            CurrentUser user,
            Session session) {
        this.databases = databases;
        this.partFactCollector = partFactCollector;
        this.itemCodeAccessService = itemCodeAccessService;
        this.unitLabelRepository = unitLabelRepository;
        this.codeLookup = codeLookup;
        this.user = user;
        this.session = session;
    }

    /** The tables and the condition for the rows {@code p} of the parts that wait at a gate, with their runs {@code r}. */
    private static Sql waitingAtGates(PartyId brandParty) {
        return Sql.of(WAITING_AT_GATES, WITH_RUNS, brandParty, brandParty);
    }

    /** Counts the parts of these batches that wait at a gate and are not received yet, in the caller's transaction. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public long countNotReceived(PartyId brandParty, List<BatchRef> refs) {
        return Sql.of("SELECT COUNT(*) FROM ? AND r.addressee <> '' AND p.ref IN (?)", waitingAtGates(brandParty), refs)
                .number(session);
    }

    /** Counts the parts and units that wait at any gate. */
    public long count() {
        OrganisationParties self = partFactCollector.self(user.required().organisation());
        return databases.inTransaction(
                self.organisation(),
                () -> Sql.of("SELECT COUNT(DISTINCT ?) FROM ?", GOODS, waitingAtGates(self.brandParty()))
                        .number(session));
    }

    /** Lists what waits at any gate, newest first. */
    public ListRows<WaitingPart> page(ListQuery query) {
        OrganisationParties self = partFactCollector.self(user.required().organisation());
        SqlList list = new SqlList(
                        "goods",
                        Sql.of(
                                "(" + ROWS + ") lying WHERE ?",
                                GOODS,
                                waitingAtGates(self.brandParty()),
                                true,
                                matching(self.organisation(), query.text())),
                        "since DESC, ref, item")
                .sortable("part", "part")
                .sortable("items", "parts")
                .sortable("when", "since");
        return databases
                .inTransaction(self.organisation(), () -> list.keys(session, query))
                .load(goods -> list(Sql.of("? IN (?)", GOODS, goods), Sql.of("FIELD(goods, ?)", goods)));
    }

    /** Codes are not stored, so a code, a serial or a unit's number must be whole, as a scanner gives it. */
    private Sql matching(OrganisationId self, String text) {
        List<Sql> ways = new ArrayList<>(List.of(SqlList.containing(text, "part, supplier, gate_name")));
        if (!text.isEmpty()) {
            ways.add(Sql.of("goods IN (SELECT ? FROM ? WHERE l.lot = ?)", GOODS, WITH_LOTS, text));
            Optional<Code> code = codeLookup.read(self, text);
            databases
                    .inTransaction(
                            self,
                            () -> code.flatMap(found -> codeLookup.locate(self, found))
                                    .map(item -> isItem(item.ref(), item.index()))
                                    .or(() -> unitLabelRepository
                                            .unit(GateScanText.label(text))
                                            .map(WaitingPartQueries::isInUnit)))
                    .ifPresent(parts ->
                            ways.add(Sql.of("goods IN (SELECT ? FROM receiving_part p WHERE ?)", GOODS, parts)));
            Arrays.stream(GateRefusalReason.values())
                    .filter(reason -> isShownWith(reason, text))
                    .forEach(reason ->
                            ways.add(Sql.of("FIND_IN_SET(?, REPLACE(reasons, ' ', ',')) > 0", reason.name())));
        }
        return Sql.of("(?)", Sql.joined(" OR ", ways));
    }

    private static boolean isShownWith(GateRefusalReason reason, String text) {
        return reason != GateRefusalReason.IN_UNIT
                && Stream.of(Language.ENGLISH, Language.CHINESE)
                        .map(language -> Texts.in(language).say("receiving.reason." + reason))
                        .anyMatch(shown -> shown.toLowerCase(Locale.ROOT).contains(text.toLowerCase(Locale.ROOT)));
    }

    private static Sql isItem(BatchRef ref, int index) {
        return Sql.of("p.ref = ? AND p.item_index = ?", ref, index);
    }

    private static Sql isInUnit(String unit) {
        return Sql.of("p.unit_id = ?", unit);
    }

    private List<String> lots(Sql parts) {
        return Sql.of("SELECT DISTINCT l.lot FROM ? WHERE ? ORDER BY l.lot LIMIT ?", WITH_LOTS, parts, ROWS_MAX)
                .texts(session);
    }

    /** What the clerk of this gate must still fetch, measure or take out of the stock; newest first. */
    public Optional<List<WaitingPart>> errands(String gate) {
        return databases
                .inTransaction(
                        user.required().organisation(),
                        () -> Optional.ofNullable(session.find(ReceivingGate.class, Sql.ascii(gate))))
                .map(found -> list(
                        Sql.of(
                                "p.gate_id = ? AND (p.state <> 'ASIDE' OR p.reasons REGEXP 'ACCEPTED_OFFLINE|SAMPLE_IN_UNIT')",
                                found.id()),
                        Sql.of("since DESC, ref, item LIMIT ?", ROWS_MAX)));
    }

    private List<WaitingPart> list(Sql wanted, Sql order) {
        OrganisationParties self = partFactCollector.self(user.required().organisation());
        return databases.inTransaction(self.organisation(), () -> {
            List<String> asked = Sql.of(
                            "SELECT subject FROM approval_request WHERE kind = ? AND state = 'WAITING'",
                            GateOverrideService.KIND)
                    .texts(session);
            return Sql.of(ROWS + " ORDER BY ?", GOODS, waitingAtGates(self.brandParty()), wanted, order)
                    .list(session, row -> read(row, asked));
        });
    }

    private WaitingPart read(ResultSet row, List<String> asked) throws SQLException {
        String goods = row.getString("goods");
        boolean loose = goods.contains("/");
        String label = loose
                ? printed(new BatchRef(row.getString("ref")), row.getInt("item"))
                : unitLabelRepository.sscc(goods).orElse(goods);
        List<String> named =
                List.of(Objects.requireNonNullElse(row.getString("reasons"), "").split(" "));
        GatePartStatus state = GatePartStatus.valueOf(row.getString("state"));
        Optional<GateScan> newest = Optional.ofNullable(session.find(GateScan.class, row.getString("scan")));
        String scan = newest.filter(found -> state == GatePartStatus.ASIDE
                        && (loose ? found.item() : found.unit()).isPresent()
                        && found.judged().isOverridable())
                .map(GateScan::id)
                .orElse("");
        return new WaitingPart(
                goods,
                label,
                new Origin(
                        row.getString("part"),
                        row.getString("supplier"),
                        row.getString("gate_name"),
                        lots(loose ? isItem(new BatchRef(row.getString("ref")), row.getInt("item")) : isInUnit(goods))),
                row.getInt("parts"),
                state,
                Arrays.stream(GateRefusalReason.values())
                        .filter(reason -> reason != GateRefusalReason.IN_UNIT && named.contains(reason.name()))
                        .toList(),
                SpecificationDeviation.read(row.getString("findings")),
                newest.flatMap(GateScan::ruleText),
                scan,
                asked.contains(loose ? goods : label),
                row.getLong("since"));
    }

    private String printed(BatchRef ref, int index) {
        ItemCodeAccessService.RevealedCodes codes =
                itemCodeAccessService.openOwn(user.required().organisation(), CodePurpose.SINGLE_ITEM, ref, 1);
        return codes.serial(index)
                .map(PrintedSerial::text)
                .orElseGet(() -> codes.code(index).value());
    }

    /** The rows {@code lot, ref, first_index, last_index} of the records that name a lot, without those that the chain refused. */
    private static Sql recordsWithLot() {
        return Sql.of("""
                SELECT lot, ref, first_index, last_index FROM part_record r
                WHERE lot <> '' AND NOT EXISTS (SELECT 1 FROM outbox o WHERE o.id = r.outbox_id AND o.state = 'REFUSED')""");
    }
}
