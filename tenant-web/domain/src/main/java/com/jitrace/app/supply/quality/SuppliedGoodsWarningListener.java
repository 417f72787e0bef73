package com.jitrace.app.supply.quality;

import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.goods.supplied.StandInItemMapping;
import com.jitrace.app.goods.supplied.SupplyLinkRepository;
import com.jitrace.app.goods.supplied.SupplyLinksChangedEvent;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.notification.NewNotification;
import com.jitrace.app.organisation.notification.NotificationCreator;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.hold.PartHoldChangedEvent;
import com.jitrace.app.supply.hold.StandardHoldReasons;
import com.jitrace.app.sync.projection.Projector;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Brings each manufacturer that has a brand's items up to date with the brand's warnings about them. It compares whole states, so a repeated or late event
 * does no harm. The customer's own events take a warning to the next tier; companies can form a circle, but items cannot.
 */
@ApplicationScoped
class SuppliedGoodsWarningListener implements DomainEventListener {
    private static final Logger LOG = Logger.getLogger(SuppliedGoodsWarningListener.class.getName());

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final Projector projector;
    private final FaultAffectedItemFinder faultAffectedItemFinder;
    private final SupplyWarningReceiver supplyWarningReceiver;
    private final NotificationCreator notificationCreator;
    private final SupplyLinkRepository supplyLinkRepository;
    private final QualityNoticeRepository qualityNoticeRepository;

    @Inject
    SuppliedGoodsWarningListener(
            UnitOfWork unitOfWork,
            Databases databases,
            OrganisationDirectory organisationDirectory,
            Projector projector,
            FaultAffectedItemFinder faultAffectedItemFinder,
            SupplyWarningReceiver supplyWarningReceiver,
            NotificationCreator notificationCreator,
            SupplyLinkRepository supplyLinkRepository,
            QualityNoticeRepository qualityNoticeRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.projector = projector;
        this.faultAffectedItemFinder = faultAffectedItemFinder;
        this.supplyWarningReceiver = supplyWarningReceiver;
        this.notificationCreator = notificationCreator;
        this.supplyLinkRepository = supplyLinkRepository;
        this.qualityNoticeRepository = qualityNoticeRepository;
    }

    @Override
    public String name() {
        return "customer-warnings";
    }

    @Override
    public Set<String> types() {
        return Set.of(
                QualityNoticeReceivedEvent.TYPE,
                QualityNoticeChangedEvent.TYPE,
                PartHoldChangedEvent.TYPE,
                SupplyLinksChangedEvent.TYPE,
                "entry.recall",
                "entry.lift",
                "entry.disassemble");
    }

    @Override
    public Result handle(OrganisationId brand, StoredEvent event) {
        List<PartyId> parties = databases.readOnly(brand, supplyLinkRepository::parties);
        if (parties.isEmpty()) {
            return Result.DONE;
        }
        // a read model that is being rebuilt would end warnings that stand
        projector.follow(brand);
        List<SuppliedGoodsWarning> warnings = faultAffectedItemFinder.all(brand);
        Result result = Result.DONE;
        for (PartyId party : parties) {
            try {
                organisationDirectory
                        .partyById(party)
                        .filter(supplier -> !organisationDirectory.hasEnded(supplier.tenant()))
                        .ifPresent(supplier -> pass(brand, supplier, warnings));
            } catch (RuntimeException e) {
                LOG.log(Level.WARNING, "the customer of party " + party + " did not get its warnings; will retry", e);
                result = Result.TRY_LATER;
            }
        }
        return result;
    }

    private void pass(OrganisationId brand, Party supplier, List<SuppliedGoodsWarning> warnings) {
        List<StandInItemMapping> links = databases.readOnly(
                brand,
                () -> supplyLinkRepository.issuedTo(
                        supplier.id(), SuppliedGoodsWarning.itemsOf(warnings).refs()));
        List<SuppliedGoodsWarning> theirs = warnings.stream()
                .map(one -> one.about(standIns(links, one.items())))
                .filter(one -> !one.items().isEmpty())
                .toList();
        supplyWarningReceiver.replace(
                brand,
                supplier,
                Stream.concat(theirs.stream(), voided(brand, supplier).stream()).toList());
        if (supplier.organisation().equals(brand)) {
            theirs.forEach(one -> databases.inTransaction(brand, () -> noteDelivery(supplier, one)));
        } else {
            theirs.forEach(one -> tellDistributor(brand, supplier, one));
        }
    }

    /** Stands until the customer has sent the items back. */
    private Optional<SuppliedGoodsWarning> voided(OrganisationId brand, Party supplier) {
        DefectAndRemedyText fault = new DefectAndRemedyText(
                StandardHoldReasons.SUPPLY_VOIDED.stored(),
                StandardHoldReasons.ASK_SUPPLIER.stored(),
                FaultSeverity.MAJOR);
        return databases.readOnly(brand, () -> supplyLinkRepository.voided(supplier.id())).stream()
                .map(pairs -> ItemSet.of(pairs.standInRef(), pairs.standInsOf(any -> true)))
                .reduce(ItemSet::or)
                .filter(items -> !items.isEmpty())
                .map(items -> new SuppliedGoodsWarning("voided", fault, items));
    }

    private static ItemSet standIns(List<StandInItemMapping> links, ItemSet items) {
        Map<BatchRef, BitSet> byRef = items.refs().stream().collect(Collectors.toMap(ref -> ref, items::indices));
        return ItemSet.of(links.stream()
                .flatMap(pairs -> Stream.ofNullable(byRef.get(pairs.ref()))
                        .flatMap(warned ->
                                ItemSet.of(pairs.standInRef(), pairs.standInsOf(warned::get)).stretches().stream()))
                .toList());
    }

    private boolean noteDelivery(Party supplier, SuppliedGoodsWarning warning) {

        qualityNoticeRepository
                .find(warning.cause())
                .filter(notice -> qualityNoticeRepository.tellings(notice).stream()
                        .noneMatch(one -> one.party().equals(supplier.id())))
                .ifPresent(notice -> {
                    NoticeDelivery delivery =
                            new NoticeDelivery(unitOfWork.newId(), notice.id(), supplier.tenant(), supplier.id());
                    delivery.told(unitOfWork.now());
                    qualityNoticeRepository.insert(delivery);
                });
        return true;
    }

    /** Once for each warning and customer. */
    private void tellDistributor(OrganisationId brand, Party supplier, SuppliedGoodsWarning warning) {
        String names = Stream.of(brand, supplier.tenant())
                .map(id -> organisationDirectory.find(id).orElseThrow().name())
                .collect(Collectors.joining(" → "));
        notificationCreator.roles(
                supplier.organisation(),
                Set.of(Role.DISTRIBUTOR, Role.SUPPLIER),
                new StoredEvent(0, name(), brand.value() + supplier.id() + warning.cause(), 0, ""),
                new NewNotification("quality.passed-through", names, "/console/home.xhtml"));
    }
}
