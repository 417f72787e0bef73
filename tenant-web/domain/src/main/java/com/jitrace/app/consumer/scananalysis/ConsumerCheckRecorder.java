package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.goods.mark.GoodsMarkKind;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.key.DerivedKeys;
import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Writes checks into a brand's database, scores their codes, and publishes what the brand should hear of. */
@ApplicationScoped
public class ConsumerCheckRecorder {
    private final Databases databases;
    private final EventPublisher eventPublisher;
    private final Keyring keyring;
    private final Clock clock;
    private final AlertThresholdRepository alertThresholdRepository;
    private final CheckBulkWriteRepository.Factory checkBatchRepositoryFactory;
    private final CheckHistoryRepository checkHistoryRepository;
    private final CheckSightingRepository checkSightingRepository;

    @Inject
    ConsumerCheckRecorder(
            Databases databases,
            EventPublisher eventPublisher,
            Keyring keyring,
            Clock clock,
            AlertThresholdRepository alertThresholdRepository,
            CheckBulkWriteRepository.Factory checkBatchRepositoryFactory,
            CheckHistoryRepository checkHistoryRepository,
            CheckSightingRepository checkSightingRepository) {
        this.keyring = keyring;
        this.clock = clock;
        this.databases = databases;
        this.eventPublisher = eventPublisher;
        this.alertThresholdRepository = alertThresholdRepository;
        this.checkBatchRepositoryFactory = checkBatchRepositoryFactory;
        this.checkHistoryRepository = checkHistoryRepository;
        this.checkSightingRepository = checkSightingRepository;
    }

    /** Stores checks of this brand's items in one transaction; those of one item must be in the order of their days. */
    public void store(OrganisationId brand, List<CountedCheck> checks) {
        if (checks.isEmpty()) {
            return;
        }
        Map<CheckHistoryRepository.Item, List<CountedCheck>> byItem = checks.stream()
                .collect(Collectors.groupingBy(
                        check -> new CheckHistoryRepository.Item(
                                check.item().ref(), check.item().index()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        databases.inTransaction(brand, () -> {
            AlertThresholds thresholds = alertThresholdRepository.find();
            DerivedKeys keys = keyring.derived(brand);
            Map<CheckHistoryRepository.Item, CheckHistory> histories =
                    checkHistoryRepository.lock(List.copyOf(byItem.keySet()));
            CheckBulkWriteRepository rows = checkBatchRepositoryFactory.create(clock.instant());
            byItem.forEach((item, ofItem) -> histories.put(
                    item, add(rows, Objects.requireNonNull(histories.get(item)), ofItem, thresholds, keys)));
            rows.store();
            rows.sighted().stream()
                    .filter(sighted -> Objects.requireNonNull(histories.get(new CheckHistoryRepository.Item(
                                            new BatchRef(sighted.batch()), sighted.item())))
                                    .sources()
                            > 1)
                    .filter(sighted -> checkSightingRepository.ofEvent(sighted).hasSecondSource())
                    .forEach(sighted -> eventPublisher.publish(new SightingCorroboratedEvent(sighted)));
            checkHistoryRepository.store(histories);
            checks.stream()
                    .mapToLong(CountedCheck::epochDay)
                    .min()
                    .ifPresent(day -> checkBatchRepositoryFactory.forgetOld(day));
            return true;
        });
    }

    private CheckHistory add(
            CheckBulkWriteRepository rows,
            CheckHistory before,
            List<CountedCheck> checks,
            AlertThresholds thresholds,
            DerivedKeys keys) {
        CheckedItem item = checks.getFirst().item();
        boolean watched = before.mark().isWatched() && item.way().mark() != GoodsMarkKind.TESTER;
        CheckHistory history = before;
        for (CountedCheck check : checks) {
            int sourceHash = check.source().hash(keys);
            history = history.plus(check, sourceHash, thresholds);
            // a code that is copied, shown in public, on a tester or on an emptied package says nothing about where its
            // item is
            rows.add(check, sourceHash, watched && !check.afterOpening())
                    .ifPresent(sighted -> eventPublisher.publish(sighted));
            if (watched && check.afterOpening()) {
                eventPublisher.publish(OpenedItemCheckedEvent.of(check));
            }
        }

        SuspicionScore score = history.score();
        // a check after the opening has an alert of its own
        boolean told = score.level() == SuspicionLevel.ALERT && checks.stream().anyMatch(CountedCheck::afterOpening);
        if (score.level() != SuspicionLevel.NONE && watched && !told) {
            int points = (int) Math.round(score.total());
            eventPublisher.publish(new CodeSuspectedEvent(
                    item.ref().value(),
                    item.index(),
                    history.checks(),
                    points,
                    score.level().name()));
        }
        return history;
    }
}
