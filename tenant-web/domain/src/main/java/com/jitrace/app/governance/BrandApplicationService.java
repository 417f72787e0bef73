package com.jitrace.app.governance;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.account.TeamService;
import com.jitrace.app.organisation.link.NewSecretLink;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import com.jitrace.app.organisation.link.SecretLinkService;
import com.jitrace.app.organisation.mail.MailRecipient;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.text.ConfusableNames;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** Takes applications of brands for admission. Everyone can apply, so an application creates only one row. */
@ApplicationScoped
public class BrandApplicationService {
    public sealed interface Outcome permits Applied, NotApplied {}

    /**
     * The application is stored for the operators.
     *
     * @param reference short reference for correspondence
     * @param token to be published at the domain
     * @param key with which the applicant can follow the application; it cannot be shown again
     */
    public record Applied(String reference, String token, String key) implements Outcome {}

    /**
     * Nothing was stored.
     *
     * @param codes keys of the texts that say what to correct
     */
    public record NotApplied(List<String> codes) implements Outcome {
        public NotApplied {
            codes = List.copyOf(codes);
        }
    }

    static final int OPEN_MAX = 2_000;
    private static final int TOKEN_BYTES = 24;
    private static final String REFERENCE_SIGNS = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
    private static final int REFERENCE_LENGTH = 10;

    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final ApplicantMailSender applicantMailSender;
    private final Clock clock;
    private final RandomGenerator chance;
    private final TeamService teamService;
    private final CurrentUser user;
    private final BrandApplicationRepository brandApplicationRepository;
    private final SecretLinkService secretLinkService;

    @Inject
    BrandApplicationService(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            ApplicantMailSender applicantMailSender,
            Clock clock,
            RandomGenerator chance,
            TeamService teamService,
            CurrentUser user,
            BrandApplicationRepository brandApplicationRepository,
            SecretLinkService secretLinkService) {
        this.user = user;
        this.teamService = teamService;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.applicantMailSender = applicantMailSender;
        this.clock = clock;
        this.chance = chance;
        this.brandApplicationRepository = brandApplicationRepository;
        this.secretLinkService = secretLinkService;
    }

    /**
     * A sign-in name that is taken is accepted, because the answer must not tell which names exist; an admitted brand then chooses another.
     *
     * @param to where the applicant wants mail about it
     */
    public Outcome apply(BrandApplicationForm wish, Optional<MailRecipient> to) {
        return apply(wish, to, Optional.empty());
    }

    /** Whether the administrator of a partner is signed in. */
    public boolean isByPartner() {
        return user.who()
                        .filter(who -> who.has(Role.DISTRIBUTOR) || who.has(Role.SUPPLIER))
                        .isPresent()
                && teamService.appoints()
                && teamService.mayLead();
    }

    /** The signed-in administrator's partner organisation applies; the form's contact and sign-in name are not used. */
    @Allowed({Role.DISTRIBUTOR, Role.SUPPLIER})
    public Outcome applyAsPartner(BrandApplicationForm wish, Optional<MailRecipient> to) {
        SignedInUser admin = teamService.leader();
        String login = teamService.members().stream()
                .filter(one -> one.id().equals(admin.accountId()))
                .findFirst()
                .orElseThrow()
                .login();
        return canBecomeBrand(admin.organisation())
                ? apply(
                        new BrandApplicationForm(
                                wish.legalName(),
                                wish.registrationNumber(),
                                wish.displayName(),
                                wish.domain(),
                                wish.prefixes(),
                                admin.displayName(),
                                login.toLowerCase(Locale.ROOT),
                                wish.codes()),
                        to,
                        Optional.of(admin.organisation()))
                : new NotApplied(List.of("apply.brand-already"));
    }

    /** False for a brand, and while the operators sign for it. */
    boolean canBecomeBrand(OrganisationId partner) {
        return organisationDirectory.ownParty(partner).isEmpty()
                && databases.inControlTransaction(() -> brandApplicationRepository.countProposed(partner)) == 0;
    }

