package com.jitrace.app.supply.receiving;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.decision.GateDecision;
import com.jitrace.app.supply.decision.GatePartItem;
import com.jitrace.app.supply.decision.GatePartStatus;
import com.jitrace.app.supply.decision.GateRefusalReason;
import com.jitrace.app.supply.decision.GateScanFacts;
import com.jitrace.app.supply.decision.GateVerdictKind;
import com.jitrace.app.supply.decision.SpecificationDeviation;
import com.jitrace.app.supply.gate.ReceivingGate;
import com.jitrace.app.supply.hold.PartHold;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.IndexSpan;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;

/** Reads and writes where parts stand at the gates, in the caller's transaction. A caller that decides holds the lock of all gates. */
@Dependent
class GatePartStateRepository {
    /**
     * Parts that only wait for the clerk are left out. Only a rule's words are read, because those of other decisions are a clerk's. They lose the
     * item's name in front, so that the parts of a batch stay together.
     */
    private static final String DECISIONS = """
        SELECT p.name, s.ref, s.findings, s.reasons, COUNT(*) AS parts, MIN(s.item_index) AS first, MAX(s.item_index) AS last, MAX(s.changed_at) AS at,
            REGEXP_REPLACE(COALESCE(r.words, ''), '^[0-9A-Za-z/-]+: ', '') AS rule_text,
            REGEXP_REPLACE(COALESCE(NULLIF(r.words_chinese, ''), r.words, ''), '^[0-9A-Za-z/-]+(: |：)', '') AS rule_text_chinese
        FROM part_allotment a JOIN part_draw d ON d.allotment_id = a.id JOIN product p ON p.id = a.product_id
        JOIN receiving_part s ON s.ref = d.ref
        LEFT JOIN receiving_scan r ON r.id = s.scan_id AND r.reasons IN ('AGAINST_RULE', 'AGAINST_RULE ACCEPTED_OFFLINE')
        WHERE a.party_id = ? AND s.changed_at > ?
          AND (s.state IN ('IN', 'RETURNED')
            OR s.state = 'ASIDE' AND (s.refused_for <> '' AND s.reasons <> '' OR s.reasons LIKE '%AGAINST_RULE%'))
        GROUP BY p.name, s.ref, s.findings, s.reasons, rule_text, rule_text_chinese, s.changed_at DIV 86400000""";

    private static final int ROWS_AT_ONCE = 500;
    private static final String READ = """
        SELECT p.item_index, p.sender, p.state, p.reasons, p.sample, p.findings, p.scan_id,
               o.state IN ('WAITING', 'SUBMITTED') OR o.state = 'FINAL' AND o.height > ? AS moving
        FROM receiving_part p LEFT JOIN outbox o ON o.id = p.outbox_id
        WHERE p.ref = ? AND p.item_index BETWEEN ? AND ?""";
    private static final String WRITE = """
        INSERT INTO receiving_part (ref, item_index, product_id, sender, unit_id, state, reasons, refused_for,
            sample, findings, gate_id, scan_id, outbox_id, changed_at) VALUES ?
        ON DUPLICATE KEY UPDATE sender = VALUES(sender), unit_id = VALUES(unit_id), state = VALUES(state),
            reasons = VALUES(reasons), refused_for = IF(VALUES(refused_for) = '', refused_for, VALUES(refused_for)),
            sample = VALUES(sample), findings = VALUES(findings), gate_id = VALUES(gate_id), scan_id = VALUES(scan_id),
            outbox_id = GREATEST(outbox_id, VALUES(outbox_id)), order_id = 0, changed_at = VALUES(changed_at)""";

    /** @param moving whether a gate moved the part by an entry that the facts do not include yet */
    private record Row(PartyId sender, GatePartState standing, boolean moving) {}

    private final Session session;
    private final PartOrderDeliveryRepository partOrderDeliveryRepository;

