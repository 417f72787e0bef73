package com.jitrace.app.supply.quality;

import com.jitrace.app.goods.media.MediaFileFinder;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.link.SupplyShipmentRepository;
import com.jitrace.app.supply.part.PartFileService;
import com.jitrace.app.supply.part.SupplierManufacturerAccessService;
import com.jitrace.app.supply.trace.TraceOrigin;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Lets a supplier read and answer the quality notices that its manufacturers sent to it. A deadline runs, so its administrators can too. */
@ApplicationScoped
@Allowed({Role.SUPPLIER, Role.BRAND_ADMIN, Role.DISTRIBUTOR})
public class QualityClaimAnswerService {
    public static final int ROWS_MAX = 500;

    private final SupplierManufacturerAccessService supplierManufacturerAccessService;
    private final CurrentUser user;
    private final Clock clock;
    private final Databases databases;
    private final SupplyShipmentRepository supplyShipmentRepository;
    private final QualityClaimRepository qualityClaimRepository;
    private final QualityClaimAnswerWriter qualityClaimAnswerWriter;
    private final MediaFileFinder mediaFileFinder;

    @Inject
    QualityClaimAnswerService(
            SupplierManufacturerAccessService supplierManufacturerAccessService,
            CurrentUser user,
            Clock clock,
            Databases databases,
            SupplyShipmentRepository supplyShipmentRepository,
            QualityClaimRepository qualityClaimRepository,
            QualityClaimAnswerWriter qualityClaimAnswerWriter,
            MediaFileFinder mediaFileFinder) {
        this.mediaFileFinder = mediaFileFinder;
        this.qualityClaimAnswerWriter = qualityClaimAnswerWriter;
        this.databases = databases;
        this.supplierManufacturerAccessService = supplierManufacturerAccessService;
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

    /** Accepts or declines a claim, once. */
    public QualityClaimAnswer.Outcome answer(String id, QualityClaimAnswer answer) {
        SignedInUser who = user.required();
        return manufacturerOf(id, QualityClaimView::isAnswerable)
                .map(manufacturer -> qualityClaimAnswerWriter.write(
                        manufacturer,
                        id,
                        answer,
                        new QualityClaimAnswerWriter.Author(
                                who.organisationName(), who.displayName(), QualityClaimView.Via.ACCOUNT),
                        () -> true))
                .orElse(QualityClaimAnswer.Outcome.NOT_OPEN);
    }

    /** One of the {@link QualityClaimView#files} of an own claim. */
    public Optional<PartFileService.Shown> findFile(String id, String hash) {
        return manufacturerOf(id, claim -> claim.hasFile(hash))
                .flatMap(manufacturer -> mediaFileFinder
                        .find(manufacturer, hash)
                        .map(file -> new PartFileService.Shown(file, mediaFileFinder.content(manufacturer, file))));
    }

    private Optional<OrganisationId> manufacturerOf(String id, Predicate<QualityClaimView> wanted) {
        return supplierManufacturerAccessService
                .each(customer -> qualityClaimRepository.find(customer, id).stream()
                        .filter(wanted)
                        .map(claim -> customer.id())
                        .toList())
                .stream()
                .findFirst();
    }

    /** A supplier of goods under their own codes gets their numbers, by which it can trace them to the next supplier. */
    private QualityClaimView aboutOwnItems(QualityClaimView claim) {
        ItemSet own = databases.readOnly(
                user.required().organisation(), () -> supplyShipmentRepository.asOwn(claim.pieces()));
        return claim.withItems(
                TraceOrigin.of(own).items().stream().map(ItemNumberRange::name).collect(Collectors.joining(", ")));
    }
}
