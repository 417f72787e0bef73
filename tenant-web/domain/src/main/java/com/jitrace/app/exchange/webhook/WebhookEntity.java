package com.jitrace.app.exchange.webhook;

import com.jitrace.app.organisation.background.WorkLease;
import com.jitrace.app.organisation.grantor.AccessGrantor;
import com.jitrace.app.organisation.notification.NotificationTopic;
import com.jitrace.app.organisation.persistence.EmptyAsNullConverter;
import com.jitrace.app.organisation.persistence.EpochMillisConverter;
import com.jitrace.app.organisation.persistence.ZeroAsNullMillisConverter;
import com.jitrace.app.organisation.tenancy.WebNode;
import com.jitrace.app.text.Language;
import jakarta.persistence.AttributeOverride;
import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.hibernate.annotations.DynamicUpdate;
import org.jspecify.annotations.Nullable;

/** A webhook as it is stored and changed. {@link Webhook} is its state at one moment. */
@Entity
@Table(name = "webhook")
@DynamicUpdate
@SuppressWarnings("UnusedVariable") // queries read createdAt
public class WebhookEntity {
    @Id
    private String id;

    @Enumerated(EnumType.STRING)
    private Webhook.Source source;

    private String label;
    private String url;

    /** One in each line; for a chat, its topics. */
    private String types;

    private String accountId;
    private int generation;
    private String keyLine;

    @Enumerated(EnumType.STRING)
    private Webhook.State state = Webhook.State.ON;

    private long eventNumber;
    private int failures;

    @Convert(converter = ZeroAsNullMillisConverter.class)
    private @Nullable Instant failingSince;

    @Convert(converter = ZeroAsNullMillisConverter.class)
    private @Nullable Instant deliveredAt;

    @Convert(converter = ZeroAsNullMillisConverter.class)
    private @Nullable Instant pausedUntil;

    @Embedded
    @AttributeOverride(name = "holder", column = @Column(name = "lease_holder"))
    @AttributeOverride(name = "until", column = @Column(name = "lease_until"))
    private WorkLease lease = new WorkLease();

    @Convert(converter = EpochMillisConverter.class)
    private Instant createdAt;

    @Convert(converter = EmptyAsNullConverter.class)
    private @Nullable String chatFormat;

    @Convert(converter = EmptyAsNullConverter.class)
    private @Nullable String chatLanguage;

    private byte @Nullable [] chatWrappedAccess;

    @SuppressWarnings("NullAway.Init")
    protected WebhookEntity() {}

    WebhookEntity(
            String id,
            Webhook.Source source,
            WebhookForm form,
            AccessGrantor grantor,
            long afterEvent,
            Instant createdAt) {
        this.id = id;
        this.source = source;
        this.eventNumber = afterEvent;
        this.createdAt = createdAt;
        change(form);
        restart(grantor);
    }

    final void change(WebhookForm form) {
        label = form.name();
        url = form.url();
        types = String.join("\n", form.types());
    }

    /** Hands it to this grantor, and forgets its failures. */
    final void restart(AccessGrantor grantor) {
        accountId = grantor.accountId();
        generation = grantor.generation();
        keyLine = grantor.keyLine();
        failures = 0;
        failingSince = null;
        pausedUntil = null;
    }

    void connectChat(ChatSettings settings, byte[] wrappedAccess) {
        chatFormat = settings.format().name();
        chatLanguage = settings.language().tag();
        chatWrappedAccess = wrappedAccess;
    }

    void switchOn() {
        state = Webhook.State.ON;
    }

    void switchOff(Webhook.State why) {
        state = why;
    }

    /** The events up to this one have been looked at. */
    void advanceTo(long event) {
        eventNumber = event;
    }

    boolean isOn() {
        return state == Webhook.State.ON;
    }

    boolean isReady(Instant now, Set<String> silentNodes) {
        return isOn()
                && (pausedUntil == null || !pausedUntil.isAfter(now))
                && lease.isOver(now.toEpochMilli(), silentNodes);
    }

    void lease(WebNode node, Instant until) {
        lease.take(node, until.toEpochMilli());
    }

    boolean isLeasedUntil(Instant until) {
        return lease.until() == until.toEpochMilli();
    }

    /** Also ends the lease. */
    void noteDelivery(Instant now) {
        lease.giveBack();
        failures = 0;
        failingSince = null;
        deliveredAt = now;
    }

    /** Also ends the lease. Returns for how long no attempt has succeeded. */
    Duration noteFailure(Instant now, Duration pause) {
        lease.giveBack();
        failures++;
        pausedUntil = now.plus(pause);
        if (failingSince == null) {
            failingSince = now;
        }
        return Duration.between(failingSince, now);
    }

    void pauseAtLeastUntil(Instant until) {
        if (pausedUntil == null || pausedUntil.isBefore(until)) {
            pausedUntil = until;
        }
    }

    void endPause() {
        pausedUntil = null;
    }

    String getId() {
        return id;
    }

    String getLabel() {
        return label;
    }

    int getFailures() {
        return failures;
    }

    Optional<byte[]> getChatWrappedAccess() {
        return Optional.ofNullable(chatWrappedAccess);
    }

    Optional<ChatSettings> getChat() {
        return chatFormat == null || chatLanguage == null
                ? Optional.empty()
                : Optional.of(new ChatSettings(
                        ChatServiceKind.valueOf(chatFormat),
                        new Language(chatLanguage),
                        types.lines().map(NotificationTopic::valueOf).toList()));
    }

    Webhook snapshot() {
        Optional<ChatSettings> chat = getChat();
        return new Webhook(
                id,
                source,
                label,
                url,
                chat.isPresent() ? List.of() : types.lines().toList(),
                new AccessGrantor(accountId, generation, keyLine),
                state,
                eventNumber,
                failures,
                ZeroAsNullMillisConverter.millis(failingSince),
                ZeroAsNullMillisConverter.millis(deliveredAt),
                ZeroAsNullMillisConverter.millis(pausedUntil),
                lease.until(),
                chat);
    }
}
