package com.jitrace.app.governance.customer;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.notification.NotificationCreator;
import com.jitrace.app.organisation.notification.NotificationRecipients;
import com.jitrace.app.organisation.notification.Notifier;
import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.util.Set;

/** Makes notifications of {@link BrandContractNewsEvent}. */
@ApplicationScoped
class CustomerNotifications {

    private final CustomerListQueries customerListQueries;

    @Inject
    CustomerNotifications(CustomerListQueries customerListQueries) {
        this.customerListQueries = customerListQueries;
    }

    @Produces
    DomainEventListener notifier(NotificationCreator notificationCreator, Databases databases) {
        return new Notifier("customer-notifications", notificationCreator)
                .on(BrandContractNewsEvent.TYPE, BrandContractNewsEvent.class, news -> {
                    NotificationRecipients to = news.forOperators()
                            ? new NotificationRecipients.InOrganisations(
                                    databases.readOnlyControl(customerListQueries::operators), Set.of(Role.OPERATOR))
                            : NotificationRecipients.roles(Role.BRAND_ADMIN);
                    return to.get(news.kind(), news.argument(), "/console/" + news.page() + ".xhtml");
                });
    }
}
