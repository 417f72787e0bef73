package com.jitrace.app.governance.customer;

import com.jitrace.app.governance.Admission;
import com.jitrace.app.governance.BrandRequest;
import com.jitrace.app.governance.Proposal;
import com.jitrace.app.governance.Proposals;
import com.jitrace.app.organisation.account.Accounts;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Invitations;
import com.jitrace.app.organisation.account.Invitee;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Newcomer;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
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
public class AdmittingFirstBrand {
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

    private final Admission admission;
    private final Proposals proposals;
    private final Organisations organisations;
    private final Invitations invitations;
    private final Accounts accounts;
    private final Clock clock;

    @Inject
    AdmittingFirstBrand(
            Admission admission,
            Proposals proposals,
            Organisations organisations,
            Invitations invitations,
            Accounts accounts,
            Clock clock) {
        this.admission = admission;
        this.proposals = proposals;
        this.organisations = organisations;
        this.invitations = invitations;
        this.accounts = accounts;
        this.clock = clock;
    }

    public Outcome admit(FirstBrand brand) {
        Optional<String> refusal = fault(brand).or(() -> obstacle(brand));
        if (refusal.isPresent()) {
            return new NotAdmitted(refusal.get());
        }
        Proposals.View proposal = standing(Proposal.Kind.BRAND)
                .filter(one -> one.about().matches(Pattern.quote(brand.name()) + ", [0-9]+"))
                .findFirst()
                .orElseGet(() -> propose(brand));
        standing(Proposal.Kind.OPERATOR).forEach(founding -> proposals.approveAsInstallation(founding.id()));
        Proposals.View signed = proposals.approveAsInstallation(proposal.id()).proposal();
        if (signed.state() != Proposal.State.SENT) {
            return new NotAdmitted(
                    "The data folder has too few operators' keys. Sign the proposals in the console, then run this command again.");
        }
        Invitee administrator =
                new Invitee(brand.login(), brand.login(), Set.of(Role.BRAND_ADMIN, Role.BRAND_USER), true);
        OrganisationId admitted =
                organisations.named(brand.name()).orElseThrow().id();
        return new Admitted(
                invitations.invite(admitted, administrator, Invitations.BY_THE_INSTALLATION), signed.outboxId());
    }

    private Stream<Proposals.View> standing(Proposal.Kind kind) {
        return proposals.all().stream()
                .filter(one -> one.kind() == kind
                        && (one.state() == Proposal.State.OPEN || one.state() == Proposal.State.SENT));
    }

    /** Without a domain, because consumers read a brand's domain as validated. */
    private Proposals.View propose(FirstBrand brand) {
        return admission
                .proposeBrand(
                        new Newcomer(brand.name(), "", brand.prefixes(), "", 0),
                        new Admission.First("", "", ""),
                        new Admission.Grant(
                                brand.codes(),
                                clock.millis() + Duration.ofDays(brand.days()).toMillis()))
                .proposal();
    }

    private static Optional<String> fault(FirstBrand brand) {
        if (!BrandRequest.isName(brand.name())) {
            return Optional.of("--name needs 2 to 120 letters, digits and simple punctuation.");
        } else if (!BrandRequest.arePrefixes(brand.prefixes())) {
            return Optional.of(
                    "--prefix needs GS1 company prefixes of 4 to 12 digits, separated by commas, none inside another.");
        } else if (!Invitee.isLogin(brand.login())) {
            return Optional.of("--admin needs a sign-in name in lower case, such as mei@example.com.");
        } else if (brand.codes() < 1 || brand.codes() > OfferingPlans.CODES_MAX) {
            return Optional.of("--codes needs a number from 1 to " + OfferingPlans.CODES_MAX + ".");
        }
        return brand.days() < 1 || brand.days() > OfferingPlans.DAYS_MAX
                ? Optional.of("--days needs a number from 1 to " + OfferingPlans.DAYS_MAX + ".")
                : Optional.empty();
    }

    private Optional<String> obstacle(FirstBrand brand) {
        for (Organisation known : organisations.all()) {
            if (known.kind() == Organisation.Kind.BRAND && !isUnopened(known, brand)) {
                return Optional.of("This installation has its first brand already: " + known.name() + " ("
                        + known.prefixes() + "). Further brands apply on the sign-in page.");
            } else if (known.kind() == Organisation.Kind.OPERATOR
                    && ConfusableNames.confusable(known.name(), brand.name())) {
                return Optional.of("The operators are called " + known.name() + ". Give the brand another --name.");
            }
        }
        return invitations.isFree(brand.login())
                ? Optional.empty()
                : Optional.of("The sign-in name " + brand.login() + " is taken. Give another --admin.");
    }

    private boolean isUnopened(Organisation known, FirstBrand brand) {
        return known.name().equals(brand.name())
                && known.prefixes().equals(brand.prefixes())
                && !organisations.hasEnded(known.id())
                && accounts.having(known.id(), Set.of(Role.values())).isEmpty();
    }
}
