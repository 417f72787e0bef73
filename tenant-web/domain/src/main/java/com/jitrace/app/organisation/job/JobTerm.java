package com.jitrace.app.organisation.job;

import com.jitrace.app.organisation.upkeep.Term;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.time.Duration;
import java.util.List;

/** Says how long ended jobs are kept. The job of a file of parts stays, because it shows that the file was recorded. */
@ApplicationScoped
class JobTerm {
    private static final Duration KEPT = Duration.ofDays(365);

    @Produces
    Term term() {
        return new Term(
                "job",
                List.of("id"),
                "ended_at",
                "ended_at > 0 AND result_until = 0 AND NOT EXISTS (SELECT 1 FROM file_import p WHERE p.job_id = job.id)",
                KEPT);
    }
}
