package com.jitrace.app.supply.receiving;

import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.goods.lot.LotNameLookup;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.IdGenerator;
import com.jitrace.app.supply.gate.ReceivingGateRepository;
import com.jitrace.app.supply.hold.PartHold;
import com.jitrace.app.supply.hold.PartHoldChangedEvent;
import com.jitrace.app.supply.hold.PartHoldRepository;
import com.jitrace.app.supply.hold.StandardHoldReasons;
import com.jitrace.app.sync.readmodel.CertifiedBatch;
import com.jitrace.app.sync.readmodel.PartQueries;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Holds parts back because of their quality, and lifts holds. */
@ApplicationScoped
public class PartHoldService {
    /** Most rows in one list. */
    public static final int ROWS_MAX = PartHoldRepository.ROWS_MAX;

    public static final int REASON_CHARACTERS_MAX = 300;

    /** What came of a request for a hold. */
    public sealed interface Outcome {}

    public record Placed(List<String> ids) implements Outcome {
        /** That of the first target. */
        public String id() {
            return ids.getFirst();
        }
    }

    /** The target or the reason has a wrong form. */
    public record Malformed() implements Outcome {}

    /** @param code key of the text with the likely reason */
    public record NoGoods(String code) implements Outcome {}

    private final Databases databases;
    private final CurrentUser user;
    private final Clock clock;
    private final IdGenerator idGenerator;
    private final EventPublisher eventPublisher;
    private final ReceivingGateRepository receivingGateRepository;
    private final PartHoldRepository partHoldRepository;
    private final GatePartStateRepository gatePartStateRepository;
    private final GateForScanQueries gateForScanQueries;
    private final ReadModelQueries readModelQueries;
    private final PartQueries partQueries;
    private final LotNameLookup lotNameLookup;
    private final LotInspectionRepository lotInspectionRepository;
    private final ProductRepository productRepository;

    @Inject
    PartHoldService(
            LotNameLookup lotNameLookup,
            Databases databases,
            CurrentUser user,
            Clock clock,
            IdGenerator idGenerator,
            EventPublisher eventPublisher,
            ReceivingGateRepository receivingGateRepository,
            PartHoldRepository partHoldRepository,
            GatePartStateRepository gatePartStateRepository,
            GateForScanQueries gateForScanQueries,
            ReadModelQueries readModelQueries,
            PartQueries partQueries,
            LotInspectionRepository lotInspectionRepository,
            ProductRepository productRepository) {
        this.productRepository = productRepository;
        this.lotInspectionRepository = lotInspectionRepository;
        this.lotNameLookup = lotNameLookup;
        this.partQueries = partQueries;
        this.readModelQueries = readModelQueries;
        this.eventPublisher = eventPublisher;
        this.databases = databases;
        this.user = user;
        this.clock = clock;
        this.idGenerator = idGenerator;
        this.receivingGateRepository = receivingGateRepository;
        this.partHoldRepository = partHoldRepository;
        this.gatePartStateRepository = gatePartStateRepository;
        this.gateForScanQueries = gateForScanQueries;
    }

    /** Holds goods back, unless the target names none. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK})
    public Outcome hold(PartHold.Target target, String reason) {
        return hold(List.of(target), reason);
    }

    /** Places a hold for each of at least one target, or none at all. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK})
    public Outcome hold(List<PartHold.Target> targets, String reason) {
        SignedInUser who = user.required();
        if (!targets.stream().allMatch(PartHoldService::isWellFormed)
                || reason.isBlank()
                || reason.length() > REASON_CHARACTERS_MAX) {
            return new Malformed();
        }
        return databases.inTransaction(
                who.organisation(),
                () -> targets.stream()
                        .flatMap(target -> whyEmpty(target).stream())
                        .findFirst()
                        .<Outcome>map(NoGoods::new)
                        .orElseGet(() -> new Placed(hold(who, targets, reason))));
    }

    private static boolean isWellFormed(PartHold.Target target) {
        return target.scope().equals(PartHold.LOT)
                ? target.target().matches("[0-9a-f]{32}")
                : target.target().matches("[0-9A-Z]{5}") && target.first() >= 0 && target.last() >= target.first();
    }

    private Optional<String> whyEmpty(PartHold.Target target) {
        if (target.scope().equals(PartHold.LOT)) {
            return partQueries.hasGoods(target.target())
                    ? Optional.empty()
                    : Optional.of(partQueries.lot(target.target()).isPresent() ? "hold.empty-lot" : "hold.unknown-lot");
        }
        Optional<CertifiedBatch> batch = readModelQueries.batch(new BatchRef(target.target()));
        if (batch.isEmpty()) {
            return Optional.of("hold.unknown-batch");
        }
        return target.first() < batch.get().count() ? Optional.empty() : Optional.of("hold.beyond-batch");
    }

    /** The same in the caller's transaction; the caller has checked the target and the reason. */
    public List<String> hold(SignedInUser who, List<PartHold.Target> targets, String reason) {
        long now = clock.millis();
        List<PartHold> holds = targets.stream()
                .map(target -> new PartHold(idGenerator.next(), target, reason, who, now))
                .toList();
        holds.forEach(partHoldRepository::add);
        eventPublisher.publish(new PartHoldChangedEvent(holds.getFirst().getId(), false));
        return holds.stream().map(PartHold::getId).toList();
    }

