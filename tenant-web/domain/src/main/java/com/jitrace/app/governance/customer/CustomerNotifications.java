package com.jitrace.app.governance.customer;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.notification.Addressees;
import com.jitrace.app.organisation.notification.Notifier;
import com.jitrace.app.organisation.notification.Notifying;
import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.util.Set;

/** Makes notifications of {@link CustomerNews}. */
@ApplicationScoped
class CustomerNotifications {

    private final CustomerDirectoryQueries customerDirectoryQueries;

    @Inject
    CustomerNotifications(CustomerDirectoryQueries customerDirectoryQueries) {
        this.customerDirectoryQueries = customerDirectoryQueries;
    }

    @Produces
    Subscriber notifier(Notifying notifying, Databases databases) {
        return new Notifier("customer-notifications", notifying).on(CustomerNews.TYPE, CustomerNews.class, news -> {
            Addressees to = news.forOperators()
                    ? new Addressees.InOrganisations(
                            databases.readOnlyControl(customerDirectoryQueries::operators), Set.of(Role.OPERATOR))
                    : Addressees.roles(Role.BRAND_ADMIN);
            return to.get(news.kind(), news.argument(), "/console/" + news.page() + ".xhtml");
        });
    }
}
