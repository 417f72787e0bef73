package com.jitrace.app.channel.alert;

import com.jitrace.app.organisation.event.EventPublisher;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Turns findings into alerts, in the caller's transaction on the brand's database. The same finding twice changes nothing. */
@ApplicationScoped
public class AlertRecorder {
    private static final Duration FADED_AFTER = Duration.ofDays(60);
    private static final int ENDED_AT_ONCE_MAX = 500;

    private final EventPublisher eventPublisher;
    private final Clock clock;
    private final AlertRepository alertRepository;

    @Inject
    AlertRecorder(EventPublisher eventPublisher, Clock clock, AlertRepository alertRepository) {
        this.eventPublisher = eventPublisher;
        this.clock = clock;
        this.alertRepository = alertRepository;
    }

    /** Returns the open alert of the subject; empty when a person has decided on it and the finding says too little more. */
    public Optional<Alert> raise(AlertFinding finding) {

        Optional<Alert> before = alertRepository.latest(finding.kind(), finding.subject());
        if (before.isPresent() && !isNews(before.get(), finding)) {
            return before.filter(Alert::isOpen);
        }
        alertRepository.store(finding, clock.millis());
        Alert alert = alertRepository.latest(finding.kind(), finding.subject()).orElseThrow();
        if (before.filter(Alert::isOpen)
                .map(open -> isStronger(finding, open.finding()))
                .orElse(true)) {
            eventPublisher.publish(new AlertRaisedEvent(
                    alert.id(),
                    finding.kind().name(),
                    finding.strength().name(),
                    alert.partner().value()));
        }
        return Optional.of(alert);
    }

    /** Closes the open alert of a subject, because its cause is gone. */
    public void end(AlertKind kind, String subject) {

        alertRepository
                .latest(kind, subject)
                .ifPresent(alert -> alertRepository.decide(alert.id(), Alert.ENDED, clock.millis()));
    }

    /** Raises these findings, which are all of their kind that hold now, and ends the other open alerts of the kind. */
    public void replace(AlertKind kind, List<AlertFinding> findings) {
        Set<String> subjects = findings.stream().map(AlertFinding::subject).collect(Collectors.toSet());
        findings.forEach(finding -> raise(finding));
        alertRepository.openSubjects(kind).stream()
                .filter(subject -> !subjects.contains(subject))
                .forEach(subject -> end(kind, subject));
    }

    /** Ends the weak alerts about single codes that nobody works on and that have had no check for two months. */
    public void endFaded() {
        long now = clock.millis();
        alertRepository
                .fadedIds(now, FADED_AFTER, ENDED_AT_ONCE_MAX)
                .forEach(id -> alertRepository.decide(id, Alert.ENDED, now));
    }

    private boolean isNews(Alert before, AlertFinding finding) {
        AlertFinding.Extent then = before.finding().extent();
        AlertFinding.Extent now = finding.extent();
        if (before.isOpen()) {
            return !before.finding().equals(finding);
        } else if (before.decision().equals(Alert.ENDED) || isStronger(finding, before.finding())) {
            return true;
        } else if ((finding.isOfPartner() || finding.destination().isPresent())
                && clock.millis() - before.changedAt() > AlertFinding.PARTNER_PERIOD.toMillis()) {
            return true;
        } else if (finding.kind().eachFindingCounts()) {
            return now.items() > then.items() || now.times() > then.times();
        }
        return finding.goods().isOneItem() ? now.times() > 2 * then.times() : now.items() > 2 * then.items();
    }

    private static boolean isStronger(AlertFinding finding, AlertFinding other) {
        return finding.strength().compareTo(other.strength()) > 0;
    }
}
