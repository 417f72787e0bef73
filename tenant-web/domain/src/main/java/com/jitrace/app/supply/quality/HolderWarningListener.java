package com.jitrace.app.supply.quality;

import com.google.zxing.Result;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.notification.GoodsNames;
import com.jitrace.app.organisation.notification.NewNotification;
import com.jitrace.app.organisation.notification.NotificationCreator;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.supply.hold.PartHoldChangedEvent;
import com.jitrace.app.supply.trace.TraceOrigin;
import com.jitrace.app.supply.trace.WhereUsedFinder;
import com.jitrace.app.sync.projection.EntryCertifiedEvent;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Tells the partners that hold, expect or have built in the goods of a supplier's notice, a critical own one, a hold or a recall, and of their end. Each learns only its own items and the severity. */
@ApplicationScoped
class HolderWarningListener implements DomainEventListener {
    private static final int RANGES_NAMED_MAX = 5;

    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final WhereUsedFinder whereUsedFinder;
    private final NotificationCreator notificationCreator;
    private final FaultAffectedItemFinder faultAffectedItemFinder;
    private final QualityNoticeRepository qualityNoticeRepository;
    private final GoodsNames goodsNames;

    @Inject
    HolderWarningListener(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            WhereUsedFinder whereUsedFinder,
            NotificationCreator notificationCreator,
            FaultAffectedItemFinder faultAffectedItemFinder,
            QualityNoticeRepository qualityNoticeRepository,
            GoodsNames goodsNames) {
        this.goodsNames = goodsNames;
        this.faultAffectedItemFinder = faultAffectedItemFinder;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.whereUsedFinder = whereUsedFinder;
        this.notificationCreator = notificationCreator;
        this.qualityNoticeRepository = qualityNoticeRepository;
    }

    @Override
    public String name() {
        return "quality-notice-holders";
    }

    @Override
    public Set<String> types() {
        return Set.of(
                QualityNoticeReceivedEvent.TYPE,
                QualityNoticeChangedEvent.TYPE,
                PartHoldChangedEvent.TYPE,
                "entry.recall",
                "entry.lift");
    }

    @Override
    public Result handle(OrganisationId brand, StoredEvent event) {
        switch (event.type()) {
            case QualityNoticeReceivedEvent.TYPE ->
                warnOfNotice(brand, event.as(QualityNoticeReceivedEvent.class).notice(), event);
            case QualityNoticeChangedEvent.TYPE ->
                Optional.of(event.as(QualityNoticeChangedEvent.class))
                        .filter(one -> one.change() == QualityNoticeChangedEvent.Change.WRITTEN
                                || one.change() == QualityNoticeChangedEvent.Change.WIDENED)
                        .ifPresent(one -> warnOfNotice(brand, one.notice(), event));
            case PartHoldChangedEvent.TYPE -> tellOfHold(brand, event.as(PartHoldChangedEvent.class), event);
            case "entry.lift" ->
                warn(
                        brand,
                        faultAffectedItemFinder.ofLift(
                                brand, event.as(EntryCertifiedEvent.class).blockTime()),
                        "quality.stop-ended",
                        PartyId.NONE,
                        event);
            default -> warnOfRecalls(brand, event.as(EntryCertifiedEvent.class).blockTime(), event);
        }
        return Result.DONE;
    }

    private void tellOfHold(OrganisationId brand, PartHoldChangedEvent change, StoredEvent event) {
        ItemSet goods = faultAffectedItemFinder.ofHolds(
                brand,
                holds -> change.lifted() ? List.of(holds.target(change.hold())) : holds.placedWith(change.hold()));
        warn(brand, goods, change.lifted() ? "quality.stop-ended" : "quality.held-inside", PartyId.NONE, event);
    }

    /** The entries of one block make one notification. */
    private void warnOfRecalls(OrganisationId brand, long blockTime, StoredEvent event) {
        warn(
                brand,
                faultAffectedItemFinder.ofRecalls(brand, flag -> flag.blockTime() == blockTime),
                "quality.recalled-inside",
                PartyId.NONE,
                new StoredEvent(
                        event.number(), event.type(), brand.value() + blockTime, event.happenedAt(), event.data()));
    }

    private void warnOfNotice(OrganisationId brand, String id, StoredEvent event) {
        databases
                .inTransaction(brand, () -> qualityNoticeRepository.find(id))
                .filter(notice -> notice.isOpen()
                        && (notice.warnsCustomers() || !notice.fromParty().isEmpty()))
                .ifPresent(notice -> warn(
                        brand,
                        faultAffectedItemFinder.ofNotice(brand, notice),
                        notice.finding().severity() == FaultSeverity.CRITICAL
                                ? "quality.critical-inside"
                                : "quality.inside",
                        notice.fromParty(),
                        event));
    }

    /** @param author the party that knows already, or "" */
    private void warn(OrganisationId brand, ItemSet goods, String kind, PartyId author, StoredEvent event) {
        String brandName = organisationDirectory.find(brand).orElseThrow().name();
        whereUsedFinder
                .spread(brand, TraceOrigin.of(goods))
                .byParty()
                .forEach((party, items) -> organisationDirectory
                        .partyById(party)
                        .filter(holder ->
                                !party.equals(author) && holder.tenant().equals(brand))
                        .map(Party::organisation)
                        .filter(partner -> !partner.equals(brand) && !organisationDirectory.hasEnded(partner))
                        .ifPresent(partner -> notificationCreator.roles(
                                partner,
                                Set.of(Role.SUPPLIER, Role.DISTRIBUTOR),
                                event,
                                new NewNotification(
                                        kind,
                                        brandName + " · " + named(items),
                                        "/console/home.xhtml",
                                        false,
                                        products(brand, items)))));
    }

    /** With their lots. */
    private String products(OrganisationId brand, List<ItemNumberRange> items) {
        return items.stream()
                .limit(RANGES_NAMED_MAX)
                .map(some -> goodsNames.of(brand, some.ref() + " " + (some.first() + 1) + "–" + (some.last() + 1)))
                .filter(name -> !name.isEmpty())
                .distinct()
                .collect(Collectors.joining(", "));
    }

    /** As labels number them, from 1. */
    private static String named(List<ItemNumberRange> items) {
        return items.stream()
                .limit(RANGES_NAMED_MAX)
                .map(some -> some.ref() + " " + (some.first() + 1) + (some.count() > 1 ? "-" + (some.last() + 1) : ""))
                .collect(Collectors.joining(", ", "", items.size() > RANGES_NAMED_MAX ? ", …" : ""));
    }
}
