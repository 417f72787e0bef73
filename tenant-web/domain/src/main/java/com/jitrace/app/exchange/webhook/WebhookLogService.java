package com.jitrace.app.exchange.webhook;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.TeamService;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Shows administrators their organisation's webhooks and the log of each. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER})
public class WebhookLogService {

    /** @param failed the number of messages that were given up */
    public record Listed(Webhook webhook, long pending, long failed) {}

    private final Databases databases;
    private final TeamService teamService;
    private final WebhookMessageRepository webhookMessageRepository;
    private final WebhookRepository webhookRepository;

    @Inject
    WebhookLogService(
            Databases databases,
            TeamService teamService,
            WebhookMessageRepository webhookMessageRepository,
            WebhookRepository webhookRepository) {
        this.databases = databases;
        this.teamService = teamService;
        this.webhookMessageRepository = webhookMessageRepository;
        this.webhookRepository = webhookRepository;
    }

    public boolean isOffered() {
        return teamService.mayLead();
    }

    public List<Listed> all() {
        return databases.inTransaction(
                teamService.leader().organisation(),
                () -> webhookRepository.all().stream().map(this::listed).toList());
    }

    public Optional<Listed> find(String id) {
        return databases.inTransaction(
                teamService.leader().organisation(),
                () -> webhookRepository.find(id).map(this::listed));
    }

    private Listed listed(WebhookEntity stored) {
        Webhook webhook = stored.snapshot();

        return new Listed(
                webhook,
                webhookMessageRepository.count(webhook.id(), WebhookLogEntry.State.PENDING),
                webhookMessageRepository.count(webhook.id(), WebhookLogEntry.State.FAILED));
    }

    /** Newest first. */
    public ListRows<WebhookLogEntry> log(String id, Optional<WebhookLogEntry.State> state, ListQuery query) {
        OrganisationId own = teamService.leader().organisation();
        return databases
                .inTransaction(own, () -> webhookMessageRepository.numbers(id, states(state), query))
                .load(numbers -> databases.inTransaction(own, () -> webhookMessageRepository.findInOrder(numbers)));
    }

    private static List<WebhookLogEntry.State> states(Optional<WebhookLogEntry.State> only) {
        return only.map(one -> List.of(one)).orElseGet(() -> List.of(WebhookLogEntry.State.values()));
    }
}
