package com.jitrace.app.organisation.notification;

import com.jitrace.app.organisation.upkeep.Term;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.time.Duration;
import java.util.List;

/** Says how long notifications are kept. It is longer than their events, which could otherwise notify again. */
@ApplicationScoped
class NotificationTerm {
    private static final Duration KEPT = Duration.ofDays(365);

    @Produces
    Term term() {
        return new Term("notice", List.of("id"), "told_at", "TRUE", KEPT);
    }
}
