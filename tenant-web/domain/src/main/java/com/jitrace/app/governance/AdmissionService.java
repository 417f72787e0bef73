package com.jitrace.app.governance;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.app.organisation.key.PartyKey;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.NewBrand;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.document.CommitmentFactory;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.CodeLicenceStatement;
import com.jitrace.chain.entry.GovernanceStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * Proposes to admit organisations: brands with a licence, and partners of a brand with their own party for it. A proposal takes effect when k
 * operators have signed it ({@link ProposalService}).
 */
@ApplicationScoped
@Allowed(Role.OPERATOR)
public class AdmissionService {
    /**
     * The licence to be granted.
     *
     * @param codes how many codes may be issued
     * @param until last moment of its validity, milliseconds since 1970, UTC
     */
    public record Grant(long codes, long until) {}

    /**
     * The person who gets the first account of a brand.
     *
     * @param login sign-in name; "" when nobody is invited
     * @param contact the person's name, shown on pages
     * @param application id of the application that led to the proposal; "" when there is none
     */
    public record First(String login, String contact, String application) {}

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final Keyring keyring;
    private final ProposalService proposalService;
    private final CommitmentFactory commitmentFactory;
    private final PartnerAdmissionApplicationRepository partnerAdmissionApplicationRepository;

    @Inject
    AdmissionService(
            UnitOfWork unitOfWork,
            Databases databases,
            OrganisationDirectory organisationDirectory,
            Keyring keyring,
            ProposalService proposalService,
            CommitmentFactory commitmentFactory,
            PartnerAdmissionApplicationRepository partnerAdmissionApplicationRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.keyring = keyring;
        this.proposalService = proposalService;
        this.commitmentFactory = commitmentFactory;
        this.partnerAdmissionApplicationRepository = partnerAdmissionApplicationRepository;
    }

    /**
     * Proposes the operators' own party; empty if it exists or is proposed already. The chain must know this party before it accepts anything from
     * it, so every first proposal of an installation calls this.
     */
    public Optional<ProposalService.Stands> foundOperator(String name) {
        OrganisationId home = unitOfWork.user().organisation();
        if (proposalService.foundingStands(home)) {
            return Optional.empty();
        }
        PartyId party = organisationDirectory.party(home, home, "operator").id();
        PartyKey key = partyKey(home, home, party);
        return Optional.of(proposalService.propose(
                GovernanceProposal.Kind.OPERATOR,
                name,
                List.of(new com.jitrace.chain.entry.NewPartyStatement(
                        List.of(),
                        party.value(),
                        "operator",
                        Optional.of(name),
                        Optional.empty(),
                        List.of(),
                        key.keyId(),
                        base64(key))),
                CanonicalJson.EMPTY));
    }

    /** Proposes to admit a brand and to grant its first licence. The platform has no data of the brand until k operators have signed. */
    public ProposalService.Stands proposeBrand(NewBrand brand, First first, Grant grant) {
        return proposeBrand(brand, first, grant, Optional.empty());
    }

    /** @param partner the organisation that becomes the brand, with its people and partnerships */
    ProposalService.Stands proposeBrand(NewBrand brand, First first, Grant grant, Optional<OrganisationId> partner) {
        foundOperator(unitOfWork.user().organisationName());
        proposalService.abandonedBrands().forEach(organisationDirectory::discardPrepared);
        OrganisationId id = partner.orElseGet(organisationDirectory::prepare);
        PartyId party = new PartyId(unitOfWork.newId());
        PartyKey key = partyKey(id, id, party);
        List<String> prefixes = brand.prefixes().isBlank()
                ? List.of()
                : Arrays.stream(brand.prefixes().split(" ")).sorted().toList();
        List<GovernanceStatement> statements = List.of(
                com.jitrace.chain.entry.NewPartyStatement.brand(
                        party.value(), brand.name(), prefixes, key.keyId(), base64(key)),
                licence(party, grant));
        CanonicalJson content = CanonicalJson.EMPTY
                .with("organisation", id.value())
                .with("party", party.value())
                .with("name", brand.name())
                .with("domain", brand.domain())
                .with("prefixes", brand.prefixes())
                .with("provedBy", brand.provedBy())
                .with("provedAt", brand.provedAt())
                .with("login", first.login())
                .with("contact", first.contact());
        return proposalService.propose(
                GovernanceProposal.Kind.BRAND,
                brand.name() + ", " + grant.codes(),
                statements,
                first.application().isEmpty() ? content : content.with("application", first.application()));
    }

    /** Proposes another licence for a brand. */
    public ProposalService.Stands grantLicence(OrganisationId brand, Grant grant) {
        Organisation known = known(brand, Organisation.Kind.BRAND);
        PartyId party = organisationDirectory.brandParty(brand);
        foundOperator(unitOfWork.user().organisationName());
        return proposalService.propose(
                GovernanceProposal.Kind.LICENCE,
                known.name() + ", " + grant.codes(),
                List.of(licence(party, grant)),
                CanonicalJson.EMPTY.with("brand", brand.value()));
    }

    /** Proposes to admit a partner of a brand, with a party id of its own for that brand; empty if it is admitted already. */
    public Optional<ProposalService.Stands> admitPartner(OrganisationId brand, OrganisationId partner) {
        Organisation tenant = known(brand, Organisation.Kind.BRAND);
        Organisation organisation = known(partner, Organisation.Kind.PARTNER, Organisation.Kind.BRAND);
        if (organisationDirectory.findParty(partner, brand, PartyScope.ANY).isPresent()) {
            return Optional.empty();
        }
        foundOperator(unitOfWork.user().organisationName());
        String party = unitOfWork.newId();
        PartyKey key = partyKey(partner, brand, new PartyId(party));
        SignedInUser operator = unitOfWork.user();
        String nameCommit = databases.inTransaction(
                operator.organisation(),
                () -> commitmentFactory.createCommitment(CanonicalJson.EMPTY.with("name", organisation.name())));
        databases.inControlTransaction(() -> {
            partnerAdmissionApplicationRepository
                    .find(brand.value(), partner.value())
                    .ifPresent(request -> request.moveTo(PartnerAdmissionApplication.State.PROPOSED));
            return true;
        });
        return Optional.of(proposalService.propose(
                GovernanceProposal.Kind.PARTNER,
                organisation.name() + " → " + tenant.name(),
                List.of(com.jitrace.chain.entry.NewPartyStatement.partner(party, nameCommit, key.keyId(), base64(key))),
                CanonicalJson.EMPTY
                        .with("brand", brand.value())
                        .with("partner", partner.value())
                        .with("party", party)
                        .with("name", organisation.name())));
    }

    private Organisation known(OrganisationId id, Organisation.Kind... kinds) {
        return organisationDirectory
                .find(id)
                .filter(organisation -> List.of(kinds).contains(organisation.kind()))
                .orElseThrow(() -> new IllegalArgumentException("there is no such " + kinds[0]));
    }

    private PartyKey partyKey(OrganisationId organisation, OrganisationId tenant, PartyId party) {
        return databases.inTransaction(organisation, () -> keyring.partyKey(organisation, party, tenant));
    }

    private CodeLicenceStatement licence(PartyId brandParty, Grant grant) {
        return new CodeLicenceStatement(
                List.of(), unitOfWork.newId(), brandParty.value(), grant.codes(), grant.until());
    }

    private static String base64(PartyKey key) {
        return Base64.getEncoder().encodeToString(key.publicKey());
    }
}
