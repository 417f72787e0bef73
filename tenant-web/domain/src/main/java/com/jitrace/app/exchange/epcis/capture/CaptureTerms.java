package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.exchange.epcis.store.CapturedEntryRepository;
import com.jitrace.app.organisation.upkeep.Term;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;

/** Says how long ended captures are kept. Their events stay. */
@ApplicationScoped
class CaptureTerms {
    private static final Duration KEPT = Duration.ofDays(90);

    private final CapturedEntryRepository capturedEntryRepository;

    @Inject
    CaptureTerms(CapturedEntryRepository capturedEntryRepository) {
        this.capturedEntryRepository = capturedEntryRepository;
    }

    @Produces
    Term captures() {
        return new Term("epcis_capture", List.of("number"), "finished_at", "state = 'ENDED'", KEPT);
    }
    /** Longer, because a capture without its faults would look like a success. */
    @Produces
    Term faults() {
        return new Term(
                "epcis_fault", List.of("capture", "refuses", "place", "code"), "found_at", "TRUE", KEPT.plusDays(30));
    }

    @Produces
    Term openEvents() {
        return new Term("epcis_open", List.of("capture", "place"), "held_at", "TRUE", KEPT.minusDays(1));
    }

    /** Longer than the chain allows corrections, so that a late declaration is told why it fails. */
    @Produces
    Term movements() {
        return capturedEntryRepository.movementsKept(KEPT);
    }
}
