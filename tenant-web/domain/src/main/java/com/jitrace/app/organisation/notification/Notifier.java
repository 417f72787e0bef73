package com.jitrace.app.organisation.notification;

import com.jitrace.app.organisation.event.DomainEvent;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The subscriber that turns events into notifications. A package says who gets which text for its events, and produces the result as a bean. Each has a
 * cursor of its own, so that one that waits for a partner's database holds up no other.
 */
public final class Notifier implements DomainEventListener {
    /** @param hourlyTopic events with the same topic share one notification in each hour */
    public record Message(NotificationRecipients to, NewNotification content, Optional<String> hourlyTopic) {
        public Message onceAnHour(String topic) {
            return new Message(to, content, Optional.of(topic));
        }

        public Message criticalIf(boolean critical) {
            return new Message(
                    to,
                    new NewNotification(content.kind(), content.argument(), content.link(), critical, content.goods()),
                    hourlyTopic);
        }

        public Optional<Message> onlyIf(boolean wanted) {
            return wanted ? Optional.of(this) : Optional.empty();
        }
    }

    /** The message for an event of an organisation, if it deserves one; called outside transactions. */
    @FunctionalInterface
    public interface Rule<E> {
        Optional<Message> apply(OrganisationId organisation, E event);
    }

    private final String name;
    private final NotificationCreator notificationCreator;
    private final Map<String, Rule<StoredEvent>> rules = new HashMap<>();

    /** Its name is that of its stored cursor, so it never changes. */
    public Notifier(String name, NotificationCreator notificationCreator) {
        this.name = name;
        this.notificationCreator = notificationCreator;
    }

    public <E extends DomainEvent> Notifier on(String type, Class<E> record, Function<E, Message> message) {
        return on(type, record, (organisation, event) -> Optional.of(message.apply(event)));
    }

    public <E extends DomainEvent> Notifier on(String type, Class<E> record, Rule<E> rule) {
        rules.put(type, (organisation, event) -> rule.apply(organisation, event.as(record)));
        return this;
    }

    /** For events whose content does not matter. */
    public Notifier on(String type, Message message) {
        rules.put(type, (organisation, event) -> Optional.of(message));
        return this;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Set<String> types() {
        return Collections.unmodifiableSet(rules.keySet());
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        Optional.ofNullable(rules.get(event.type()))
                .flatMap(rule -> rule.apply(organisation, event))
                .ifPresent(message -> notificationCreator.send(organisation, event, message));
        return Result.DONE;
    }
}
