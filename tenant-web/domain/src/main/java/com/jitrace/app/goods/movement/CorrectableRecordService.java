package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.movement.step.MovementTimeLimits;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.outbox.OutboxMessage;
import com.jitrace.app.sync.outbox.OutboxRepository;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.chain.entry.ChainEntryReference;
import com.jitrace.chain.entry.CorrectStatement;
import com.jitrace.chain.entry.ShipStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Lists the organisation's newest movements that can still be taken back, with the partners that tell them apart. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class CorrectableRecordService {
    static final int RECORDS_MAX = 100;

    private static final Map<String, String> SUBJECTS_FOR_PARTNERS =
            Map.of("ship", "partner-transfer", "receive", "partner-return", "sell", "partner-sale");

    /**
     * @param subject its act, like "ship" or "partner-sale"
     * @param partner for which the brand has recorded it, or ""
     * @param to the receiver of a shipment, or ""
     * @param at milliseconds since 1970
     */
    public record CorrectableRecord(long id, String subject, PartyId partner, PartyId to, long at) {}

    private final UnitOfWork unitOfWork;
    private final Outbox outbox;
    private final OutboxRepository outboxRepository;
    private final ReadModelQueries readModelQueries;

    @Inject
    CorrectableRecordService(
            UnitOfWork unitOfWork,
            Outbox outbox,
            OutboxRepository outboxRepository,
            ReadModelQueries readModelQueries) {
        this.unitOfWork = unitOfWork;
        this.outbox = outbox;
        this.outboxRepository = outboxRepository;
        this.readModelQueries = readModelQueries;
    }

    /** Newest first, without those that were taken back already. */
    public List<CorrectableRecord> list() {
        long since = unitOfWork.now() - MovementTimeLimits.AGE_MILLIS_MAX;
        return unitOfWork.inTransaction(() -> {
            Set<ChainEntryReference> corrected = outboxRepository
                    .statements(outboxRepository.certifiedSince(List.of("correct"), since, RECORDS_MAX))
                    .values()
                    .stream()
                    .flatMap(List::stream)
                    .flatMap(one ->
                            one instanceof CorrectStatement correction ? Stream.of(correction.entry()) : Stream.empty())
                    .collect(Collectors.toSet());
            return outboxRepository.certifiedSince(ItemJourneyStep.CORRECTABLE_ACTS, since, RECORDS_MAX).stream()
                    .flatMap(id -> outbox
                            .certified(id)
                            .filter(record -> IntStream.range(
                                            0, record.statements().size())
                                    .mapToObj(record::entry)
                                    .noneMatch(corrected::contains))
                            .map(record -> described(outboxRepository.find(id).orElseThrow(), record))
                            .stream())
                    .toList();
        });
    }

    private CorrectableRecord described(OutboxMessage row, Outbox.Certified record) {
        PartyId to = row.subject().equals("ship") && record.statements().getLast() instanceof ShipStatement ship
                ? new PartyId(ship.to())
                : PartyId.NONE;
        PartyId partner = record.statements().getFirst() instanceof ShipStatement order
                        && order.from().isPresent()
                ? readModelQueries.stepsOf(record.entry(0).toString(), 1).stream()
                        .findFirst()
                        .map(step -> step.prior().custody().holder())
                        .orElse(PartyId.NONE)
                : PartyId.NONE;
        String subject =
                partner.isEmpty() ? row.subject() : SUBJECTS_FOR_PARTNERS.getOrDefault(row.subject(), row.subject());
        return new CorrectableRecord(row.id(), subject, partner, to, row.createdAt());
    }
}
