package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.goods.mark.GoodsMark;
import com.jitrace.app.organisation.event.Events;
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
public class StoringChecks {
    private final Databases databases;
    private final Events events;
    private final Keyring keyring;
    private final Clock clock;
    private final AlertThresholdRepository alertThresholdRepository;
    private final CheckBatchRepository.Factory checkBatchRepositoryFactory;
    private final CheckHistoryRepository checkHistoryRepository;
    private final SightingRepository.Factory sightingRepositoryFactory;

    @Inject
    StoringChecks(
            Databases databases,
            Events events,
            Keyring keyring,
            Clock clock,
            AlertThresholdRepository alertThresholdRepository,
            CheckBatchRepository.Factory checkBatchRepositoryFactory,
            CheckHistoryRepository checkHistoryRepository,
            SightingRepository.Factory sightingRepositoryFactory) {
        this.keyring = keyring;
        this.clock = clock;
        this.databases = databases;
        this.events = events;
        this.alertThresholdRepository = alertThresholdRepository;
        this.checkBatchRepositoryFactory = checkBatchRepositoryFactory;
        this.checkHistoryRepository = checkHistoryRepository;
        this.sightingRepositoryFactory = sightingRepositoryFactory;
    }

    /** Stores checks of this brand's items in one transaction; those of one item must be in the order of their days. */
    public void store(OrganisationId brand, List<Check> checks) {
        if (checks.isEmpty()) {
            return;
        }
        Map<CheckHistoryRepository.Item, List<Check>> byItem = checks.stream()
                .collect(Collectors.groupingBy(
                        check -> new CheckHistoryRepository.Item(
                                check.item().ref(), check.item().index()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        databases.inTransaction(brand, () -> {
            Thresholds thresholds = alertThresholdRepository.find();
            DerivedKeys keys = keyring.derived(brand);
            Map<CheckHistoryRepository.Item, History> histories =
                    checkHistoryRepository.lock(List.copyOf(byItem.keySet()));
            CheckBatchRepository rows = checkBatchRepositoryFactory.create(clock.instant());
            byItem.forEach((item, ofItem) -> histories.put(
                    item, add(rows, Objects.requireNonNull(histories.get(item)), ofItem, thresholds, keys)));
            rows.store();
            rows.sighted().stream()
                    .filter(sighted -> Objects.requireNonNull(histories.get(
                                            new CheckHistoryRepository.Item(sighted.batch(), sighted.item())))
                                    .sources()
                            > 1)
                    .filter(sighted -> sightingRepositoryFactory.isConfirmed(sighted))
                    .forEach(sighted -> events.publish(new SightingConfirmed(sighted)));
            checkHistoryRepository.store(histories);
            checks.stream()
                    .mapToLong(Check::epochDay)
                    .min()
                    .ifPresent(day -> checkBatchRepositoryFactory.forgetOld(day));
            return true;
        });
    }

    private History add(
            CheckBatchRepository rows, History before, List<Check> checks, Thresholds thresholds, DerivedKeys keys) {
        CheckedItem item = checks.getFirst().item();
        boolean watched = before.mark().isWatched() && item.way().mark() != GoodsMark.TESTER;
        History history = before;
        for (Check check : checks) {
            int sourceHash = check.source().hash(keys);
            history = history.plus(check, sourceHash, thresholds);
            // a code that is copied, shown in public, on a tester or on an emptied package says nothing about where its
            // item is
            rows.add(check, sourceHash, watched && !check.afterOpening()).ifPresent(sighted -> events.publish(sighted));
            if (watched && check.afterOpening()) {
                events.publish(OpenedItemChecked.of(check));
            }
        }

        Score score = history.score();
        // a check after the opening has an alert of its own
        boolean told = score.level() == Level.ALERT && checks.stream().anyMatch(Check::afterOpening);
        if (score.level() != Level.NONE && watched && !told) {
            int points = (int) Math.round(score.total());
            events.publish(new CodeSuspected(
                    item.ref(),
                    item.index(),
                    history.checks(),
                    points,
                    score.level().name()));
        }
        return history;
    }
}