    /** Holds items without a person's decision, in the caller's transaction; any administrator can lift them. Returns the holds' ids. */
    public Set<String> holdFor(String cause, ItemSet items, String reason) {
        Map<String, PartHold.Target> byId = items.stretches().stream()
                .collect(Collectors.toMap(
                        some -> idGenerator.next(),
                        some -> PartHold.Target.ofItems(some.ref(), some.first(), some.last())));
        partHoldRepository.placeFor(cause, byId, reason, clock.millis());
        return byId.keySet();
    }

    /** Lifts such holds, except for these items. What a person has lifted stays free. */
    public void narrow(String cause, ItemSet kept, String reason) {
        receivingGateRepository.lockAll();
        ItemSet held = ItemSet.of(partHoldRepository.liftFor(cause, clock.millis()).stream()
                .map(one -> new ItemNumberRange(new BatchRef(one.target()), one.first(), one.last()))
                .toList());
        holdFor(cause, held.and(kept), reason);
        held.refs().forEach(ref -> gatePartStateRepository.lifted(PartHold.Target.ofItems(ref, 0, Integer.MAX_VALUE)));
    }

    /** Lifts a hold; false when there is no such hold in force, or when the same user placed it. */
    @Allowed(Role.BRAND_ADMIN)
    public boolean lift(String id) {
        return lift(id, "");
    }

    /** The same with the reason, of up to 300 characters. */
    @Allowed(Role.BRAND_ADMIN)
    public boolean lift(String id, String words) {
        return lift(id, words, lot -> {});
    }

    /** The same, but a lot that its sample stopped must pass a new one. */
    @Allowed(Role.BRAND_ADMIN)
    public boolean liftForNewSample(String id, String words) {
        return lift(id, words, LotInspection::beginAgain);
    }

    private boolean lift(String id, String words, Consumer<LotInspection> withStoppedLot) {
        if (words.length() > REASON_CHARACTERS_MAX) {
            return false;
        }
        SignedInUser who = user.required();
        return databases.inTransaction(who.organisation(), () -> {
            receivingGateRepository.lockAll();
            Optional<PartHold> liftable = partHoldRepository
                    .lock(id)
                    .filter(hold -> hold.isInForce() && !hold.placedBy().equals(who.accountId()));
            liftable.flatMap(lotInspectionRepository::stoppedBy).ifPresent(withStoppedLot);
            liftable.map(this::withRestOfLot).orElse(List.of()).forEach(hold -> {
                hold.lift(who, words, clock.millis());
                gateForScanQueries.flush();
                gatePartStateRepository.lifted(hold.target());
                eventPublisher.publish(new PartHoldChangedEvent(hold.getId(), true));
            });
            return liftable.isPresent();
        });
    }

    /** A lot that its sample stopped is released as a whole. */
    private List<PartHold> withRestOfLot(PartHold hold) {
        return lotInspectionRepository.stoppedBy(hold).isPresent()
                ? partHoldRepository.inForceFor(hold.placedBy())
                : List.of(hold);
    }

    /** The number and the part number of the lot whose failed sample placed this hold. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK, Role.AUDITOR})
    public Optional<String> findStoppedLot(PartHold hold) {
        return Optional.of(hold)
                .filter(one -> one.reason().equals(StandardHoldReasons.SAMPLE_FAILED.stored()))
                .flatMap(one -> databases.inTransaction(
                        user.required().organisation(),
                        () -> lotInspectionRepository
                                .stoppedBy(one)
                                .filter(lot -> !lot.number().isEmpty())
                                .map(lot -> lot.number() + " · "
                                        + String.join("", productRepository.nameOf(lot.productId())))));
    }

    /** The number and the product of a held lot; empty if it is another organisation's. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK, Role.AUDITOR})
    public Optional<String> findLotName(String lot) {
        return lotNameLookup.find(user.required().organisation(), lot);
    }

    /** The holds in force. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK, Role.AUDITOR})
    public List<PartHold> inForce() {
        return inForce(0);
    }

    /** The same after the first {@code offset}. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK, Role.AUDITOR})
    public List<PartHold> inForce(int offset) {
        return databases.inTransaction(user.required().organisation(), () -> partHoldRepository.inForce(offset));
    }

    /** Every hold on this item or on its lot ("" = none), lifted or not. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK, Role.AUDITOR})
    public List<PartHold> everOn(String lot, BatchRef ref, int index) {
        return databases.inTransaction(
                user.required().organisation(), () -> partHoldRepository.everOn(lot, ref, index));
    }
}
