package com.jitrace.app.organisation.signon;

import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.notification.AccessStoppedWorkingEvent;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.LocalDate;

/** Records sign-ins, and tells an organisation's administrators once a day of a fault that only they can mend. */
@ApplicationScoped
class SingleSignOnLog {
    private final SecurityLog log;
    private final Databases databases;
    private final EventPublisher eventPublisher;
    private final Clock clock;

    @Inject
    SingleSignOnLog(SecurityLog log, Databases databases, EventPublisher eventPublisher, Clock clock) {
        this.log = log;
        this.databases = databases;
        this.eventPublisher = eventPublisher;
        this.clock = clock;
    }

    void signedIn(SignedInUser who, IdentityProvider provider) {
        log.record(who, SecurityEvent.Kind.SIGN_IN, provider.issuer());
    }

    void failed(OrganisationId organisation, IdentityProviderException fault) {
        if (fault.reason() == IdentityProviderException.Reason.CLIENT) {
            AccessStoppedWorkingEvent warning = new AccessStoppedWorkingEvent(
                    "security.provider-client",
                    fault.detail(),
                    "/console/team.xhtml",
                    LocalDate.now(clock).toString());
            databases.inTransaction(organisation, () -> {
                eventPublisher.publish(warning);
                return true;
            });
        }
    }
}
