package com.jitrace.app.governance.customer;

import com.jitrace.app.governance.AdmissionService;
import com.jitrace.app.governance.BrandApplicationForm;
import com.jitrace.app.governance.GovernanceProposal;
import com.jitrace.app.governance.ProposalService;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.InvitationService;
import com.jitrace.app.organisation.account.Invitee;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.NewBrand;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.text.ConfusableNames;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Admits the first brand of a company that runs JiTrace for itself. It can be repeated until the brand has an account. */
@ApplicationScoped
@Allowed(Role.OPERATOR)
public class FirstBrandAdmissionService {
    /** @param prefixes separated by blanks */
    public record FirstBrand(String name, String prefixes, String login, long codes, long days) {}

    public sealed interface Outcome {}

    /**
     * @param token of the administrator's invitation
     * @param outboxId of the admission, in the operators' outbox
     */
    public record Admitted(String token, long outboxId) implements Outcome {}

    /** @param reason for the terminal */
    public record NotAdmitted(String reason) implements Outcome {}

    private final AdmissionService admissionService;
    private final ProposalService proposalService;
    private final OrganisationDirectory organisationDirectory;
    private final InvitationService invitationService;
    private final AccountService accountService;
    private final Clock clock;

    @Inject
    FirstBrandAdmissionService(
            AdmissionService admissionService,
            ProposalService proposalService,
            OrganisationDirectory organisationDirectory,
            InvitationService invitationService,
            AccountService accountService,
            Clock clock) {
        this.admissionService = admissionService;
        this.proposalService = proposalService;
        this.organisationDirectory = organisationDirectory;
        this.invitationService = invitationService;
        this.accountService = accountService;
        this.clock = clock;
    }

    public Outcome admit(FirstBrand brand) {
        Optional<String> refusal = fault(brand).or(() -> obstacle(brand));
        if (refusal.isPresent()) {
            return new NotAdmitted(refusal.get());
        }
        ProposalService.View proposal = standing(GovernanceProposal.Kind.BRAND)
                .filter(one -> one.about().matches(Pattern.quote(brand.name()) + ", [0-9]+"))
                .findFirst()
                .orElseGet(() -> propose(brand));
        standing(GovernanceProposal.Kind.OPERATOR)
                .forEach(founding -> proposalService.approveAsInstallation(founding.id()));
        ProposalService.View signed =
                proposalService.approveAsInstallation(proposal.id()).proposal();
        if (signed.state() != GovernanceProposal.State.SENT) {
            return new NotAdmitted(
                    "The data folder has too few operators' keys. Sign the proposals in the console, then run this command again.");
        }
        Invitee administrator =
                new Invitee(brand.login(), brand.login(), Set.of(Role.BRAND_ADMIN, Role.BRAND_USER), true);
        OrganisationId admitted =
                organisationDirectory.named(brand.name()).orElseThrow().id();
        return new Admitted(
                invitationService.invite(admitted, administrator, InvitationService.BY_THE_INSTALLATION),
                signed.outboxId());
    }

    private Stream<ProposalService.View> standing(GovernanceProposal.Kind kind) {
        return proposalService.all().stream()
                .filter(one -> one.kind() == kind
                        && (one.state() == GovernanceProposal.State.OPEN
                                || one.state() == GovernanceProposal.State.SENT));
    }

    /** Without a domain, because consumers read a brand's domain as validated. */
    private ProposalService.View propose(FirstBrand brand) {
        return admissionService
                .proposeBrand(
                        new NewBrand(brand.name(), "", brand.prefixes(), "", 0),
                        new AdmissionService.First("", "", ""),
                        new AdmissionService.Grant(
                                brand.codes(),
                                clock.millis() + Duration.ofDays(brand.days()).toMillis()))
                .proposal();
    }

    private static Optional<String> fault(FirstBrand brand) {
        if (!BrandApplicationForm.isName(brand.name())) {
            return Optional.of("--name needs 2 to 120 letters, digits and simple punctuation.");
        } else if (!BrandApplicationForm.arePrefixes(brand.prefixes())) {
            return Optional.of(
                    "--prefix needs GS1 company prefixes of 4 to 12 digits, separated by commas, none inside another.");
        } else if (!Invitee.isLogin(brand.login())) {
            return Optional.of("--admin needs a sign-in name in lower case, such as mei@example.com.");
        } else if (brand.codes() < 1 || brand.codes() > LicencePlanService.CODES_MAX) {
            return Optional.of("--codes needs a number from 1 to " + LicencePlanService.CODES_MAX + ".");
        }
        return brand.days() < 1 || brand.days() > LicencePlanService.DAYS_MAX
                ? Optional.of("--days needs a number from 1 to " + LicencePlanService.DAYS_MAX + ".")
                : Optional.empty();
    }

    private Optional<String> obstacle(FirstBrand brand) {
        for (Organisation known : organisationDirectory.all()) {
            if (known.kind() == Organisation.Kind.BRAND && !isUnopened(known, brand)) {
                return Optional.of("This installation has its first brand already: " + known.name() + " ("
                        + known.prefixes() + "). Further brands apply on the sign-in page.");
            } else if (known.kind() == Organisation.Kind.OPERATOR
                    && ConfusableNames.confusable(known.name(), brand.name())) {
                return Optional.of("The operators are called " + known.name() + ". Give the brand another --name.");
            }
        }
        return invitationService.isFree(brand.login())
                ? Optional.empty()
                : Optional.of("The sign-in name " + brand.login() + " is taken. Give another --admin.");
    }

    private boolean isUnopened(Organisation known, FirstBrand brand) {
        return known.name().equals(brand.name())
                && known.prefixes().equals(brand.prefixes())
                && !organisationDirectory.hasEnded(known.id())
                && accountService.having(known.id(), Set.of(Role.values())).isEmpty();
    }
}