    @Inject
    GatePartStateRepository(Session session, PartOrderDeliveryRepository partOrderDeliveryRepository) {
        this.session = session;
        this.partOrderDeliveryRepository = partOrderDeliveryRepository;
    }

    /**
     * Adds earlier decisions to certified facts.
     *
     * @param height of the read model from which the facts come
     */
    List<GatePartFacts> complete(List<GatePartFacts> parts, long height) {
        Map<BatchRef, Map<Integer, Row>> rows = new HashMap<>();
        parts.stream()
                .map(GatePartFacts::item)
                .collect(Collectors.groupingBy(GatePartItem::ref, Collectors.summarizingInt(GatePartItem::index)))
                .forEach((ref, indexes) -> rows.put(ref, read(ref, indexes, height)));
        return parts.stream()
                .map(part -> {
                    Row row = rows.getOrDefault(part.item().ref(), Map.of())
                            .get(part.item().index());
                    return row == null ? part : complete(part, row);
                })
                .toList();
    }

    /** The parts that are not in and have {@linkplain GatePartState#lasting lasting reasons}, by index. */
    List<Integer> failedBetween(BatchRef ref, int first, int last) {
        String lasting = Stream.of(GateRefusalReason.values())
                .filter(GateRefusalReason::isLasting)
                .map(Enum::name)
                .collect(Collectors.joining("|"));
        return Sql.of(
                        "SELECT item_index FROM receiving_part WHERE ref = ? AND item_index BETWEEN ? AND ? AND state <> 'IN'"
                                + " AND (findings <> '' OR reasons REGEXP ?) ORDER BY item_index",
                        ref,
                        first,
                        last,
                        lasting)
                .list(session, row -> row.getInt("item_index"));
    }

