package com.jitrace.app.sync.projection;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Brings a read model up to date that a stop, a crash or an interrupted rebuild has left behind. */
@ApplicationScoped
class ReadModelCatchUpTask implements ScheduledTask {
    private final ProjectionProgress progress;
    private final ReadModelQueries readModelQueries;
    private final Projector projector;

    @Inject
    ReadModelCatchUpTask(ProjectionProgress progress, ReadModelQueries readModelQueries, Projector projector) {
        this.progress = progress;
        this.readModelQueries = readModelQueries;
        this.projector = projector;
    }

    @Override
    public Schedule schedule(OrganisationId organisation) {
        long dueHeight = progress.of(organisation).dueHeight();
        return look -> readModelQueries.cursor().height() < dueHeight ? look.now() : NEVER;
    }

    @Override
    public void run(OrganisationId organisation) {
        projector.tryToFollow(organisation, true);
    }
}
