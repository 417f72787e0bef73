package com.jitrace.app.supply.quality;

import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.supply.link.SupplyShipmentRepository;
import com.jitrace.app.supply.part.SupplierManufacturerAccessService;
import com.jitrace.app.supply.trace.TraceOrigin;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lets a supplier read and answer the quality notices that its manufacturers sent to it. A deadline runs, so its administrators can too. */
@ApplicationScoped
@Allowed({Role.SUPPLIER, Role.BRAND_ADMIN, Role.DISTRIBUTOR})
public class QualityClaimAnswerService {
    public static final int ROWS_MAX = 500;
    public static final int ANSWER_CHARACTERS_MAX = 1_000;

    /** The result. */
    public enum Outcome {
        ANSWERED,
        WORDS,
        NOT_OPEN
    }

    private final SupplierManufacturerAccessService supplierManufacturerAccessService;
    private final EventPublisher eventPublisher;
    private final CurrentUser user;
    private final Clock clock;
    private final Databases databases;
    private final SupplyShipmentRepository supplyShipmentRepository;
    private final QualityClaimRepository qualityClaimRepository;

    @Inject
    QualityClaimAnswerService(
            SupplierManufacturerAccessService supplierManufacturerAccessService,
            EventPublisher eventPublisher,
            CurrentUser user,
            Clock clock,
            Databases databases,
            SupplyShipmentRepository supplyShipmentRepository,
            QualityClaimRepository qualityClaimRepository) {
        this.databases = databases;
        this.supplierManufacturerAccessService = supplierManufacturerAccessService;
        this.eventPublisher = eventPublisher;
        this.user = user;
        this.clock = clock;
        this.supplyShipmentRepository = supplyShipmentRepository;
        this.qualityClaimRepository = qualityClaimRepository;
    }

    public List<QualityClaimView> all() {
        return supplierManufacturerAccessService
                .each(customer -> qualityClaimRepository.ofSupplier(customer, ROWS_MAX))
                .stream()
                .map(this::aboutOwnItems)
                .toList();
    }

    /** One page of the claims of all manufacturers. */
    public List<QualityClaimView> list(int offset) {
        return supplierManufacturerAccessService
                .each(customer -> qualityClaimRepository.ofSupplier(customer, offset + ROWS_MAX))
                .stream()
                .skip(offset)
                .limit(ROWS_MAX)
                .map(this::aboutOwnItems)
                .toList();
    }

    /** One claim; the manufacturer then sees that it was read. */
    public Optional<QualityClaimView> read(String id) {
        return supplierManufacturerAccessService
                .each(customer -> {
                    qualityClaimRepository.markRead(customer, id, clock.millis());
                    return qualityClaimRepository.find(customer, id);
                })
                .stream()
                .findFirst()
                .map(this::aboutOwnItems);
    }

    /** Accepts or declines a claim, once, with cause and measure in words. */
    public Outcome answer(String id, boolean accepted, String words) {
        if (words.isBlank() || words.length() > ANSWER_CHARACTERS_MAX) {
            return Outcome.WORDS;
        }
        SignedInUser who = user.required();
        return supplierManufacturerAccessService
                .<Outcome>each(customer -> {
                    Optional<QualityClaim> open = qualityClaimRepository.lockAnswerable(customer, id);
                    if (open.isEmpty()) {
                        return List.of();
                    }
                    QualityClaim claim = open.get();
                    claim.answer(accepted, words.strip(), who.displayName(), clock.instant());
                    eventPublisher.publish(new ClaimAnsweredEvent(
                            id, claim.getNoticeId(), who.organisationName(), accepted, claim.getSentBy()));
                    return List.of(Outcome.ANSWERED);
                })
                .stream()
                .findFirst()
                .orElse(Outcome.NOT_OPEN);
    }

    /** A supplier of goods under their own codes gets their numbers, by which it can trace them to the next supplier. */
    private QualityClaimView aboutOwnItems(QualityClaimView claim) {
        ItemSet named = ItemSet.of(Stream.of(claim.items().split(", "))
                .flatMap(name -> ItemNumberRange.read(name).stream())
                .map(some -> new ItemSet.Stretch(some.ref(), new ItemStateRun.Span(some.first(), some.last())))
                .toList());
        String own = TraceOrigin.of(
                        databases.readOnly(user.required().organisation(), () -> supplyShipmentRepository.asOwn(named)))
                .items()
                .stream()
                .map(TraceOrigin.Stretch::name)
                .collect(Collectors.joining(", "));
        return new QualityClaimView(
                claim.id(),
                claim.partner(),
                claim.part(),
                own,
                claim.fault(),
                claim.due(),
                claim.state(),
                claim.reply());
    }
}
