package com.jitrace.app.consumer.hiddencode;

import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.consumer.unsealing.ItemUnsealing;
import com.jitrace.app.consumer.unsealing.UnsealingObservation;
import com.jitrace.app.consumer.verification.RecordedCityName;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.sync.document.CommitmentFactory;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventPlace;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;

/** Puts the steps about a seal into the outbox of the open database. They wait there while the chain stands still. */
@Dependent
class UnsealingOutboxRepository {

    private final Outbox outbox;
    private final CommitmentFactory commitmentFactory;

    @Inject
    UnsealingOutboxRepository(Outbox outbox, CommitmentFactory commitmentFactory) {
        this.outbox = outbox;
        this.commitmentFactory = commitmentFactory;
    }

    void addOpened(OwnableItem item, ItemUnsealing unsealing) {
        String region = AreaHierarchy.region(unsealing.area());
        EventDetails details = EventDetails.none();
        if (Regions.known(region)) {
            String commitment = commitmentFactory.createCommitment(CanonicalJson.EMPTY
                    .with("city", RecordedCityName.of(unsealing.area()))
                    .with("day", unsealing.openedOn()));
            details = details.withPlace(new EventPlace(AreaHierarchy.country(region), region, Optional.of(commitment)));
        }
        add(item, UnsealingObservation.OPENED, details);
    }

    void addWithdrawn(OwnableItem item) {
        add(item, UnsealingObservation.WITHDRAWN, EventDetails.none());
    }

    private void add(OwnableItem item, UnsealingObservation step, EventDetails details) {
        outbox.addAgain(
                item.issued().brand(),
                item.brandParty(),
                step.about(item.issued().ref(), item.issued().index(), details));
    }
}
