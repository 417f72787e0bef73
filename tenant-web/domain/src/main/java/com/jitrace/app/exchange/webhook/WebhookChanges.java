package com.jitrace.app.exchange.webhook;

import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.account.Team;
import com.jitrace.app.organisation.grantor.Grantor;
import com.jitrace.app.organisation.grantor.GrantorQueries;
import com.jitrace.app.organisation.session.Caller;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.net.URI;
import java.util.Optional;
import java.util.function.BiFunction;
import org.hibernate.Session;

/** Changes a webhook for an administrator, together with its entry in the security log. */
@ApplicationScoped
class WebhookChanges {
    private final Databases databases;
    private final Team team;
    private final SecurityLog log;
    private final MessageQueue queue;
    private final GrantorQueries grantorQueries;

    @Inject
    WebhookChanges(Databases databases, Team team, SecurityLog log, MessageQueue queue, GrantorQueries grantorQueries) {
        this.databases = databases;
        this.team = team;
        this.log = log;
        this.queue = queue;
        this.grantorQueries = grantorQueries;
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
    <T> Optional<T> add(SignedIn admin, WebhookForm form, BiFunction<Session, Grantor, T> insert) {
        Grantor grantor = grantor(admin);
        return databases.of(admin.organisation(), session -> {
            if (Sql.of("SELECT COUNT(*) FROM webhook WHERE source = 'EVENTS' OR chat_format <> '' FOR UPDATE")
                            .number(session)
                    >= ManagingWebhooks.WEBHOOKS_MAX) {
                return Optional.empty();
            }
            log.record(
                    session,
                    admin,
                    SecurityEvent.Kind.WEBHOOK_ADDED,
                    URI.create(form.url()).getHost());
            return Optional.of(insert.apply(session, grantor));
        });
    }

    Optional<Webhook> find(SignedIn admin, String id) {
        return databases.of(admin.organisation(), session -> queue.find(session, id));
    }

    /** Empty when there is no such webhook. The log names the host that it has afterwards. */
    <T> Optional<T> apply(SignedIn admin, String id, SecurityEvent.Kind kind, BiFunction<Session, Webhook, T> change) {
        return databases.of(
                admin.organisation(),
                session -> new WebhookRepository(session).lock(id).map(webhook -> {
                    T result = change.apply(session, webhook);
                    log.record(
                            session,
                            admin,
                            kind,
                            queue.find(session, id).orElse(webhook).host());
                    queue.wakeAfterCommit();
                    return result;
                }));
    }
}
