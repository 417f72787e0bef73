package com.jitrace.app.channel.alert;

import com.jitrace.app.organisation.event.Events;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Optional;
import org.hibernate.Session;

/** Turns findings into alerts, in the caller's transaction on the brand's database. The same finding twice changes nothing. */
@ApplicationScoped
public class RaisingAlerts {
    private final Events events;
    private final Clock clock;

    @Inject
    RaisingAlerts(Events events, Clock clock) {
        this.events = events;
        this.clock = clock;
    }

    /** Returns the open alert of the subject; empty when a person has decided on it and the finding says too little more. */
    public Optional<Alert> raise(Session session, Finding finding) {
        Alerts alerts = new Alerts(session);
        Optional<Alert> before = alerts.latest(finding.kind(), finding.subject());
        if (before.isPresent() && !isNews(before.get(), finding)) {
            return before.filter(Alert::isOpen);
        }
        alerts.store(finding, clock.millis());
        Alert alert = alerts.latest(finding.kind(), finding.subject()).orElseThrow();
        if (before.filter(Alert::isOpen)
                .map(open -> isStronger(finding, open.finding()))
                .orElse(true)) {
            events.publish(
                    session,
                    new AlertRaised(
                            alert.id(),
                            finding.kind().name(),
                            finding.strength().name(),
                            finding.partner()));
        }
        return Optional.of(alert);
    }

    /** Closes the open alert of a subject, because its cause is gone. */
    public void end(Session session, AlertKind kind, String subject) {
        Alerts alerts = new Alerts(session);
        alerts.latest(kind, subject).ifPresent(alert -> alerts.decide(alert.id(), Alert.ENDED, clock.millis()));
    }

    private static boolean isNews(Alert before, Finding finding) {
        Finding.Extent then = before.finding().extent();
        Finding.Extent now = finding.extent();
        if (before.isOpen()) {
            return !before.finding().equals(finding);
        } else if (before.decision().equals(Alert.ENDED) || isStronger(finding, before.finding())) {
            return true;
        } else if (finding.kind().eachFindingCounts()) {
            return now.items() > then.items() || now.times() > then.times();
        }
        return finding.goods().isOneItem() ? now.times() > 2 * then.times() : now.items() > 2 * then.items();
    }

    private static boolean isStronger(Finding finding, Finding other) {
        return finding.strength().compareTo(other.strength()) > 0;
    }
}
