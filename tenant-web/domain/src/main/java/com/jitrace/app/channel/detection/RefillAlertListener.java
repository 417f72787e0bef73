package com.jitrace.app.channel.detection;

import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.AlertRecorder;
import com.jitrace.app.channel.alert.AlertStrength;
import com.jitrace.app.consumer.scananalysis.OpenedItemCheckedEvent;
import com.jitrace.app.consumer.unsealing.ItemUnsealing;
import com.jitrace.app.consumer.unsealing.OpenedItemCheckRepository;
import com.jitrace.app.consumer.unsealing.OpenedItemCheckRepository.LaterCheck;
import com.jitrace.app.consumer.unsealing.OpenedItemRepository;
import com.jitrace.app.consumer.unsealing.UnsealingWithdrawnEvent;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Alerts a brand when strangers check an item that was opened, because it may have been refilled. */
@ApplicationScoped
class RefillAlertListener implements DomainEventListener {

    private static final int MEDIUM_FROM_ITEMS = 3;

    private final Databases databases;
    private final OpenedItemRepository openedItemRepository;
    private final OpenedItemCheckRepository openedItemCheckRepository;
    private final AlertRecorder alertRecorder;

    @Inject
    RefillAlertListener(
            Databases databases,
            OpenedItemRepository openedItemRepository,
            OpenedItemCheckRepository openedItemCheckRepository,
            AlertRecorder alertRecorder) {
        this.databases = databases;
        this.openedItemRepository = openedItemRepository;
        this.openedItemCheckRepository = openedItemCheckRepository;
        this.alertRecorder = alertRecorder;
    }

    @Override
    public String name() {
        return "refills";
    }

    @Override
    public Set<String> types() {
        return Set.of(OpenedItemCheckedEvent.TYPE, UnsealingWithdrawnEvent.TYPE);
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        return databases.inTransaction(organisation, () -> {
            if (event.type().equals(OpenedItemCheckedEvent.TYPE)) {
                note(event.as(OpenedItemCheckedEvent.class), event.happenedAt());
            } else {
                UnsealingWithdrawnEvent withdrawn = event.as(UnsealingWithdrawnEvent.class);
                openedItemCheckRepository.delete(new BatchRef(withdrawn.batch()), withdrawn.item());
                alertRecorder.end(AlertKind.REFILL, subject(new BatchRef(withdrawn.batch()), withdrawn.item()));
            }
            return Result.DONE;
        });
    }

    private static String subject(BatchRef ref, int index) {
        return ref + "/" + index;
    }

    private void note(OpenedItemCheckedEvent check, long now) {
        Optional<OpenedItemRepository.Row> first = openedItemRepository.find(new BatchRef(check.batch()), check.item());
        if (first.filter(OpenedItemRepository.Row::withdrawn).isEmpty()) {
            openedItemCheckRepository.add(
                    new BatchRef(check.batch()),
                    check.item(),
                    new PartyId(check.partner()),
                    new LaterCheck(Duration.ofDays(check.epochDay()).toMillis(), check.area(), check.withHiddenCode()));
            alertRecorder.raise(finding(check, first.flatMap(OpenedItemRepository.Row::inForce), now));
        }
    }

    /** Anybody can check an empty bottle, so without its hidden code the alert is weak and names no partner. */
    private AlertFinding finding(OpenedItemCheckedEvent check, Optional<ItemUnsealing> first, long now) {
        List<LaterCheck> all = openedItemCheckRepository.of(new BatchRef(check.batch()), check.item());
        List<String> places = all.stream()
                .map(LaterCheck::area)
                .filter(area -> !area.isEmpty())
                .distinct()
                .toList();
        String openedIn = first.map(ItemUnsealing::area).orElse("");
        boolean usedAgain = all.stream().anyMatch(LaterCheck::withHiddenCode);
        boolean elsewhere =
                !openedIn.isEmpty() && places.stream().anyMatch(area -> !AreaHierarchy.overlap(area, openedIn));
        long ofPartner = check.partner().isEmpty()
                ? 0
                : openedItemCheckRepository.countUsedAgain(
                        new PartyId(check.partner()), now - AlertFinding.PARTNER_PERIOD.toMillis());

        List<AlertFinding.Reason> reasons = new ArrayList<>();
        first.map(ItemUnsealing::openedOn)
                .filter(day -> !day.isEmpty())
                .ifPresent(day -> reasons.add(new AlertFinding.Reason("opened-on", day)));
        if (!openedIn.isEmpty()) {
            reasons.add(new AlertFinding.Reason("opened-in", openedIn));
        }
        if (usedAgain) {
            reasons.add(new AlertFinding.Reason("opened-code-used", ""));
        }
        if (ofPartner >= MEDIUM_FROM_ITEMS) {
            reasons.add(new AlertFinding.Reason("opened-of-partner", ofPartner));
        }
        AlertFinding finding = new AlertFinding(
                AlertKind.REFILL,
                subject(new BatchRef(check.batch()), check.item()),
                elsewhere || ofPartner >= MEDIUM_FROM_ITEMS ? AlertStrength.MEDIUM : AlertStrength.WEAK,
                new PartyId(check.partner()),
                new AlertFinding.Goods(
                        new ProductId(check.product()), check.lot(), new BatchRef(check.batch()), check.item()),
                new AlertFinding.Extent(
                        1,
                        (int) all.stream()
                                .mapToLong(LaterCheck::dayStart)
                                .distinct()
                                .count(),
                        places),
                reasons);
        return usedAgain ? finding : finding.uncorroborated();
    }
}
