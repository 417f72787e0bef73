package com.jitrace.app.goods.despatch;

import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.movement.command.DespatchAdvice;
import com.jitrace.app.goods.movement.command.DespatchAdvice.AdviceLine;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.outbox.OutboxRepository;
import com.jitrace.app.text.SpellingNormaliser;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.ShipStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/** Writes down under which numbers goods are shipped, in the transaction of the shipment. */
@ApplicationScoped
public class DespatchRecorder {
    /** @param key its organisation; its party, if it is only listed */
    public record Receiver(PartyId party, String key) {}

    /** An advice between two parties. */
    public record Addressed(Party from, Receiver to, DespatchAdvice advice) {
        /** By organisations, because one delivery can have goods of several brands, and so several parties on each side. */
        String id() {
            String number = advice.despatch().isEmpty() ? "order " + advice.order() : "despatch " + advice.despatch();
            return SecretTokens.sha256(from.organisation() + " " + to.key() + " "
                            + SpellingNormaliser.plain(number).toUpperCase(Locale.ROOT))
                    .substring(0, 32);
        }
    }

    private final UnitOfWork unitOfWork;
    private final OrganisationDirectory organisationDirectory;

    private final EventPublisher eventPublisher;
    private final DespatchRepository despatchRepository;
    private final OutboxRepository outboxRepository;

    @Inject
    DespatchRecorder(
            UnitOfWork unitOfWork,
            OrganisationDirectory organisationDirectory,
            EventPublisher eventPublisher,
            DespatchRepository despatchRepository,
            OutboxRepository outboxRepository) {
        this.unitOfWork = unitOfWork;
        this.organisationDirectory = organisationDirectory;

        this.eventPublisher = eventPublisher;
        this.despatchRepository = despatchRepository;
        this.outboxRepository = outboxRepository;
    }

    /** What is wrong with the form of an advice. */
    public static List<MovementRefusal> refusals(DespatchAdvice advice) {
        if (Math.max(advice.order().length(), advice.despatch().length()) > DespatchAdvice.NUMBER_CHARACTERS_MAX) {
            return List.of(new MovementRefusal("", "despatch.number-length"));
        } else if (!advice.hasNumber() && !advice.lines().isEmpty()) {
            return List.of(new MovementRefusal("", "despatch.no-number"));
        } else if (advice.lines().size() > DespatchAdvice.LINES_MAX) {
            return List.of(new MovementRefusal("", "despatch.too-many-lines"));
        }
        return IntStream.range(0, advice.lines().size())
                .filter(index -> !isReadable(advice.lines().get(index)))
                .mapToObj(index -> new MovementRefusal("", "despatch.line-form").withArguments(index + 1))
                .toList();
    }

    private static boolean isReadable(AdviceLine line) {
        return Gtin.read(line.gtin()).isPresent()
                && line.quantity() > 0
                && (line.lot().isBlank() || LotRepository.isLabel(line.lot()));
    }

    /** For an addressee to which goods may be shipped; call it outside transactions. */
    public Receiver addressee(PartyId party) {
        return new Receiver(
                party,
                organisationDirectory
                        .partyById(party)
                        .map(found -> found.organisation().toString())
                        .orElse(party.value()));
    }

    /** @param advices by the goods of the statements that have one */
    public void note(RecordingResult recorded, Map<EventGoods, Addressed> advices) {
        if (advices.isEmpty() || !(recorded instanceof RecordingResult.Waiting waiting)) {
            return;
        }
        advices.values().stream().distinct().forEach(one -> store(one));
        List<List<?>> rows = new ArrayList<>();
        outboxRepository.statements(waiting.outboxIds()).forEach((submission, statements) -> {
            for (int index = 0; index < statements.size(); index++) {
                Addressed addressed =
                        statements.get(index) instanceof ShipStatement ship ? advices.get(ship.goods()) : null;
                if (addressed != null) {
                    rows.add(List.of(addressed.id(), addressed.advice().order(), submission, index));
                }
            }
        });
        despatchRepository.insertEntries(rows);
    }

    /** Stores an advice without goods; unlike that of a shipment, one without lines removes the earlier ones. */
    String announce(Addressed addressed) {
        DespatchEntity despatch = store(addressed);
        if (addressed.advice().lines().isEmpty()) {
            despatch.announce(List.of());
        }
        eventPublisher.publish(new DespatchRecheckDueEvent(addressed.id(), unitOfWork.newId()));
        return addressed.id();
    }

    private DespatchEntity store(Addressed addressed) {

        DespatchAdvice advice = addressed.advice();
        DespatchEntity despatch = despatchRepository.open(
                addressed.id(),
                true,
                addressed.from().id().value(),
                addressed.to().party(),
                advice.despatch(),
                unitOfWork.now());
        despatch.addOrders(advice.orders());
        List<AdviceLine> lines = advice.lines().stream()
                .map(line -> new AdviceLine(
                        Gtin.read(line.gtin()).orElseThrow().value(), LotRepository.tidy(line.lot()), line.quantity()))
                .toList();
        if (!lines.isEmpty()) {
            despatch.announce(lines);
        }
        return despatch;
    }
}
