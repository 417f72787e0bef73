package com.jitrace.app.passport.grant;

import com.jitrace.app.organisation.grantor.AccessGrantor;
import com.jitrace.app.organisation.grantor.AccessGrantorValidityQueries;
import com.jitrace.app.organisation.link.SecretLink;
import com.jitrace.app.organisation.link.SecretLinkHandler;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;

/** Opens an access key while its grantor holds, and returns the id of its grant. */
@Dependent
class PassportKeyHandler implements SecretLinkHandler<String> {

    private final AccessGrantorValidityQueries accessGrantorValidityQueries;

    @Inject
    PassportKeyHandler(AccessGrantorValidityQueries accessGrantorValidityQueries) {
        this.accessGrantorValidityQueries = accessGrantorValidityQueries;
    }

    @Override
    public SecretLinkPurpose purpose() {
        return SecretLinkPurpose.PASSPORT_KEY;
    }

    @Override
    public Optional<String> open(SecretLink link) {
        return accessGrantorValidityQueries.holds(AccessGrantor.of(link))
                ? Optional.of(link.subject())
                : Optional.empty();
    }
}
