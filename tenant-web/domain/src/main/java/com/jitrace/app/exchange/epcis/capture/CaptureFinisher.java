package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.organisation.event.EventPublisher;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;

/** Ends a capture and publishes that, in the caller's transaction. */
@ApplicationScoped
class CaptureFinisher {
    private final EventPublisher eventPublisher;
    private final Clock clock;

    @Inject
    CaptureFinisher(EventPublisher eventPublisher, Clock clock) {
        this.eventPublisher = eventPublisher;
        this.clock = clock;
    }

    void end(EpcisCaptureRepository rows, String account) {
        EpcisCapture capture = rows.read(1);
        if (rows.isStored()) {
            rows.markEnded(clock.millis());
            eventPublisher.publish(new CaptureEndedEvent(
                    capture.id(), capture.success(), capture.stored(), capture.moved(), capture.waiting(), account));
        }
    }
}
