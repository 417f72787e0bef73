package com.jitrace.app.consumer.availability;

import com.jitrace.app.organisation.background.BackgroundWork;
import com.jitrace.app.organisation.background.NextWorkTurn;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkTurn;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.UnfinishedWorkTracker;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;

/** Keeps {@link OutageItemWarningCache} current: for all brands after the start, and then for those in use. It is no scheduled task, because each web node must do it. */
@ApplicationScoped
class OutageItemWarningLoadWorker implements BackgroundWork {
    static final Duration ROUND_EACH = Duration.ofSeconds(30);
    /** An organisation counts as in use for longer than this after a change, so a shorter pause misses none. */
    private static final Duration PAUSE_MAX = Duration.ofMinutes(2);

    private final SequencedSet<OrganisationId> due = new LinkedHashSet<>();
    private final Set<OrganisationId> failed = new HashSet<>();
    private long roundBegunAt;

    private final OutageItemWarningCache outageItemWarningCache;
    private final UnfinishedWorkTracker unfinishedWorkTracker;
    private final OrganisationDirectory organisationDirectory;
    private final Clock clock;

    @Inject
    OutageItemWarningLoadWorker(
            OutageItemWarningCache outageItemWarningCache,
            UnfinishedWorkTracker unfinishedWorkTracker,
            OrganisationDirectory organisationDirectory,
            Clock clock) {
        this.outageItemWarningCache = outageItemWarningCache;
        this.unfinishedWorkTracker = unfinishedWorkTracker;
        this.organisationDirectory = organisationDirectory;
        this.clock = clock;
    }

    @Override
    public WorkKind kind() {
        return WorkKind.WARNINGS;
    }

    @Override
    public NextWorkTurn takeTurn(WorkTurn turn) {
        beginRoundIfDue();
        while (!due.isEmpty() && turn.hasTime()) {
            tryToLoad(due.removeFirst(), turn);
        }
        return NextWorkTurn.WHEN_WOKEN;
    }

    private void beginRoundIfDue() {
        long now = clock.millis();
        long pause = Math.abs(now - roundBegunAt);
        if (pause >= ROUND_EACH.toMillis()) {
            due.addAll(pause > PAUSE_MAX.toMillis() ? allBrands() : unfinishedWorkTracker.recentlyUsedBrands());
            due.addAll(failed);
            failed.clear();
            roundBegunAt = now;
        }
    }

    private List<OrganisationId> allBrands() {
        return organisationDirectory.all().stream()
                .filter(one -> one.kind() == Organisation.Kind.BRAND)
                .map(Organisation::id)
                .toList();
    }

    private void tryToLoad(OrganisationId brand, WorkTurn turn) {
        try {
            outageItemWarningCache.load(brand);
        } catch (RuntimeException e) {
            failed.add(brand);
            turn.failed("loading the warnings of brand " + brand, e);
        }
    }
}
