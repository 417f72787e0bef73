package com.jitrace.app.organisation.account;

import com.jitrace.app.organisation.credential.PasswordHasher;
import com.jitrace.app.organisation.credential.PasswordRule;
import com.jitrace.app.organisation.link.NewSecretLink;
import com.jitrace.app.organisation.link.SecretLink;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import com.jitrace.app.organisation.link.SecretLinkService;
import com.jitrace.app.organisation.mail.MailContent;
import com.jitrace.app.organisation.mail.MailQueue;
import com.jitrace.app.organisation.mail.MailRecipient;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** Invites people by secret links, and opens their accounts. */
@ApplicationScoped
public class InvitationService {

    public sealed interface Acceptance permits Joined, NotJoined {}

    public record Joined(String login) implements Acceptance {}

    /**
     * No account was opened.
     *
     * @param code key of the text that says what to do
     */
    public record NotJoined(String code) implements Acceptance {}

    /** The data shown to an invited person before choosing a password. */
    public record Welcome(String organisation, String login, String name, String invitedBy, boolean mayChooseLogin) {}

    /** Stands for the account that made an invitation when the installation itself made it. */
    public static final String BY_THE_INSTALLATION = "0".repeat(32);

    private final Databases databases;
    private final Clock clock;
    private final RandomGenerator random;
    private final SecurityLog log;
    private final AccountOrganisationRepository accountOrganisationRepository;
    private final AccountRepository accountRepository;
    private final InvitationRepository invitationRepository;
    private final AccountMailSettingsRepository accountMailSettingsRepository;

    @Inject
    private MailQueue mail;

    private final SecretLinkService secretLinkService;
    private final InvitationLinkHandler invitationLinkHandler;

    @Inject
    InvitationService(
            Databases databases,
            Clock clock,
            RandomGenerator random,
            SecurityLog log,
            AccountOrganisationRepository accountOrganisationRepository,
            AccountRepository accountRepository,
            InvitationRepository invitationRepository,
            AccountMailSettingsRepository accountMailSettingsRepository,
            SecretLinkService secretLinkService,
            InvitationLinkHandler invitationLinkHandler) {
        this.databases = databases;
        this.clock = clock;
        this.random = random;
        this.log = log;
        this.accountOrganisationRepository = accountOrganisationRepository;
        this.accountRepository = accountRepository;
        this.invitationRepository = invitationRepository;
        this.accountMailSettingsRepository = accountMailSettingsRepository;

        this.secretLinkService = secretLinkService;
        this.invitationLinkHandler = invitationLinkHandler;
    }

    /**
     * Invites a person and returns the token of the link, which cannot be shown again. An open invitation for the same name in the same organisation
     * becomes invalid. The calling use case has checked the permission.
     */
    public String invite(OrganisationId organisation, Invitee guest, String byAccount) {
        return invite(organisation, guest, byAccount, old -> true);
    }

    /** The same, but invitations that other accounts made for this name stay valid until one is used. */
    public String inviteBeside(OrganisationId organisation, Invitee guest, String byAccount) {
        return invite(organisation, guest, byAccount, old -> old.createdBy().equals(byAccount));
    }

    private String invite(OrganisationId organisation, Invitee guest, String byAccount, Predicate<Invitation> ends) {
        return databases.inControlTransaction(() -> add(organisation, guest, byAccount, ends));
    }

    /** Sends the link and shows it to no one, so its use confirms the address. Returns the key of a text when it is refused. */
    Optional<String> send(SignedInUser by, Invitee guest, MailRecipient to) {
        return databases.inControlTransaction(() -> {
            Optional<String> refusal = mail.refusal(to, "invitation");
            if (refusal.isEmpty()) {
                String token = add(by.organisation(), guest, by.accountId(), old -> true);
                open(token).orElseThrow().invitation().sentTo(to);
                mail.add(
                        by.organisationId(),
                        MailContent.of(
                                to,
                                "invitation",
                                SecretLinkPurpose.INVITATION.address(token),
                                by.displayName(),
                                by.organisationName(),
                                guest.login()));
            }
            return refusal;
        });
    }

    private String add(OrganisationId organisation, Invitee guest, String byAccount, Predicate<Invitation> ends) {
        withOpenLink(invitationRepository.ofLogin(organisation, guest.login())).stream()
                .filter(ends)
                .forEach(this::end);
        String id = OrganisationId.random(random).value();
        SecretLinkService.IssuedLink link = secretLinkService.issue(
                new NewSecretLink(SecretLinkPurpose.INVITATION, id).into(organisation, byAccount));
        invitationRepository.insert(
                new Invitation(id, organisation, guest, byAccount).between(clock.millis(), link.expiresAt()));
        return link.secret().reveal();
    }

    private List<Invitation> withOpenLink(List<Invitation> invitations) {
        Set<String> open =
                secretLinkService
                        .listOpen(
                                SecretLinkPurpose.INVITATION,
                                invitations.stream().map(Invitation::id).toList())
                        .stream()
                        .map(SecretLink::subject)
                        .collect(Collectors.toSet());
        return invitations.stream().filter(one -> open.contains(one.id())).toList();
    }

    private void end(Invitation invitation) {
        secretLinkService.end(SecretLinkPurpose.INVITATION, invitation.id());
    }

    /** A link for an organisation's first account; empty if it has one. The calling use case has checked the permission. */
    public Optional<String> inviteFirst(OrganisationId organisation, Invitee guest, String byAccount) {
        return databases.inControlTransaction(
                () -> accountRepository.ofOrganisation(organisation).isEmpty()
                        ? Optional.of(add(organisation, guest, byAccount, old -> true))
                        : Optional.empty());
    }

