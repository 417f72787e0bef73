package com.jitrace.app.consumer.hiddencode;

import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.consumer.scananalysis.CountingChecks;
import com.jitrace.app.consumer.scananalysis.ItemWay;
import com.jitrace.app.consumer.scananalysis.Visit;
import com.jitrace.app.consumer.unsealing.ItemOpened;
import com.jitrace.app.consumer.unsealing.Unsealing;
import com.jitrace.app.consumer.unsealing.UnsealingRepository;
import com.jitrace.app.consumer.unsealing.UnsealingWithdrawn;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.geo.Divisions;
import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.organisation.event.Events;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.sync.readmodel.ItemState;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Set;

/** Records that items were opened, and takes such a record back. The caller has checked the hidden code or the user's right. */
@ApplicationScoped
class UnsealingService {

    private static final Set<String> WITH_BUYERS = Set.of(ItemState.RELEASED, ItemState.SOLD, ItemState.CONSUMED);

    private final Databases databases;
    private final UnsealingRepository unsealings;
    private final UnsealingStepRepository steps;
    private final CountingChecks counting;
    private final Events events;

    @Inject
    UnsealingService(
            Databases databases,
            UnsealingRepository unsealings,
            UnsealingStepRepository steps,
            CountingChecks counting,
            Events events) {
        this.databases = databases;
        this.unsealings = unsealings;
        this.steps = steps;
        this.counting = counting;
        this.events = events;
    }

    /** Only the first use of the hidden code is recorded. It also counts as a check at its place, by which diverted goods are found. */
    void record(OwnableItem item, CheckLocation location, Visit visit) {
        countIfUsedAgain(item, visit);
        Verdict.Standing standing = item.verdict().standing();
        if (standing.seal().isIntact() && WITH_BUYERS.contains(standing.status())) {
            ItemWay way = item.checked().way();
            String area = Divisions.city(location.area());
            String day = TimeZones.day(item.now(), location.isEmpty() ? way.lastRegion() : location.region())
                    .toString();
            Unsealing first = new Unsealing(
                    item.now(),
                    day,
                    area,
                    Unsealing.hashOf(visit.browserSecret(), item.verdict().code()));
            if (databases.inTransaction(
                    item.issued().brand(), () -> add(item, first, way.withPartner() ? way.holder() : ""))) {
                counting.count(item.checked(), visit, location);
            }
        }
    }

    private boolean add(OwnableItem item, Unsealing first, String partner) {
        IssuedItem issued = item.issued();
        boolean added = unsealings.addFirst(issued.ref(), issued.index(), first, partner);
        if (added) {
            steps.addOpened(item, first);
            events.publish(new ItemOpened(
                    issued.ref(),
                    issued.index(),
                    issued.productId(),
                    partner,
                    first.openedOn(),
                    first.area(),
                    first.openedAt()));
        }
        return added;
    }

    void countIfUsedAgain(OwnableItem item, Visit visit) {
        if (item.verdict().isOpenedByOthers()) {
            counting.countUsedAgain(item.checked(), visit);
        }
    }

    void withdraw(OwnableItem item, String account) {
        IssuedItem issued = item.issued();
        databases.inTransaction(issued.brand(), () -> {
            unsealings.withdraw(issued.ref(), issued.index());
            steps.addWithdrawn(item);
            events.publish(new UnsealingWithdrawn(issued.ref(), issued.index(), account, item.now()));
            return true;
        });
    }
}
