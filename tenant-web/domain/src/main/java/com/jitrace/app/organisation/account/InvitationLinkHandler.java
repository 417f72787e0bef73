package com.jitrace.app.organisation.account;

import com.jitrace.app.organisation.link.SecretLink;
import com.jitrace.app.organisation.link.SecretLinkHandler;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import com.jitrace.app.organisation.tenancy.OrganisationRepository;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;

/** Opens an invitation while its organisation exists. */
@Dependent
class InvitationLinkHandler implements SecretLinkHandler<InvitationLinkHandler.OpenInvitation> {
    record OpenInvitation(SecretLink link, Invitation invitation) {}

    private final InvitationRepository invitationRepository;
    private final OrganisationRepository organisationRepository;

    @Inject
    InvitationLinkHandler(InvitationRepository invitationRepository, OrganisationRepository organisationRepository) {
        this.invitationRepository = invitationRepository;
        this.organisationRepository = organisationRepository;
    }

    @Override
    public SecretLinkPurpose purpose() {
        return SecretLinkPurpose.INVITATION;
    }

    @Override
    public Optional<InvitationLinkHandler.OpenInvitation> open(SecretLink link) {
        return invitationRepository
                .find(link.subject())
                .filter(found -> !organisationRepository.hasEnded(found.organisation()))
                .map(found -> new OpenInvitation(link, found));
    }
}