    /** A new link for the first person of an organisation that has no account yet, if somebody of the caller's organisation made the old one. */
    public Optional<String> renewFirst(OrganisationId organisation, SignedInUser by) {
        return databases.inControlTransaction(() -> invitationRepository
                .first(organisation)
                .filter(first -> accountRepository.ofOrganisation(organisation).isEmpty())
                .filter(first -> accountRepository
                        .find(first.createdBy())
                        .filter(maker -> maker.organisationId().equals(by.organisationId()))
                        .isPresent())
                .map(first -> add(organisation, first.guest(), by.accountId(), old -> true)));
    }

    /** Ends the open invitations for this name, except the installation's own; false when there is none. */
    boolean withdraw(OrganisationId organisation, String login) {
        return databases.inControlTransaction(() -> {
            List<Invitation> open = withOpenLink(invitationRepository.ofLogin(organisation, login)).stream()
                    .filter(one -> !one.createdBy().equals(BY_THE_INSTALLATION))
                    .toList();
            open.forEach(this::end);
            return !open.isEmpty();
        });
    }

    /** The invitations into an organisation that can still be used, the oldest first. */
    List<TeamService.Expected> pending(OrganisationId organisation) {
        long now = clock.millis();
        return databases.inControlTransaction(
                () -> withOpenLink(invitationRepository.unexpired(organisation, now)).stream()
                        .map(i -> new TeamService.Expected(
                                i.guest().login(),
                                i.guest().name(),
                                i.guest().roles(),
                                i.expiresAt(),
                                accountRepository.maker(i)))
                        .toList());
    }

    /**
     * Whether a sign-in name may be given to a person. One for which the installation invited an operator may not, also after that link has ended:
     * its account signs with that operator's key.
     */
    public boolean isFree(String login) {
        return !hasAccount(login)
                && databases.inControlTransaction(() -> invitationRepository.foundingInvitations(login).stream()
                        .noneMatch(first -> first.guest().roles().contains(Role.OPERATOR)));
    }

    public boolean hasAccount(String login) {
        return databases.inControlTransaction(
                () -> accountRepository.findByLogin(login).isPresent());
    }

    /** The invitation of this link, while it is valid. */
    public Optional<Welcome> look(String token) {
        return databases.inControlTransaction(() -> open(token)
                .map(InvitationLinkHandler.OpenInvitation::invitation)
                .map(found -> new Welcome(
                        accountOrganisationRepository
                                .findOrganisation(found.organisation().value())
                                .orElseThrow()
                                .ownName(),
                        found.guest().login(),
                        found.guest().name(),
                        accountRepository.inviter(found),
                        found.guest().login().equals(Invitee.provisionalLogin(found.organisation())))));
    }

    /** Opens the account with this password; the link cannot be used again. */
    public Acceptance accept(String token, String password) {
        return accept(token, "", password);
    }

    /** @param chosenLogin replaces a provisional sign-in name, and no other; "" keeps it */
    public Acceptance accept(String token, String chosenLogin, String password) {
        Optional<Welcome> seen = look(token);
        if (seen.isEmpty()) {
            return new NotJoined("join.gone");
        }
        boolean isChosen = seen.get().mayChooseLogin() && !chosenLogin.isBlank();
        String login = isChosen
                ? chosenLogin.strip().toLowerCase(Locale.ROOT)
                : seen.get().login();
        if (!Invitee.isLogin(login)) {
            return new NotJoined("team.login-bad");
        } else if (isChosen && !isFree(login)) {
            return new NotJoined("team.login-taken");
        }
        Optional<String> fault = PasswordRule.fault(password, login);
        if (fault.isPresent()) {
            return new NotJoined(fault.get());
        }
        String hash = PasswordHasher.hash(password, random);
        Optional<SignedInUser> joined = databases.inControlTransaction(() -> open(token)
                .filter(found -> accountRepository.findByLogin(login).isEmpty())
                .map(found -> join(found, login, hash)));
        joined.ifPresent(who -> log.record(who, SecurityEvent.Kind.JOINED, ""));
        joined.filter(who -> who.has(Role.BRAND_ADMIN))
                .ifPresent(who -> log.record(who, SecurityEvent.Kind.ADMINISTRATOR, login));
        return joined.isPresent() ? new Joined(login) : new NotJoined("join.gone");
    }

    private SignedInUser join(InvitationLinkHandler.OpenInvitation open, String login, String passwordHash) {
        if (!secretLinkService.use(open.link())) {
            throw new AccessDeniedException("this invitation was used just now");
        }
        Invitation invitation = open.invitation();
        Invitee guest = invitation.guest();
        invitationRepository.ofLogin(invitation.organisation(), guest.login()).forEach(this::end);
        Account account = new Account(
                        OrganisationId.random(random).value(),
                        invitation.organisation().value(),
                        login,
                        guest.name(),
                        passwordHash,
                        guest.roles())
                .createdAt(clock.millis())
                .asAdministrator(guest.leads());
        account.sponsoredBy(invitation.createdBy(), clock.millis());
        accountRepository.insert(account);
        invitationRepository.flush();
        invitation
                .recipient()
                .ifPresent(to ->
                        accountMailSettingsRepository.findOrInsert(account.id()).confirm(to));
        return account.signedIn(accountOrganisationRepository
                .findOrganisation(account.organisationId())
                .orElseThrow()
                .ownName());
    }

    private Optional<InvitationLinkHandler.OpenInvitation> open(String token) {
        return secretLinkService.open(token, invitationLinkHandler);
    }
}
