package com.jitrace.app.organisation.account;

import com.jitrace.app.organisation.mail.MailRecipient;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationRepository;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Lets an organisation's administrator invite users, change their roles and disable them, within the caller's organisation. An API key makes
 * no administrator, because that person could reset the others' passwords and second factors. */
@ApplicationScoped
@Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK})
public class TeamService {
    public record Member(
            String id,
            String login,
            String name,
            Set<Role> roles,
            boolean leads,
            boolean disabled,
            boolean federated) {}

    /**
     * An invited person who has not used the link yet.
     *
     * @param invitedBy a person's name; "" for the installation, whose invitations cannot be withdrawn
     */
    public record Expected(String login, String name, Set<Role> roles, long until, String invitedBy) {}

    public sealed interface Change permits Done, Invited, NotDone {}

    public record Done() implements Change {}

    /** @param token of the link; it cannot be shown again */
    public record Invited(String token) implements Change {}

    /**
     * Nothing was changed.
     *
     * @param code key of the text that says why; "team.unknown" also for accounts of other organisations
     */
    public record NotDone(String code) implements Change {}

    static final int PEOPLE_MAX = 500;

    private final Databases databases;
    private final AccountService accountService;
    private final InvitationService invitationService;
    private final SecurityLog log;
    private final CurrentUser user;
    private final AccountOrganisationRepository accountOrganisationRepository;
    private final AccountRepository accountRepository;
    private final OrganisationRepository organisationRepository;

    @Inject
    TeamService(
            Databases databases,
            AccountService accountService,
            InvitationService invitationService,
            SecurityLog log,
            CurrentUser user,
            AccountOrganisationRepository accountOrganisationRepository,
            AccountRepository accountRepository,
            OrganisationRepository organisationRepository) {
        this.databases = databases;
        this.accountService = accountService;
        this.invitationService = invitationService;
        this.log = log;
        this.user = user;
        this.accountOrganisationRepository = accountOrganisationRepository;
        this.accountRepository = accountRepository;
        this.organisationRepository = organisationRepository;
    }

    /** Whether the signed-in user is an administrator. */
    public boolean mayLead() {
        String own = user.required().accountId();
        return databases.inControlTransaction(
                () -> accountRepository.find(own).orElseThrow().leads());
    }

    /** The roles that this organisation can give. */
    public Set<Role> roles() {
        return databases.inControlTransaction(
                () -> organisationRepository.worksForOthers(user.required().organisation())
                        ? AccountRoster.withPartnerRoles(accountOrganisationRepository.kindOf(user.required()))
                        : AccountRoster.rolesOf(accountOrganisationRepository.kindOf(user.required())));
    }

    public List<Member> members() {
        return databases.inControlTransaction(
                () -> accountRepository.ofOrganisation(user.required().organisation()).stream()
                        .filter(a -> !a.closed())
                        .map(a -> new Member(
                                a.id(), a.login(), a.displayName(), a.roles(), a.leads(), a.disabled(), a.federated()))
                        .toList());
    }

    public List<Expected> expected() {
        return invitationService.pending(user.required().organisation());
    }

    /** Invites a person into the caller's organisation. */
    public Change invite(String login, String name, Set<Role> roles) {
        return invite(login, name, roles, Optional.empty());
    }

    /** @param to where the link is sent; without it, the link is returned */
    public Change invite(String login, String name, Set<Role> roles, Optional<MailRecipient> to) {
        SignedInUser admin = leader();
        RequestOrigin.requireRecentFactor();
        if (!Invitee.isLogin(login)) {
            return new NotDone("team.login-bad");
        }
        Optional<String> bad =
                databases.inControlTransaction(() -> roster(admin).refuseRoles(roles));
        if (bad.isPresent() || name.isBlank() || name.length() > SecurityEvent.TEXT_CHARACTERS_MAX) {
            return new NotDone(bad.orElse("team.name-bad"));
        }
        if (members().size() + expected().size() >= PEOPLE_MAX) {
            return new NotDone("team.full");
        }
        if (!invitationService.isFree(login)) {
            return new NotDone("team.login-taken");
        }
        if (roles.contains(Role.BRAND_ADMIN) || roles.contains(Role.OPERATOR)) {
            RequestOrigin.requirePerson();
        }
        Invitee guest = new Invitee(login, name.strip(), roles, roles.contains(Role.BRAND_ADMIN));
        Change change = to.isPresent()
                ? invitationService
                        .send(admin, guest, to.get())
                        .<Change>map(NotDone::new)
                        .orElseGet(Done::new)
                : new Invited(invitationService.invite(admin.organisation(), guest, admin.accountId()));
        if (!(change instanceof NotDone)) {
            log.record(admin, SecurityEvent.Kind.INVITED, login + " " + Account.written(roles));
        }
        return change;
    }

