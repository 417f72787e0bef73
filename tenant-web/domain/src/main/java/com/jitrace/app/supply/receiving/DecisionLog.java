package com.jitrace.app.supply.receiving;

import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.tenancy.Ids;
import com.jitrace.app.supply.decision.GateArrival;
import com.jitrace.app.supply.decision.GateDecision;
import com.jitrace.app.supply.decision.PartItem;
import com.jitrace.app.supply.decision.PartState;
import com.jitrace.app.supply.decision.PartUnit;
import com.jitrace.app.supply.decision.Reason;
import com.jitrace.app.supply.gate.ReceivingGate;
import com.jitrace.app.sync.document.DocumentRepository;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.chain.entry.Details;
import com.jitrace.chain.entry.Goods;
import com.jitrace.chain.entry.Observe;
import com.jitrace.chain.entry.Place;
import com.jitrace.chain.entry.Receive;
import com.jitrace.chain.entry.Ship;
import com.jitrace.chain.entry.Statement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.LockModeType;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.hibernate.Session;
import org.hibernate.query.Query;

/**
 * Stores decisions in the transaction that takes them: the row, its document, and the entry for the chain, which is a receipt for accepted parts and
 * an observation for all others.
 */
@ApplicationScoped
class DecisionLog {
    /** The same refusal of the same part is sent to the chain at most once in this time; every decision is stored here. */
    private static final long OBSERVED_AGAIN_MILLIS = 600_000;

    /** A decision to be stored, with the parts as it leaves them. */
    record Entry(
            DecisionRecord.Scan scan,
            Optional<? extends GateArrival> arrival,
            GateDecision decision,
            List<KnownPart> parts,
            String words,
            String overrules) {
        boolean is(Reason reason) {
            return decision.reasons().contains(reason);
        }
    }

    private final Outbox outbox;
    private final Clock clock;
    private final DocumentRepository documentRepository;
    private final Ids ids;

    @Inject
    DecisionLog(Outbox outbox, Clock clock, DocumentRepository documentRepository, Ids ids) {
        this.outbox = outbox;
        this.clock = clock;
        this.documentRepository = documentRepository;
        this.ids = ids;
    }

    /**
     * Stores a decision.
     *
     * @param gate locked by this transaction
     * @param brandParty the organisation's own party, which signs
     */
    GateScan enter(Session session, ReceivingGate gate, String brandParty, SignedIn who, Entry entry) {
        DecisionRecord verdict = new DecisionRecord(
                ids.next(),
                gate.id(),
                gate.decisions() + 1,
                entry.scan(),
                entry.arrival(),
                entry.decision(),
                entry.words(),
                Optional.of(entry.overrules()).filter(id -> !id.isEmpty()),
                clock.millis(),
                who);
        String doc = documentRepository.storeDocument(session, GateScan.document(verdict, gate.lastDoc()));
        Details details = Details.none()
                .withAt(entry.scan().at())
                .withPlace(Place.of(gate.region()))
                .withDoc(doc);
        long row = 0;
        // a part that waits for its record is not refused, so its journey stays clean
        if (entry.arrival().isPresent()
                && !entry.decision().awaitsRecord()
                && !isObserved(session, verdict, entry.arrival().get())) {
            row = outbox.addUnhurried(session, brandParty, subject(entry), who, statements(entry, brandParty, details));
        }
        GateScan scan = new GateScan(verdict, doc, row);
        session.persist(scan);
        gate.decided(doc);
        new GateMemoryRepository(session).keep(scan, entry.parts());
        return scan;
    }

    /** The scan of a decision that a person takes about something that was scanned before. */
    DecisionRecord.Scan later(String seen, String measured) {
        return new DecisionRecord.Scan(ids.next(), seen, measured, clock.millis());
    }

    private static String subject(Entry entry) {
        if (entry.is(Reason.SENT_BACK)) {
            return "ship";
        }
        return entry.decision().isAccepted() || entry.is(Reason.OPENED) ? "receive" : "observe";
    }

    /**
     * The chain has no refusal of a shipment, and receives a unit only as a whole. So goods that go back are received and shipped in one batch, and
     * parts that stay at the gate when their unit is opened are shipped to this organisation itself: at no block are they in its stock.
     */
    private static List<? extends Statement> statements(Entry entry, String brandParty, Details details) {
        Goods goods = entry.arrival().orElseThrow().goods();
        Receive receipt = new Receive(goods, details);
        if (entry.is(Reason.SENT_BACK)) {
            KnownPart first = entry.parts().getFirst();
            return first.isArriving()
                    ? List.of(receipt, new Ship(goods, first.sender(), details))
                    : List.of(new Ship(KnownPart.goods(entry.parts()), first.sender(), details));
        }
        if (entry.decision().isAccepted() || entry.is(Reason.OPENED)) {
            List<KnownPart> staying = entry.parts().stream()
                    .filter(part -> part.standing().state() != PartState.IN)
                    .toList();
            return staying.isEmpty()
                    ? List.of(receipt)
                    : List.of(receipt, new Ship(KnownPart.goods(staying), brandParty, details));
        }
        return entry.decision().reasons().stream()
                .map(reason -> new Observe(goods, reason.onChain(), details))
                .toList();
    }

    private static boolean isObserved(Session session, DecisionRecord verdict, GateArrival arrival) {
        if (verdict.decision().moves()) {
            return false;
        }
        Query<Long> same = session.createQuery(
                        "select count(s) from GateScan s where "
                                + (arrival instanceof PartUnit
                                        ? "s.unitId = :unit"
                                        : "s.ref = :ref and s.itemIndex = :index")
                                + " and s.gateId = :gate and s.decision = :decision"
                                + " and s.reasons = :reasons and s.outboxId > 0 and s.decidedAt > :since",
                        Long.class)
                .setParameter("gate", verdict.gateId())
                .setParameter("decision", verdict.decision().decision())
                .setParameter(
                        "reasons",
                        verdict.decision().reasons().stream().map(Enum::name).collect(Collectors.joining(" ")))
                .setParameter("since", verdict.decidedAt() - OBSERVED_AGAIN_MILLIS);
        if (arrival instanceof PartUnit unit) {
            same.setParameter("unit", unit.id());
        } else if (arrival instanceof PartItem item) {
            same.setParameter("ref", item.ref()).setParameter("index", item.index());
        }
        return same.getSingleResult() > 0;
    }

    /** Locks all gates until this transaction ends, so that no two decide about one part at once. It must come before the first plain read. */
    static void lock(Session session) {
        session.createQuery("from ReceivingGate g order by g.id", ReceivingGate.class)
                .setLockMode(LockModeType.PESSIMISTIC_WRITE)
                .list();
    }

    /** The gate, under {@link #lock}; empty when there is no such gate or it is closed. */
    static Optional<ReceivingGate> hold(Session session, String gate) {
        lock(session);
        return gate.matches("[0-9a-f]{32}")
                ? Optional.ofNullable(session.find(ReceivingGate.class, gate)).filter(found -> !found.isClosed())
                : Optional.empty();
    }
}
