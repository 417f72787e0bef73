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
    private final EpcisCaptureRepository epcisCaptureRepository;

    @Inject
    CaptureFinisher(EventPublisher eventPublisher, Clock clock, EpcisCaptureRepository epcisCaptureRepository) {
        this.eventPublisher = eventPublisher;
        this.clock = clock;
        this.epcisCaptureRepository = epcisCaptureRepository;
    }

    void end(long number, String account) {
        EpcisCapture capture = epcisCaptureRepository.read(number, 1);
        if (epcisCaptureRepository.isStored(number)) {
            epcisCaptureRepository.markEnded(number, clock.millis());
            eventPublisher.publish(new CaptureEndedEvent(
                    capture.id(), capture.success(), capture.stored(), capture.moved(), capture.waiting(), account));
        }
    }
}
