package com.jitrace.app.organisation.job;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;

/** Finds the handler for a kind of job. */
@ApplicationScoped
public class JobHandlerRegistry {
    private final Instance<JobHandler> all;

    @Inject
    JobHandlerRegistry(@Any Instance<JobHandler> all) {
        this.all = all;
    }

    JobHandler of(String kind) {
        return all.stream()
                .filter(work -> work.handles(kind))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("nothing does jobs of kind " + kind));
    }
}
