package com.jitrace.app.exchange.webhook;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.Team;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Shows administrators their organisation's webhooks and the log of each. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER})
public class ListingWebhooks {
    public static final int MESSAGES_MAX = 50;

    /** @param failed the number of messages that were given up */
    public record Listed(Webhook webhook, long pending, long failed) {}

    private final Databases databases;
    private final Team team;

    @Inject
    ListingWebhooks(Databases databases, Team team) {
        this.databases = databases;
        this.team = team;
    }

    public boolean isOffered() {
        return team.mayLead();
    }

    public List<Listed> all() {
        return databases.of(
                team.leader().organisation(),
                session -> new WebhookRepository(session)
                        .all().stream().map(webhook -> listed(session, webhook)).toList());
    }

    public Optional<Listed> find(String id) {
        return databases.of(
                team.leader().organisation(),
                session -> new WebhookRepository(session).find(id).map(webhook -> listed(session, webhook)));
    }

    private static Listed listed(Session session, Webhook webhook) {
        WebhookMessageRepository messages = new WebhookMessageRepository(session, webhook.id());
        return new Listed(
                webhook, messages.count(LoggedMessage.State.PENDING), messages.count(LoggedMessage.State.FAILED));
    }

    /** Newest first. */
    public List<LoggedMessage> log(String id, Optional<LoggedMessage.State> state, int offset) {

        return databases.of(
                team.leader().organisation(),
                session -> new WebhookMessageRepository(session, Sql.ascii(id)).log(states(state), offset, MESSAGES_MAX));
    }

    public ListRows<LoggedMessage> log(String id, Optional<LoggedMessage.State> state, ListQuery query) {
        OrganisationId own = team.leader().organisation();
        return databases
                .of(own, session -> new WebhookMessageRepository(session, Sql.ascii(id)).numbers(states(state), query))
                .load(numbers -> databases.of(
                        own,
                        session -> new WebhookMessageRepository(session, Sql.ascii(id)).logged(SqlList.inOrder("number", numbers))));
    }

    private static List<LoggedMessage.State> states(Optional<LoggedMessage.State> only) {
        return only.map(one -> List.of(one)).orElseGet(() -> List.of(LoggedMessage.State.values()));
    }
}
