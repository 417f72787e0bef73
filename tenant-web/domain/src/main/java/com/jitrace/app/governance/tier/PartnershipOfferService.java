package com.jitrace.app.governance.tier;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.account.TeamService;
import com.jitrace.app.organisation.partner.PartnershipService;
import com.jitrace.app.organisation.partner.PartnershipState;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A partner's side of its partnerships: its administrator accepts an offer, declines it, or leaves. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER})
public class PartnershipOfferService {
    /** @param party its own for that brand */
    public record Partnership(PartyId party, String brand, PartnershipState state) {}

    private final UnitOfWork unitOfWork;
    private final OrganisationDirectory organisationDirectory;
    private final PartnershipService partnershipService;
    private final AuthorisationRevoker authorisationRevoker;
    private final TeamService teamService;
    private final SecurityLog log;

    @Inject
    PartnershipOfferService(
            UnitOfWork unitOfWork,
            OrganisationDirectory organisationDirectory,
            PartnershipService partnershipService,
            AuthorisationRevoker authorisationRevoker,
            TeamService teamService,
            SecurityLog log) {
        this.unitOfWork = unitOfWork;
        this.organisationDirectory = organisationDirectory;
        this.partnershipService = partnershipService;
        this.authorisationRevoker = authorisationRevoker;
        this.teamService = teamService;
        this.log = log;
    }

    /** By the brand's name. */
    public List<Partnership> all() {
        return parties()
                .map(party -> new Partnership(party.id(), brandName(party), partnershipService.state(party)))
                .sorted(Comparator.comparing(Partnership::brand))
                .toList();
    }

    /** False when it has no such partnership, or that has ended. */
    public boolean accept(PartyId party) {
        return change(party, SecurityEvent.Kind.PARTNERSHIP_ACCEPTED, partnershipService::accept);
    }

    /** The same for the end. Only the brand can revoke its authorisations, so its outbox does. */
    public boolean leave(PartyId party) {
        return change(party, SecurityEvent.Kind.PARTNERSHIP_ENDED, own -> {
            authorisationRevoker.end(
                    organisationDirectory.ownParty(own.tenant()).orElseThrow(), Set.of(own.id()));
            partnershipService.end(own, true);
        });
    }

    private boolean change(PartyId party, SecurityEvent.Kind kind, Consumer<Party> change) {
        SignedInUser admin = teamService.leader();
        Optional<Party> own = parties()
                .filter(one -> one.id().equals(party) && partnershipService.lasts(one))
                .findFirst();
        own.ifPresent(change.andThen(one -> log.record(admin, kind, brandName(one))));
        return own.isPresent();
    }

    private Stream<Party> parties() {
        return organisationDirectory.parties(unitOfWork.user().organisation(), PartyScope.ANY).stream()
                .filter(party -> !party.tenant().equals(party.organisation()));
    }

    private String brandName(Party party) {
        return organisationDirectory.find(party.tenant()).orElseThrow().name();
    }
}