    private Outcome apply(BrandApplicationForm wish, Optional<MailRecipient> to, Optional<OrganisationId> partner) {
        List<String> faults = new ArrayList<>(wish.faults());
        if (faults.isEmpty()) {
            faults.addAll(collisions(wish));
        }
        if (!faults.isEmpty()) {
            return new NotApplied(faults);
        }
        byte[] random = new byte[TOKEN_BYTES];
        chance.nextBytes(random);
        String token =
                "jitrace-proof=" + Base64.getUrlEncoder().withoutPadding().encodeToString(random);
        StringBuilder reference = new StringBuilder(REFERENCE_LENGTH);
        for (int i = 0; i < REFERENCE_LENGTH; i++) {
            reference.append(REFERENCE_SIGNS.charAt(chance.nextInt(REFERENCE_SIGNS.length())));
        }

        return databases.inControlTransaction(() -> {
            Optional<String> refusal = to.flatMap(recipient -> applicantMailSender.refusal(recipient));
            if (refusal.isPresent()) {
                return new NotApplied(List.of(refusal.get()));
            }
            if (!makeRoom()) {
                return new NotApplied(List.of("apply.full"));
            }
            String id = OrganisationId.random(chance).value();
            BrandApplication application = new BrandApplication(id, reference.toString(), token, wish, clock.millis())
                    .from(RequestOrigin.current().net())
                    .by(partner);
            brandApplicationRepository.insert(application);
            String key = secretLinkService
                    .issue(new NewSecretLink(SecretLinkPurpose.APPLICATION, id))
                    .secret()
                    .reveal();
            to.ifPresent(recipient -> applicantMailSender.received(application, key, recipient));
            return new Applied(reference.toString(), token, key);
        });
    }

    /** When the list is full, the network with the most unvalidated applications loses its oldest, so that a flood displaces only itself. */
    private boolean makeRoom() {
        List<BrandApplication> waiting = brandApplicationRepository.waiting();
        if (waiting.size() < OPEN_MAX) {
            return true;
        }
        Optional<List<BrandApplication>> most = waiting.stream()
                .filter(one -> one.provedAt() == 0)
                .collect(Collectors.groupingBy(BrandApplication::network))
                .values()
                .stream()
                .max(Comparator.comparingInt(List::size));
        most.ifPresent(ofNetwork ->
                brandApplicationRepository.deleteUnproved(ofNetwork.getFirst().id()));
        return most.isPresent();
    }

    /** Keys of texts about conflicts. Applicants are not public, so only the operators hear of a conflict with them. */
    private List<String> collisions(BrandApplicationForm wish) {
        List<String> faults = new ArrayList<>();
        if (isOfABrand(wish.displayName())) {
            faults.add("apply.name-taken");
        }
        if (overlapsABrand(wish.prefixes())) {
            faults.add("apply.prefixes-taken");
        }
        return faults;
    }

    /** Whether an organisation, or an applicant whom an operator has proposed, has a name that can be confused with this one. */
    boolean isTaken(String name) {
        return organisationDirectory.lookalike(name).isPresent() || isProposed(name);
    }

    /** The same without partners, because any brand or distributor can give one any name. */
    boolean isTakenForBrands(String name) {
        return isOfABrand(name) || isProposed(name);
    }

    private boolean isOfABrand(String name) {
        return organisationDirectory.all().stream()
                .anyMatch(known ->
                        known.kind() != Organisation.Kind.PARTNER && ConfusableNames.confusable(known.name(), name));
    }

    private boolean isProposed(String name) {
        return databases.inControlTransaction(brandApplicationRepository::proposedNames).stream()
                .anyMatch(known -> ConfusableNames.confusable(known, name));
    }

    /** Whether an admitted brand has GTINs in common with these prefixes. */
    boolean overlapsABrand(String prefixes) {
        return organisationDirectory.all().stream()
                .filter(known -> known.kind() == Organisation.Kind.BRAND)
                .anyMatch(known -> BrandApplicationForm.overlap(known.prefixes(), prefixes));
    }
}
