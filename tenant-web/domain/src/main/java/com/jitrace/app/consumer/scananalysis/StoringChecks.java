package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.organisation.event.Events;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Writes checks into a brand's database, scores their codes, and publishes what the brand should hear of. */
@ApplicationScoped
public class StoringChecks {
    private final Databases databases;
    private final Events events;

    @Inject
    StoringChecks(Databases databases, Events events) {
        this.databases = databases;
        this.events = events;
    }

    /** Stores checks of this brand's items in one transaction; those of one item must be in the order of their days. */
    public void store(OrganisationId brand, List<Check> checks) {
        // sorted, so that two web nodes lock items in the same order
        Map<String, List<Check>> byItem = checks.stream()
                .collect(Collectors.groupingBy(check -> check.item().name(), TreeMap::new, Collectors.toList()));
        databases.of(brand, session -> {
            Thresholds thresholds = Thresholds.of(session);
            byItem.values().forEach(ofItem -> store(session, ofItem, thresholds));
            checks.stream().mapToLong(Check::epochDay).min().ifPresent(day -> CheckRows.forgetOld(session, day));
            return true;
        });
    }

    private void store(Session session, List<Check> checks, Thresholds thresholds) {
        CheckedItem item = checks.getFirst().item();
        Histories histories = new Histories(session);
        History history = histories.lock(item.ref(), item.index());
        for (Check check : checks) {
            history = history.plus(check, thresholds);
            // a code that is copied or shown in public says nothing about where its item is
            new CheckRows(session, check)
                    .write(history.mark().isWatched())
                    .ifPresent(sighted -> events.publish(session, sighted));
        }
        histories.store(item.ref(), item.index(), history);
        Score score = history.score();
        if (score.level() != Level.NONE && history.mark().isWatched()) {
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
    }
}