    private Map<Integer, Row> read(BatchRef ref, IntSummaryStatistics indexes, long height) {
        return Sql.of(READ, height, ref, indexes.getMin(), indexes.getMax())
                .list(
                        session,
                        row -> Map.entry(
                                row.getInt("item_index"),
                                new Row(
                                        new PartyId(row.getString("sender")),
                                        new GatePartState(
                                                GatePartStatus.valueOf(row.getString("state")),
                                                GateScan.reasons(row.getString("reasons")),
                                                GatePartState.Sample.valueOf(row.getString("sample")),
                                                SpecificationDeviation.read(row.getString("findings")),
                                                row.getString("scan_id")),
                                        row.getBoolean("moving"))))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static GatePartFacts complete(GatePartFacts part, Row row) {
        boolean moving = row.moving() && part.facts().where() != GateScanFacts.Whereabouts.ENDED;
        GateScanFacts.Known facts = moving ? part.facts().at(destination(row.standing())) : part.facts();
        return new GatePartFacts(
                part.item(),
                part.lot(),
                part.sender().isEmpty() ? row.sender() : part.sender(),
                facts.where() == GateScanFacts.Whereabouts.ARRIVING ? "" : part.unit(),
                facts,
                row.standing().and(part.standing().findings()),
                part.entered());
    }

    /** A part that moves and is neither in nor sent back was taken out of its unit. */
    private static GateScanFacts.Whereabouts destination(GatePartState standing) {
        if (standing.state() == GatePartStatus.RETURNED) {
            return GateScanFacts.Whereabouts.ELSEWHERE;
        }
        return standing.state() == GatePartStatus.IN || standing.reasons().contains(GateRefusalReason.PUT_ASIDE)
                ? GateScanFacts.Whereabouts.HERE
                : GateScanFacts.Whereabouts.ARRIVING;
    }

    /** Stores where a decision left these parts, and books those that came in on open orders. */
    void keep(GateScan scan, List<GatePartFacts> parts) {
        boolean moved = scan.judged().moves();
        write(parts, Sql.of("?, ?, ?, ?", scan.gateId(), scan.id(), moved ? scan.outboxId() : 0, scan.decidedAt()));
        if (scan.decision() == GateVerdictKind.ACCEPT) {
            partOrderDeliveryRepository.book(Sql.of("scan_id = ?", scan.id()));
        }
    }

    /** Notes that this very part must be measured, so that it cannot slip in after another one was. */
    void awaitMeasurement(ReceivingGate gate, GatePartFacts part, long now) {
        write(
                List.of(part.with(part.standing().with(GatePartState.Sample.DUE))
                        .becomes(GatePartStatus.MEASURE, List.of())),
                Sql.of("?, ?, 0, ?", gate.id(), part.standing().scan(), now));
    }

    /** Parts that were accepted and then put aside are in again once their hold is lifted. */
    void lifted(PartHold.Target target) {
        Sql held = Sql.of(
                "ref = ? AND item_index BETWEEN ? AND ? AND reasons = 'PUT_ASIDE'",
                target.target(),
                target.first(),
                target.last());
        Sql.of(
                        "UPDATE receiving_part p SET state = 'IN' WHERE ? AND NOT EXISTS (SELECT 1 FROM part_hold h WHERE h.lifted_at = 0"
                                + " AND h.target = p.ref AND p.item_index BETWEEN h.first_index AND h.last_index)",
                        held)
                .execute(session);
        partOrderDeliveryRepository.book(held);
        Sql.of("UPDATE receiving_part SET reasons = '' WHERE ? AND state = 'IN'", held)
                .execute(session);
    }

    private void write(List<GatePartFacts> parts, Sql decision) {
        for (int at = 0; at < parts.size(); at += ROWS_AT_ONCE) {
            Object[] rows = parts.subList(at, Math.min(parts.size(), at + ROWS_AT_ONCE)).stream()
                    .map(part -> Sql.of("(?, ?)", columns(part), decision))
                    .toArray();
            Sql.of(WRITE, Sql.of("?" + ", ?".repeat(rows.length - 1), rows)).execute(session);
        }
    }

    private static List<Object> columns(GatePartFacts part) {
        GatePartState standing = part.standing();
        return List.of(
                part.item().ref(),
                part.item().index(),
                part.item().product(),
                part.sender(),
                part.unit(),
                standing.state().name(),
                GateRefusalReason.written(standing.reasons()),
                GateRefusalReason.written(standing.reasons().stream()
                        .filter(GateRefusalReason::isAgainstPart)
                        .toList()),
                standing.sample().name(),
                SpecificationDeviation.written(standing.findings()));
    }

    /** The gate at which the parts lie. */
    ReceivingGate gate(List<GatePartFacts> parts) {
        GatePartItem item = parts.stream()
                .filter(GateReturnService::lies)
                .findFirst()
                .orElseThrow()
                .item();
        return session.find(
                ReceivingGate.class,
                Sql.of("SELECT gate_id FROM receiving_part WHERE ref = ? AND item_index = ?", item.ref(), item.index())
                        .texts(session)
                        .getFirst());
    }

    List<GateFeedbackService.GateAnswer> answersFor(
            Party party, long now, int daysMax, String customer, Set<GateRefusalReason> forTheClerk) {
        Sql query = Sql.of(DECISIONS, party.id(), now - Duration.ofDays(daysMax).toMillis());
        return query.list(
                session,
                row -> new GateFeedbackService.GateAnswer(
                        customer,
                        row.getString("name"),
                        new BatchRef(row.getString("ref")),
                        GateDecision.because(GateScan.reasons(row.getString("reasons")))
                                .decision(),
                        GateScan.reasons(row.getString("reasons")).stream()
                                .filter(reason -> !forTheClerk.contains(reason))
                                .toList(),
                        SpecificationDeviation.read(row.getString("findings")),
                        row.getInt("parts"),
                        new IndexSpan(row.getInt("first"), row.getInt("last")),
                        row.getLong("at"),
                        new BilingualText(row.getString("rule_text"), row.getString("rule_text_chinese"))));
    }
}
