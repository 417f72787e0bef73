package com.jitrace.app.goods.catalogue;

import com.jitrace.app.extension.ruleset.RuleSetAppliedEvent;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.notification.NotificationCreator;
import com.jitrace.app.organisation.notification.NotificationRecipients;
import com.jitrace.app.organisation.notification.Notifier;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Gives products a new version when the brand shows or hides one of its own fields, so that their public sheets have only the shown values. */
@ApplicationScoped
class PrivateProductValuesListener implements DomainEventListener {
    private static final int PRODUCTS_AT_ONCE_MAX = 200;

    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final ProductRepository productRepository;
    private final ProductVersionWriter productVersionWriter;
    private final EventPublisher eventPublisher;

    @Inject
    PrivateProductValuesListener(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            ProductRepository productRepository,
            ProductVersionWriter productVersionWriter,
            EventPublisher eventPublisher) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.productRepository = productRepository;
        this.productVersionWriter = productVersionWriter;
        this.eventPublisher = eventPublisher;
    }

    @Produces
    static DomainEventListener notifier(NotificationCreator notificationCreator) {
        return new Notifier("private-value-notifications", notificationCreator)
                .on(
                        ProductValuesWithdrawnEvent.TYPE,
                        ProductValuesWithdrawnEvent.class,
                        withdrawn -> NotificationRecipients.roles(Role.BRAND_ADMIN)
                                .get("security.values-withdrawn", withdrawn.product(), "/console/rules.xhtml"));
    }

    @Override
    public String name() {
        return "private-product-values";
    }

    @Override
    public Set<String> types() {
        return Set.of(RuleSetAppliedEvent.TYPE);
    }

    @Override
    public Result handle(OrganisationId brand, StoredEvent event) {
        List<ProductId> ids = databases.readOnly(brand, productRepository::idsWithOwnValues);
        for (int from = 0; from < ids.size(); from += PRODUCTS_AT_ONCE_MAX) {
            List<ProductId> some = ids.subList(from, Math.min(ids.size(), from + PRODUCTS_AT_ONCE_MAX));
            PartyId party = organisationDirectory.brandParty(brand);
            databases.inTransaction(brand, () -> {
                productVersionWriter.sendWithoutAuthor(brand, party, changes(some, event));
                return true;
            });
        }
        return Result.DONE;
    }

    private List<ProductVersionWriter.Change> changes(List<ProductId> ids, StoredEvent event) {
        List<ProductVersionWriter.Change> changes = new ArrayList<>();
        for (ProductId id : ids) {
            Product product = productRepository.lock(id).orElseThrow();
            Set<String> privateBefore = product.sheet().privateValues();
            productVersionWriter.withShownValues(product).ifPresent(changes::add);
            if (!privateBefore.containsAll(product.sheet().privateValues())) {
                eventPublisher.publish(new ProductValuesWithdrawnEvent(event.key(), product.name()));
            }
        }
        return changes;
    }
}
