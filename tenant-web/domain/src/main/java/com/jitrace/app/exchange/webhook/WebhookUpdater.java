package com.jitrace.app.exchange.webhook;

import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.account.TeamService;
import com.jitrace.app.organisation.grantor.AccessGrantor;
import com.jitrace.app.organisation.grantor.AccessGrantorValidityQueries;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.net.URI;
import java.util.Optional;
import java.util.function.Function;

/** Changes a webhook for an administrator, together with its entry in the security log. */
@ApplicationScoped
class WebhookUpdater {
    private final Databases databases;
    private final TeamService teamService;
    private final SecurityLog log;
    private final WebhookMessageQueue webhookMessageQueue;
    private final AccessGrantorValidityQueries accessGrantorValidityQueries;
    private final WebhookRepository webhookRepository;

    @Inject
    WebhookUpdater(
            Databases databases,
            TeamService teamService,
            SecurityLog log,
            WebhookMessageQueue webhookMessageQueue,
            AccessGrantorValidityQueries accessGrantorValidityQueries,
            WebhookRepository webhookRepository) {
        this.databases = databases;
        this.teamService = teamService;
        this.log = log;
        this.webhookMessageQueue = webhookMessageQueue;
        this.accessGrantorValidityQueries = accessGrantorValidityQueries;
        this.webhookRepository = webhookRepository;
    }

    /** A webhook gives the organisation's data away, so an open browser alone is not enough. */
    SignedInUser administrator() {
        SignedInUser admin = teamService.leader();
        RequestOrigin.requireRecentFactor();
        return admin;
    }

    AccessGrantor grantor(SignedInUser admin) {
        return accessGrantorValidityQueries.required(admin);
    }

    /** Empty when the organisation has the most webhooks already. */
    <T> Optional<T> add(SignedInUser admin, WebhookForm form, Function<AccessGrantor, T> insert) {
        AccessGrantor grantor = grantor(admin);
        return databases.inTransaction(admin.organisation(), () -> {
            if (webhookRepository.lockAndCount() >= WebhookService.WEBHOOKS_MAX) {
                return Optional.empty();
            }
            log.recordInTransaction(
                    admin,
                    SecurityEvent.Kind.WEBHOOK_ADDED,
                    URI.create(form.url()).getHost());
            return Optional.of(insert.apply(grantor));
        });
    }

    Optional<Webhook> find(SignedInUser admin, String id) {
        return databases.inTransaction(admin.organisation(), () -> webhookMessageQueue.find(id));
    }

    /** Empty when there is no such webhook. The log names the host that it has afterwards. */
    <T> Optional<T> apply(SignedInUser admin, String id, SecurityEvent.Kind kind, Function<WebhookEntity, T> change) {
        return databases.inTransaction(
                admin.organisation(),
                () -> webhookRepository.lock(id).map(webhook -> {
                    T result = change.apply(webhook);
                    log.recordInTransaction(admin, kind, webhook.snapshot().host());
                    webhookMessageQueue.wakeAfterCommit();
                    return result;
                }));
    }
}
