package com.jitrace.app.exchange.webhook;

import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.account.Team;
import com.jitrace.app.organisation.grantor.Grantor;
import com.jitrace.app.organisation.grantor.GrantorQueries;
import com.jitrace.app.organisation.session.Caller;
import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.net.URI;
import java.util.Optional;
import java.util.function.Function;

/** Changes a webhook for an administrator, together with its entry in the security log. */
@ApplicationScoped
class WebhookChanges {
    private final Databases databases;
    private final Team team;
    private final SecurityLog log;
    private final MessageQueue queue;
    private final GrantorQueries grantorQueries;
    private final WebhookRepository webhookRepository;

    @Inject
    WebhookChanges(
            Databases databases,
            Team team,
            SecurityLog log,
            MessageQueue queue,
            GrantorQueries grantorQueries,
            WebhookRepository webhookRepository) {
        this.databases = databases;
        this.team = team;
        this.log = log;
        this.queue = queue;
        this.grantorQueries = grantorQueries;
        this.webhookRepository = webhookRepository;
    }

    /** A webhook gives the organisation's data away, so an open browser alone is not enough. */
    SignedIn administrator() {
        SignedIn admin = team.leader();
        Caller.requireRecentFactor();
        return admin;
    }

    Grantor grantor(SignedIn admin) {
        return grantorQueries.required(admin);
    }

    /** Empty when the organisation has the most webhooks already. */
    <T> Optional<T> add(SignedIn admin, WebhookForm form, Function<Grantor, T> insert) {
        Grantor grantor = grantor(admin);
        return databases.inTransaction(admin.organisation(), () -> {
            if (webhookRepository.lockAndCount() >= ManagingWebhooks.WEBHOOKS_MAX) {
                return Optional.empty();
            }
            log.recordInTransaction(
                    admin,
                    SecurityEvent.Kind.WEBHOOK_ADDED,
                    URI.create(form.url()).getHost());
            return Optional.of(insert.apply(grantor));
        });
    }

    Optional<Webhook> find(SignedIn admin, String id) {
        return databases.inTransaction(admin.organisation(), () -> queue.find(id));
    }

    /** Empty when there is no such webhook. The log names the host that it has afterwards. */
    <T> Optional<T> apply(SignedIn admin, String id, SecurityEvent.Kind kind, Function<Webhook, T> change) {
        return databases.inTransaction(
                admin.organisation(),
                () -> webhookRepository.lock(id).map(webhook -> {
                    T result = change.apply(webhook);
                    log.recordInTransaction(
                            admin, kind, queue.find(id).orElse(webhook).host());
                    queue.wakeAfterCommit();
                    return result;
                }));
    }
}
