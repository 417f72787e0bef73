package com.jitrace.app.passport.grant;

import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.grantor.AccessGrantor;
import com.jitrace.app.organisation.grantor.AccessGrantorValidityQueries;
import com.jitrace.app.organisation.grantor.LongLivedAccessKind;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.passport.subject.PassportSubject;
import com.jitrace.app.passport.version.PassportAudience;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/** Finds what an access key opens. Call it outside transactions. */
@ApplicationScoped
public class PassportKeyLookup implements LongLivedAccessKind {
    private final Databases databases;
    private final AccessGrantorValidityQueries accessGrantorValidityQueries;
    private final Clock clock;
    private final PassportAccessKeyRepository passportGrantRepository;

    @Inject
    PassportKeyLookup(
            Databases databases,
            AccessGrantorValidityQueries accessGrantorValidityQueries,
            Clock clock,
            PassportAccessKeyRepository passportGrantRepository) {
        this.databases = databases;
        this.accessGrantorValidityQueries = accessGrantorValidityQueries;
        this.clock = clock;
        this.passportGrantRepository = passportGrantRepository;
    }

    /** Empty unless the key's grant is in force, covers the subject, and its grantor holds. */
    public Optional<PassportAudience> audience(String key, PassportSubject subject) {

        return databases
                .readOnly(
                        subject.brand(),
                        () -> passportGrantRepository.findByToken(
                                SecretTokens.sha256(key.strip()), subject.keys(), clock.instant()))
                .filter(grant -> accessGrantorValidityQueries.holds(grant.getGrantor()))
                .map(PassportAccessKey::getAudience);
    }

    @Override
    public String notification() {
        return "security.grants-unconfirmed";
    }

    @Override
    public String page() {
        return "/console/passportkeys.xhtml";
    }

    @Override
    public List<AccessGrantor> grantors(OrganisationId organisation) {
        return databases.readOnly(organisation, () -> passportGrantRepository.grantors(clock.instant()));
    }
}
