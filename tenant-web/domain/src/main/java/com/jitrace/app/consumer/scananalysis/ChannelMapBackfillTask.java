package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Makes the sums of the channel map for checks that were stored without them, by an earlier release. Until then the map counts the checks itself. */
@ApplicationScoped
class ChannelMapBackfillTask implements ScheduledTask {
    /** So that the other scheduled tasks get their turn. */
    private static final int PORTIONS_PER_RUN_MAX = 200;

    private final Databases databases;
    private final ChannelMapTotalQueries channelMapTotalQueries;
    private final ChannelMapTotalsRepository.Factory channelSumRepositoryFactory;

    @Inject
    ChannelMapBackfillTask(
            Databases databases,
            ChannelMapTotalQueries channelMapTotalQueries,
            ChannelMapTotalsRepository.Factory channelSumRepositoryFactory) {
        this.databases = databases;
        this.channelMapTotalQueries = channelMapTotalQueries;
        this.channelSumRepositoryFactory = channelSumRepositoryFactory;
    }

    @Override
    public Schedule schedule(OrganisationId organisation) {
        return channelMapTotalQueries.untilComplete();
    }

    @Override
    public void run(OrganisationId organisation) {
        for (int portion = 0; portion < PORTIONS_PER_RUN_MAX; portion++) {
            if (Thread.currentThread().isInterrupted()
                    || databases.inTransaction(organisation, channelSumRepositoryFactory::addPortion)) {
                return;
            }
        }
    }
}
