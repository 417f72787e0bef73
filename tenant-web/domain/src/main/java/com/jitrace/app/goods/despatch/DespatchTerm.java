package com.jitrace.app.goods.despatch;

import com.jitrace.app.organisation.upkeep.Term;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.time.Duration;
import java.util.List;

/** Says how long a despatch without a difference is kept after its last change. */
@ApplicationScoped
class DespatchTerm {
    private static final Duration KEPT = Duration.ofDays(3_650);

    @Produces
    Term term() {
        return new Term("despatch", List.of("id"), "changed_at", "differs = FALSE", KEPT);
    }
}
