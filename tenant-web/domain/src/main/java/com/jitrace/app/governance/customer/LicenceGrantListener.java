package com.jitrace.app.governance.customer;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.notification.NewNotification;
import com.jitrace.app.organisation.notification.NotificationCreator;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.projection.EntryCertifiedEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** When a further licence is final, closes the brand's request and tells its people. */
@ApplicationScoped
class LicenceGrantListener implements DomainEventListener {
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final NotificationCreator notificationCreator;
    private final LicenceUsageQueries licenceUsageQueries;
    private final LicencePlanRepository licencePlanRepository;
    private final LicenceRequestRepository licenceRequestRepository;

    @Inject
    LicenceGrantListener(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            NotificationCreator notificationCreator,
            LicenceUsageQueries licenceUsageQueries,
            LicencePlanRepository licencePlanRepository,
            LicenceRequestRepository licenceRequestRepository) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.notificationCreator = notificationCreator;
        this.licenceUsageQueries = licenceUsageQueries;
        this.licencePlanRepository = licencePlanRepository;
        this.licenceRequestRepository = licenceRequestRepository;
    }

    @Override
    public String name() {
        return "granted-licences";
    }

    @Override
    public Set<String> types() {
        return Set.of("entry.licence");
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        if (organisationDirectory
                .find(organisation)
                .filter(one -> one.kind() == Organisation.Kind.BRAND)
                .isEmpty()) {
            return Result.DONE;
        }
        String id = event.as(EntryCertifiedEvent.class).subject();
        List<LicenceBalance.HeldLicence> all = databases
                .readOnly(organisation, () -> licenceUsageQueries.licenceBalance(event.happenedAt()))
                .licences();
        Optional<Long> codes = all.stream()
                .filter(one -> one.id().equals(id))
                .map(LicenceBalance.HeldLicence::granted)
                .findFirst();
        if (codes.isEmpty()) {
            // the read model is being rebuilt
            return Result.TRY_LATER;
        }
        if (all.size() > 1) {
            closeRequest(organisation, codes.get(), event.happenedAt());
            notificationCreator.roles(
                    organisation,
                    Set.of(Role.BRAND_ADMIN, Role.BRAND_USER),
                    event,
                    new NewNotification(
                            "licence.granted",
                            String.format(Locale.ROOT, "%,d", codes.get()),
                            "/console/licence.xhtml"));
        }
        return Result.DONE;
    }

    private void closeRequest(OrganisationId brand, long codes, long grantedAt) {
        databases.inControlTransaction(() -> {
            licenceRequestRepository
                    .ofBrand(brand, grantedAt)
                    .filter(request -> request.askedAt() <= grantedAt)
                    .ifPresent(request -> {
                        licenceRequestRepository.close(request);
                        if (request.codes() == codes) {
                            licencePlanRepository
                                    .find(request.plan())
                                    .ifPresent(plan -> licencePlanRepository.assignTo(plan, brand));
                        }
                    });
            return true;
        });
    }
}
