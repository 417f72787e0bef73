package com.jitrace.app.passport.grant;

import com.jitrace.app.organisation.grantor.AccessGrantor;
import com.jitrace.app.organisation.grantor.LongLivedAccessKind;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import com.jitrace.app.organisation.link.SecretLinkService;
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

    private final Clock clock;
    private final PassportAccessKeyRepository passportGrantRepository;
    private final SecretLinkService secretLinkService;
    private final PassportKeyHandler passportKeyHandler;

    @Inject
    PassportKeyLookup(
            Databases databases,
            Clock clock,
            PassportAccessKeyRepository passportGrantRepository,
            SecretLinkService secretLinkService,
            PassportKeyHandler passportKeyHandler) {
        this.databases = databases;

        this.clock = clock;
        this.passportGrantRepository = passportGrantRepository;
        this.secretLinkService = secretLinkService;
        this.passportKeyHandler = passportKeyHandler;
    }

    /** Empty unless the key's grant is in force, covers the subject, and its grantor holds. */
    public Optional<PassportAudience> audience(String key, PassportSubject subject) {

        return secretLinkService
                .openAt(subject.brand(), key.strip(), passportKeyHandler)
                .flatMap(id -> databases.readOnly(
                        subject.brand(),
                        () -> passportGrantRepository.findCovering(id, subject.keys(), clock.instant())))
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
        return databases
                .readOnly(
                        organisation,
                        () -> secretLinkService.listOpen(
                                SecretLinkPurpose.PASSPORT_KEY, passportGrantRepository.ids(clock.instant())))
                .stream()
                .map(AccessGrantor::of)
                .distinct()
                .toList();
    }
}
