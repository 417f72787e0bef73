package com.jitrace.app.sync.chainstatus;

import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Publishes an alert in the database of each organisation of operators. An event with the same key is published only once. */
@ApplicationScoped
class OperatorAlertPublisher {
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final EventPublisher eventPublisher;

    @Inject
    OperatorAlertPublisher(
            Databases databases, OrganisationDirectory organisationDirectory, EventPublisher eventPublisher) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.eventPublisher = eventPublisher;
    }

    void publish(OperatorAlertEvent event) {
        for (Organisation organisation : organisationDirectory.all()) {
            if (organisation.kind() == Organisation.Kind.OPERATOR) {
                databases.inTransaction(organisation.id(), () -> {
                    eventPublisher.publish(event);
                    return true;
                });
            }
        }
    }
}
