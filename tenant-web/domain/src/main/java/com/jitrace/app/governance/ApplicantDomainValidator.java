package com.jitrace.app.governance;

import com.jitrace.app.organisation.domainvalidation.DomainTokenLookup;
import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Optional;

/** Validates the domains of applications and stores the result; the calling use case has checked the permission. */
@ApplicationScoped
class ApplicantDomainValidator {
    private final Databases databases;
    private final DomainTokenLookup proofs;
    private final Clock clock;
    private final BrandApplicationRepository brandApplicationRepository;

    @Inject
    ApplicantDomainValidator(
            Databases databases,
            DomainTokenLookup proofs,
            Clock clock,
            BrandApplicationRepository brandApplicationRepository) {
        this.databases = databases;
        this.proofs = proofs;
        this.clock = clock;
        this.brandApplicationRepository = brandApplicationRepository;
    }

    /** The application afterwards, or empty when there is none. A validated domain stays validated. */
    Optional<BrandApplication> prove(String id) {
        Optional<BrandApplication> known = databases.inControlTransaction(() -> brandApplicationRepository.find(id));
        if (known.isEmpty()) {
            return known;
        }
        Optional<DomainTokenLookup.Found> found =
                proofs.look(known.get().domain(), known.get().token());
        return databases.inControlTransaction(() -> {
            Optional<BrandApplication> application = brandApplicationRepository.lock(id);
            application.ifPresent(one -> one.checked(found.map(Enum::name).orElse(""), clock.millis()));
            return application;
        });
    }
}
