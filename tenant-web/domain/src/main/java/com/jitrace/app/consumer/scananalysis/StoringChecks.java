package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.goods.mark.GoodsMark;
import com.jitrace.app.organisation.event.Events;
import com.jitrace.app.organisation.feature.Feature;
import com.jitrace.app.organisation.feature.FeatureUse;
import com.jitrace.app.organisation.key.DerivedKeys;
import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Writes checks into a brand's database, scores their codes, and publishes what the brand should hear of. */
@ApplicationScoped
public class StoringChecks {
    private final Databases databases;
    private final Events events;
    private final Keyring keyring;
    private final Clock clock;

    @Inject
    StoringChecks(Databases databases, Events events, Keyring keyring, Clock clock) {
        this.keyring = keyring;
        this.clock = clock;
        this.databases = databases;
        this.events = events;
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
        databases.of(brand, session -> {
            Thresholds thresholds = Thresholds.of(session);
            DerivedKeys keys = keyring.derived(session, brand);
            Map<CheckHistoryRepository.Item, History> histories = new CheckHistoryRepository(session).lock(List.copyOf(byItem.keySet()));
            CheckBatchRepository rows = new CheckBatchRepository(session, clock.instant());
            byItem.forEach((item, ofItem) -> histories.put(
                    item, add(session, rows, Objects.requireNonNull(histories.get(item)), ofItem, thresholds, keys)));
            rows.store();
            rows.sighted().stream()
                    .filter(sighted ->
                            Objects.requireNonNull(histories.get(new CheckHistoryRepository.Item(sighted.batch(), sighted.item())))
                                            .sources()
                                    > 1)
                    .filter(sighted -> SightingRepository.isConfirmed(session, sighted))
                    .forEach(sighted -> events.publish(session, new SightingConfirmed(sighted)));
            new CheckHistoryRepository(session).store(histories);
            checks.stream().mapToLong(Check::epochDay).min().ifPresent(day -> CheckBatchRepository.forgetOld(session, day));
            return true;
        });
    }

    private History add(
            Session session,
            CheckBatchRepository rows,
            History before,
            List<Check> checks,
            Thresholds thresholds,
            DerivedKeys keys) {
        CheckedItem item = checks.getFirst().item();
        boolean watched = before.mark().isWatched() && item.way().mark() != GoodsMark.TESTER;
        History history = before;
        for (Check check : checks) {
            int sourceHash = check.source().hash(keys);
            history = history.plus(check, sourceHash, thresholds);
            // a code that is copied, shown in public, on a tester or on an emptied package says nothing about where its
            // item is
            rows.add(check, sourceHash, watched && !check.afterOpening())
                    .ifPresent(sighted -> events.publish(session, sighted));
            if (watched && check.afterOpening()) {
                events.publish(session, OpenedItemChecked.of(check));
            }
        }

        Score score = history.score();
        // a check after the opening has an alert of its own
        boolean told = score.level() == Level.ALERT && checks.stream().anyMatch(Check::afterOpening);
        if (score.level() != Level.NONE && watched && !told) {
            int points = (int) Math.round(score.total());
            events.publish(
                    session,
                    new CodeSuspected(
                            item.ref(),
                            item.index(),
                            history.checks(),
                            points,
                            score.level().name()));
        }
        return history;
    }

    @Produces
    static FeatureUse useOfAlertThreshold() {
        return new FeatureUse(Feature.THRESHOLDS, "SELECT 1 FROM alert_threshold");
    }
}
