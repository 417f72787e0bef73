package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.insight.numbers.FollowedTable;
import com.jitrace.app.organisation.event.Events;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;

/** Ends a capture and publishes that, in the caller's transaction. */
@ApplicationScoped
class CaptureEndings implements FollowedTable {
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
            rows.set("state = 'ENDED', finished_at = ?", clock.millis());
            events.publish(new CaptureEnded(
                    capture.id(), capture.success(), capture.stored(), capture.moved(), capture.waiting(), account));
        }
    }

    @Override
    public Sql stamp() {
        return Sql.of(
                "CONCAT_WS('.', (SELECT MAX(finished_at) FROM epcis_capture WHERE state = 'ENDED'), (SELECT COUNT(*) FROM epcis_capture WHERE state IN ('NEW', 'PLANNED', 'STORED')))");
    }
}
