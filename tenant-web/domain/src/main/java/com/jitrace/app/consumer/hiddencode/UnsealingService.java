package com.jitrace.app.consumer.hiddencode;

import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.consumer.scananalysis.CheckCountWorker;
import com.jitrace.app.consumer.scananalysis.CheckVisitorData;
import com.jitrace.app.consumer.scananalysis.ItemExpectedLocation;
import com.jitrace.app.consumer.unsealing.ItemOpenedEvent;
import com.jitrace.app.consumer.unsealing.ItemUnsealing;
import com.jitrace.app.consumer.unsealing.OpenedItemRepository;
import com.jitrace.app.consumer.unsealing.UnsealingObservation;
import com.jitrace.app.consumer.unsealing.UnsealingWithdrawnEvent;
import com.jitrace.app.consumer.verification.ItemStanding;
import com.jitrace.app.consumer.verification.RecordedCityName;
import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.sync.document.CommitmentFactory;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventPlace;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import java.util.Set;

/** Records that items were opened, and takes such a record back. The caller has checked the hidden code or the user's right. */
@ApplicationScoped
class UnsealingService {

    private static final Set<String> WITH_BUYERS = Set.of(ItemState.RELEASED, ItemState.SOLD, ItemState.CONSUMED);

    private final Databases databases;
    private final OpenedItemRepository openedItemRepository;
    private final Outbox outbox;
    private final CommitmentFactory commitmentFactory;
    private final CheckCountWorker checkCountWorker;
    private final EventPublisher eventPublisher;

    @Inject
    UnsealingService(
            Databases databases,
            OpenedItemRepository openedItemRepository,
            Outbox outbox,
            CommitmentFactory commitmentFactory,
            CheckCountWorker checkCountWorker,
            EventPublisher eventPublisher) {
        this.databases = databases;
        this.openedItemRepository = openedItemRepository;
        this.outbox = outbox;
        this.commitmentFactory = commitmentFactory;
        this.checkCountWorker = checkCountWorker;
        this.eventPublisher = eventPublisher;
    }

    /**
     * Only the first use of the hidden code is recorded. It also counts as a check at its place, by which diverted goods are found.
     *
     * @return false if another request has opened the item since its verdict was read
     */
    boolean record(OwnableItem item, CheckLocation location, CheckVisitorData visit) {
        countIfUsedAgain(item, location, visit);
        ItemStanding standing = item.verdict().standing();
        if (standing.seal().isIntact()
                && WITH_BUYERS.contains(standing.status())
                && !item.verdict().isLostOrStolen()) {
            ItemExpectedLocation way = item.checked().way();
            String area = AdministrativeDivisions.city(location.area());
            String day = TimeZones.day(item.now(), location.isEmpty() ? way.lastRegion() : location.region())
                    .toString();
            ItemUnsealing first = new ItemUnsealing(
                    item.now(),
                    day,
                    area,
                    ItemUnsealing.hashOf(visit.browserSecret(), item.verdict().code()));
            if (!databases.inTransaction(
                    item.issued().brand(), () -> add(item, first, way.withPartner() ? way.holder() : PartyId.NONE))) {
                return false;
            }
            checkCountWorker.count(item.checked(), visit, location);
        }
        return true;
    }

    private boolean add(OwnableItem item, ItemUnsealing first, PartyId partner) {
        IssuedItem issued = item.issued();
        boolean added = openedItemRepository.addFirst(issued.ref(), issued.index(), first, partner);
        if (added) {
            submitOpened(item, first);
            eventPublisher.publish(new ItemOpenedEvent(
                    issued.ref().value(),
                    issued.index(),
                    issued.productId().value(),
                    partner.value(),
                    first.openedOn(),
                    first.area(),
                    first.openedAt()));
        }
        return added;
    }

    void countIfUsedAgain(OwnableItem item, CheckLocation location, CheckVisitorData visit) {
        if (item.verdict().isOpenedByOthersThanAt(location.area())) {
            checkCountWorker.countUsedAgain(item.checked(), visit);
        }
    }

    void withdraw(OwnableItem item, String account) {
        IssuedItem issued = item.issued();
        databases.inTransaction(issued.brand(), () -> {
            openedItemRepository.withdraw(issued.ref(), issued.index());
            submit(item, UnsealingObservation.WITHDRAWN, EventDetails.none());
            eventPublisher.publish(
                    new UnsealingWithdrawnEvent(issued.ref().value(), issued.index(), account, item.now()));
            return true;
        });
    }

    private void submitOpened(OwnableItem item, ItemUnsealing unsealing) {
        String region = AreaHierarchy.region(unsealing.area());
        EventDetails details = EventDetails.none();
        if (Regions.known(region)) {
            String commitment = commitmentFactory.createCommitment(CanonicalJson.EMPTY
                    .with("city", RecordedCityName.of(unsealing.area()))
                    .with("day", unsealing.openedOn()));
            details = details.withPlace(new EventPlace(AreaHierarchy.country(region), region, Optional.of(commitment)));
        }
        submit(item, UnsealingObservation.OPENED, details);
    }

    /** The step waits in the outbox while the chain stands still. */
    private void submit(OwnableItem item, UnsealingObservation step, EventDetails details) {
        outbox.addAgain(
                item.issued().brand(),
                item.brandParty(),
                step.about(item.issued().ref(), item.issued().index(), details));
    }
}
