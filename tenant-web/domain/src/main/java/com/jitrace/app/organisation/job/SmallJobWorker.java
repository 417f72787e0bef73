package com.jitrace.app.organisation.job;

import com.jitrace.app.organisation.background.BackgroundWork;
import com.jitrace.app.organisation.background.NextWorkTurn;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkTurn;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Runs one small job in each turn, on threads that no long job can hold. */
@ApplicationScoped
class SmallJobWorker implements BackgroundWork {
    private final JobWorker jobWorker;
    private final JobStateRecorder jobStateRecorder;

    @Inject
    SmallJobWorker(JobWorker jobWorker, JobStateRecorder jobStateRecorder) {
        this.jobWorker = jobWorker;
        this.jobStateRecorder = jobStateRecorder;
    }

    @Override
    public WorkKind kind() {
        return WorkKind.SMALL_JOBS;
    }

    @Override
    public NextWorkTurn takeTurn(WorkTurn turn) {
        return jobWorker.runNext(turn.organisation(), jobStateRecorder::takeSmall);
    }
}
