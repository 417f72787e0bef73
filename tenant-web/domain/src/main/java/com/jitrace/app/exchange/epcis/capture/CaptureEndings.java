package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.organisation.event.Events;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;

/** Ends a capture and publishes that, in the caller's transaction. */
@ApplicationScoped
class CaptureEndings {
    private final Events events;
    private final Clock clock;

    @Inject
    CaptureEndings(Events events, Clock clock) {
        this.events = events;
        this.clock = clock;
    }

    void end(EpcisCaptureRepository rows, String account) {
        Capture capture = rows.read(1);
        if (rows.isStored()) {
            rows.markEnded(clock.millis());
            events.publish(new CaptureEnded(
                    capture.id(), capture.success(), capture.stored(), capture.moved(), capture.waiting(), account));
        }
    }
}