    /** Ends the invitation for this sign-in name. */
    public Change withdraw(String login) {
        SignedInUser admin = leader();
        if (!invitationService.withdraw(admin.organisation(), login)) {
            return new NotDone("team.unknown");
        }
        log.record(admin, SecurityEvent.Kind.WITHDRAWN, login);
        return new Done();
    }

    public Change changeRoles(String id, Set<Role> roles) {
        return change(
                id,
                SecurityEvent.Kind.ROLES,
                Account.written(roles),
                (roster, account) ->
                        account.federated() ? Optional.of("provider.decides") : roster.refuse(account.id(), roles),
                account -> account.takeRoles(roles));
    }

    public Change disable(String id) {
        return change(
                id,
                SecurityEvent.Kind.DISABLED,
                "",
                (roster, account) -> roster.refuseDisabling(account.id()),
                account -> accountService.disable(account));
    }

    public Change enable(String id) {
        return change(
                id, SecurityEvent.Kind.ENABLED, "", (roster, account) -> Optional.empty(), account -> account.enable());
    }

    /** Whether administrators are appointed; in a brand the role makes them. */
    public boolean appoints() {
        return databases.inControlTransaction(() -> accountOrganisationRepository.kindOf(user.required()))
                == Organisation.Kind.PARTNER;
    }

    /** Makes a person of a partner one of its administrators, or ends that. */
    public Change appoint(String id, boolean leads) {
        return change(
                id,
                leads ? SecurityEvent.Kind.ADMINISTRATOR : SecurityEvent.Kind.APPOINTMENT_ENDED,
                "",
                (roster, account) -> account.federated()
                        ? Optional.of("provider.without")
                        : roster.refuseAppointment(account.id(), account.roles(), leads),
                account -> account.asAdministrator(leads).endSessions());
    }

    /** Erases the name, the sign-in name and the mail address of a disabled account, which cannot be enabled afterwards. */
    public Change erase(String id) {
        return change(
                id,
                SecurityEvent.Kind.PERSON_ERASED,
                "",
                (roster, account) -> roster.refuseErasure(account.disabled()),
                accountService::erase);
    }

    private interface Check {
        Optional<String> refuse(AccountRoster roster, Account account);
    }

    private Change change(String id, SecurityEvent.Kind kind, String to, Check check, Consumer<Account> act) {
        SignedInUser admin = leader();
        RequestOrigin.requireRecentFactor();
        StringBuilder login = new StringBuilder();
        Optional<String> refused = databases.inControlTransaction(() -> {
            login.setLength(0);
            // a lock on the organisation's row, so that two simultaneous changes cannot remove the last administrator
            accountOrganisationRepository.lockOrganisation(admin.organisationId());
            Optional<Account> found = accountRepository
                    .lock(id)
                    .filter(account ->
                            !account.closed() && account.organisationId().equals(admin.organisationId()));
            Optional<String> why =
                    found.isEmpty() ? Optional.of("team.unknown") : check.refuse(roster(admin), found.get());
            if (why.isEmpty()) {

                apply(admin, found.orElseThrow(), act);
                login.append(found.orElseThrow().login());
            }
            return why;
        });
        if (refused.isPresent()) {
            return new NotDone(refused.get());
        }
        accountService.changed(id);
        log.record(admin, kind, (login + " " + to).strip());
        return new Done();
    }

    private void apply(SignedInUser admin, Account account, Consumer<Account> act) {
        boolean heldOffice = account.holdsOffice();
        boolean hadRole = account.roles().contains(Role.BRAND_ADMIN);
        act.accept(account);
        if (!heldOffice && account.holdsOffice()) {
            RequestOrigin.requirePerson();
        }
        accountService.endWhatOutlasts(account, heldOffice);
        if (!hadRole && account.roles().contains(Role.BRAND_ADMIN)) {
            databases.afterCommit(() -> log.record(admin, SecurityEvent.Kind.ADMINISTRATOR, account.login()));
        }
    }

    /** The signed-in administrator; throws {@link AccessDeniedException} for other people. */
    public SignedInUser leader() {
        if (!mayLead()) {
            throw new AccessDeniedException("only an administrator of the organisation changes its team");
        }
        return user.required();
    }

    private AccountRoster roster(SignedInUser who) {
        return new AccountRoster(
                accountOrganisationRepository.kindOf(who),
                accountRepository.ofOrganisation(who.organisation()).stream()
                        .map(a -> new AccountRoster.Place(a.id(), a.roles(), a.leads(), a.disabled()))
                        .toList());
    }
}
