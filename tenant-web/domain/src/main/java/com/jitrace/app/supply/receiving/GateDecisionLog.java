package com.jitrace.app.supply.receiving;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.IdGenerator;
import com.jitrace.app.supply.decision.GateDecision;
import com.jitrace.app.supply.decision.GatePartStatus;
import com.jitrace.app.supply.decision.GateRefusalReason;
import com.jitrace.app.supply.decision.GateScannedGoods;
import com.jitrace.app.supply.gate.ReceivingGate;
import com.jitrace.app.sync.document.ChainReferencedDocumentRepository;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.EventPlace;
import com.jitrace.chain.entry.ObserveStatement;
import com.jitrace.chain.entry.ReceiveStatement;
import com.jitrace.chain.entry.ShipStatement;
import com.jitrace.chain.entry.Statement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/**
 * Stores decisions in the transaction that takes them: the row, its document, and the entry for the chain, which is a receipt for accepted parts and
 * an observation for all others.
 */
@ApplicationScoped
class GateDecisionLog {

    /**
     * A decision to be stored, with the parts as it leaves them.
     *
     * @param wordsChinese a rule's text, of which the words are the English form; "" for a person's words
     */
    record Entry(
            GateDecisionRecord.Scan scan,
            Optional<? extends GateScannedGoods> arrival,
            GateDecision decision,
            List<GatePartFacts> parts,
            String words,
            String overrules,
            String wordsChinese) {
        Entry(
                GateDecisionRecord.Scan scan,
                Optional<? extends GateScannedGoods> arrival,
                GateDecision decision,
                List<GatePartFacts> parts,
                String words,
                String overrules) {
            this(scan, arrival, decision, parts, words, overrules, "");
        }

        boolean is(GateRefusalReason reason) {
            return decision.reasons().contains(reason);
        }
    }

    private final Outbox outbox;
    private final Clock clock;
    private final ChainReferencedDocumentRepository chainReferencedDocumentRepository;
    private final IdGenerator idGenerator;
    private final GatePartStateRepository gatePartStateRepository;
    private final GateScanRepository gateScanRepository;

    @Inject
    GateDecisionLog(
            Outbox outbox,
            Clock clock,
            ChainReferencedDocumentRepository chainReferencedDocumentRepository,
            IdGenerator idGenerator,
            GatePartStateRepository gatePartStateRepository,
            GateScanRepository gateScanRepository) {
        this.outbox = outbox;
        this.clock = clock;
        this.chainReferencedDocumentRepository = chainReferencedDocumentRepository;
        this.idGenerator = idGenerator;
        this.gatePartStateRepository = gatePartStateRepository;
        this.gateScanRepository = gateScanRepository;
    }

    /**
     * Stores a decision.
     *
     * @param gate locked by this transaction
     * @param brandParty the organisation's own party, which signs
     */
    GateScan enter(ReceivingGate gate, PartyId brandParty, SignedInUser who, Entry entry) {
        GateDecisionRecord verdict = new GateDecisionRecord(
                idGenerator.next(),
                gate.id(),
                gate.decisions() + 1,
                entry.scan(),
                entry.arrival(),
                entry.decision(),
                entry.words(),
                Optional.of(entry.overrules()).filter(id -> !id.isEmpty()),
                clock.millis(),
                who);
        String doc = chainReferencedDocumentRepository.storeDocument(GateScan.document(verdict, gate.lastDoc()));
        EventDetails details = EventDetails.none()
                .withAt(entry.scan().at())
                .withPlace(EventPlace.of(gate.region()))
                .withDoc(doc);
        long row = 0;
        // a part that waits for its record is not refused, so its journey stays clean
        if (entry.arrival().isPresent()
                && !entry.decision().awaitsRecord()
                && !gateScanRepository.isObserved(verdict, entry.arrival().get())) {
            row = outbox.addUnhurried(brandParty, subject(entry), who, statements(entry, brandParty, details));
        }
        GateScan scan = new GateScan(verdict, doc, row, entry.wordsChinese());
        gateScanRepository.insert(scan);
        gate.decided(doc);
        gatePartStateRepository.keep(scan, entry.parts());
        return scan;
    }

    /** The scan of a decision that a person takes about something that was scanned before. */
    GateDecisionRecord.Scan later(String seen, String measured) {
        return new GateDecisionRecord.Scan(idGenerator.next(), seen, measured, clock.millis());
    }

    private static String subject(Entry entry) {
        if (entry.is(GateRefusalReason.SENT_BACK)) {
            return "ship";
        }
        return entry.decision().isAccepted() || entry.is(GateRefusalReason.OPENED) ? "receive" : "observe";
    }

    /**
     * The chain has no refusal of a shipment, and receives a unit only as a whole. So goods that go back are received and shipped in one batch, and
     * parts that stay at the gate when their unit is opened are shipped to this organisation itself: at no block are they in its stock.
     */
    private static List<? extends Statement> statements(Entry entry, PartyId brandParty, EventDetails details) {
        EventGoods goods = entry.arrival().orElseThrow().goods();
        ReceiveStatement receipt = new ReceiveStatement(goods, details);
        if (entry.is(GateRefusalReason.SENT_BACK)) {
            GatePartFacts first = entry.parts().getFirst();
            return first.isArriving()
                    ? List.of(receipt, new ShipStatement(goods, first.sender().value(), details))
                    : List.of(new ShipStatement(
                            GatePartFacts.goods(entry.parts()), first.sender().value(), details));
        }
        if (entry.decision().isAccepted() || entry.is(GateRefusalReason.OPENED)) {
            List<GatePartFacts> staying = entry.parts().stream()
                    .filter(part -> part.standing().state() != GatePartStatus.IN)
                    .toList();
            return staying.isEmpty()
                    ? List.of(receipt)
                    : List.of(receipt, new ShipStatement(GatePartFacts.goods(staying), brandParty.value(), details));
        }
        return entry.decision().reasons().stream()
                .map(reason -> new ObserveStatement(goods, reason.onChain(), details))
                .toList();
    }
}
