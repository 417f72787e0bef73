package com.jitrace.app.governance;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.suspension.BrandSuspension;
import com.jitrace.app.organisation.suspension.SuspensionQueries;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Lets a brand propose partners: a new organisation, which gets a link, or an existing one by its reference. The operators then admit the partner's
 * party.
 */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class PartnerInvitationService {
    public sealed interface Outcome permits Asked, Invited, NotInvited {}

    /** The operators were asked to admit the existing organisation. */
    public record Asked(String name) implements Outcome {}

    /**
     * The organisation was created and the operators were asked to admit it.
     *
     * @param token of the link for its first account
     */
    public record Invited(String name, String token) implements Outcome {}

    /**
     * Nothing was changed.
     *
     * @param code key of the text that says why
     */
    public record NotInvited(String code) implements Outcome {}

    /** A partner that is not admitted yet. */
    public record Waiting(
            String brandId, String brand, String partnerId, String partner, PartnerAdmissionApplication.State state) {}

    /** What a new partner does for the brand; it decides the roles of its first account. */
    public enum Trade {
        DISTRIBUTOR,
        SUPPLIER,
        BOTH;

        public static Trade of(Set<Role> roles) {
            return Stream.of(values())
                    .filter(trade -> trade.roles().equals(roles))
                    .findFirst()
                    .orElseThrow();
        }

        private Set<Role> roles() {
            return switch (this) {
                case DISTRIBUTOR -> Set.of(Role.DISTRIBUTOR);
                case SUPPLIER -> Set.of(Role.SUPPLIER);
                case BOTH -> Set.of(Role.DISTRIBUTOR, Role.SUPPLIER);
            };
        }
    }

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final PartnerAdmissionRequestCreator partnerAdmissionRequestCreator;
    private final OrganisationPartyQueries organisationPartyQueries;
    private final PartnerAdmissionApplicationRepository partnerAdmissionApplicationRepository;
    private final SuspensionQueries suspensionQueries;

    @Inject
    PartnerInvitationService(
            UnitOfWork unitOfWork,
            Databases databases,
            PartnerAdmissionRequestCreator partnerAdmissionRequestCreator,
            OrganisationPartyQueries organisationPartyQueries,
            PartnerAdmissionApplicationRepository partnerAdmissionApplicationRepository,
            SuspensionQueries suspensionQueries) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.partnerAdmissionRequestCreator = partnerAdmissionRequestCreator;
        this.organisationPartyQueries = organisationPartyQueries;
        this.partnerAdmissionApplicationRepository = partnerAdmissionApplicationRepository;
        this.suspensionQueries = suspensionQueries;
    }

    /** Creates a new organisation. With the returned link its first account can be opened, which can then invite others. */
    public Outcome inviteNew(String name, String login, Trade trade) {
        if (unitOfWork.inTransaction(suspensionQueries::isInForce)) {
            return new NotInvited(BrandSuspension.REFUSAL);
        }
        OrganisationId brand = unitOfWork.user().organisation();
        Optional<String> fault = partnerAdmissionRequestCreator
                .againstName(brand, name)
                .or(() -> partnerAdmissionRequestCreator.againstLogin(login));
        if (fault.isPresent()) {
            return new NotInvited(fault.get());
        }
        return partnerAdmissionRequestCreator
                .create(brand, name, login, trade.roles())
                .<Outcome>map(created -> new Invited(name, created.token()))
                .orElseGet(() -> new NotInvited("apply.name-taken"));
    }

    /** Asks the operators to admit an existing organisation, which told the brand its reference. */
    public Outcome inviteKnown(String reference) {
        Optional<String> fault = unitOfWork.inTransaction(suspensionQueries::isInForce)
                ? Optional.of(BrandSuspension.REFUSAL)
                : partnerAdmissionRequestCreator.againstNumber(unitOfWork.user().organisation());
        if (fault.isPresent()) {
            return new NotInvited(fault.get());
        }
        Optional<Organisation> partner = partnerAdmissionRequestCreator.byReference(reference);
        if (partner.isEmpty()) {
            return new NotInvited("partners.reference-unknown");
        }
        return partnerAdmissionRequestCreator.ask(
                        unitOfWork.user().organisation(), partner.get().id())
                ? new Asked(partner.get().name())
                : new NotInvited("partners.asked-already");
    }

    /** The partners that this brand proposed. */
    public List<Waiting> requests() {
        String own = unitOfWork.user().organisationId();
        return all().stream().filter(waiting -> waiting.brandId().equals(own)).toList();
    }

    /** Partners that brands proposed and that are not admitted yet. */
    @Allowed(Role.OPERATOR)
    public List<Waiting> open() {
        return all().stream()
                .filter(waiting -> waiting.state() != PartnerAdmissionApplication.State.ADMITTED)
                .toList();
    }

    private List<Waiting> all() {
        return databases.inControlTransaction(() -> partnerAdmissionApplicationRepository.all().stream()
                .map(r -> new Waiting(
                        r.brandId(),
                        organisationPartyQueries
                                .findOrganisation(r.brandId())
                                .orElseThrow()
                                .name(),
                        r.partnerId(),
                        organisationPartyQueries
                                .findOrganisation(r.partnerId())
                                .orElseThrow()
                                .name(),
                        r.state()))
                .toList());
    }
}
