package com.jitrace.app.web.console.account;

import com.jitrace.app.organisation.account.ApiKeyService;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.PasswordResetService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.TeamService;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import com.jitrace.app.organisation.mail.MailRecipient;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The users of the organisation and their roles. */
@Named
@RequestScoped
public class TeamPage {
    private final TeamService teamService;
    private final CurrentUser user;
    private final ConsolePageContext consolePageContext;
    private String login = "";
    private String name = "";
    private List<String> roles = List.of();
    private String member = "";
    private String mail = "";
    private String link = "";
    private String helped = "";
    private String passwordLink = "";

    @Inject
    private PasswordResetService passwordResetService;

    @Inject
    private ApiKeyService apiKeyService;

    @Inject
    @SuppressWarnings("NullAway.Init")
    TeamPage(TeamService teamService, CurrentUser user, ConsolePageContext consolePageContext) {
        this.teamService = teamService;
        this.user = user;
        this.consolePageContext = consolePageContext;
    }

    public record Row(
            String id,
            String login,
            String name,
            String roles,
            boolean disabled,
            boolean helpable,
            boolean appointed,
            boolean appointable) {}

    /** An invited person without an account yet. */
    public record Expected(String login, String name, String roles, String until, String invitedBy) {}

    public record Choice(String id, String label) {}

    public boolean isLeader() {
        return teamService.mayLead();
    }

    /** The reference with which other organisations can name this one. */
    public String reference() {
        return user.required().organisationId();
    }

    public List<Row> members() {
        Set<String> helpable = passwordResetService.helpable();
        boolean appoints = teamService.appoints();
        return teamService.members().stream()
                .map(m -> new Row(
                        m.id(),
                        m.login(),
                        m.name(),
                        words(m.roles()),
                        m.disabled(),
                        helpable.contains(m.id()),
                        appoints && m.leads(),
                        appoints && helpable.contains(m.id()) && !m.roles().contains(Role.AUDITOR)))
                .toList();
    }

    public List<Expected> expected() {
        return teamService.expected().stream()
                .map(e -> new Expected(
                        e.login(), e.name(), words(e.roles()), consolePageContext.minute(e.until()), e.invitedBy()))
                .toList();
    }

    public List<Choice> choices() {
        return teamService.roles().stream()
                .sorted()
                .map(role -> new Choice(role.name(), consolePageContext.say("role." + role.name())))
                .toList();
    }

    private String words(Collection<Role> held) {
        return held.stream()
                .sorted()
                .map(role -> consolePageContext.say("role." + role.name()))
                .collect(Collectors.joining(", "));
    }

    public @Nullable String invite() {
        Optional<MailRecipient> to =
                MailRecipient.read(mail, consolePageContext.text().language());
        if (to.isEmpty() && !mail.isBlank()) {
            return consolePageContext.refuseAt("mail", consolePageContext.say("mail.address-bad"));
        }
        TeamService.Change outcome = teamService.invite(login.trim(), name.trim(), chosen(), to);
        if (outcome instanceof TeamService.Invited invited) {
            link = consolePageContext.site() + SecretLinkPurpose.INVITATION.address(invited.token());
            return null;
        }
        return told(outcome, "team.mailed");
    }

    public @Nullable String withdraw(String invited) {
        return told(teamService.withdraw(invited), "team.withdrawn");
    }

    public List<ApiKeyService.Key> keys() {
        return isLeader() ? apiKeyService.ofOrganisation() : List.of();
    }

    public @Nullable String revoke(String id) {
        return apiKeyService.revokeAny(id)
                ? consolePageContext.go("team", "keys.revoked")
                : consolePageContext.refuse(consolePageContext.say("keys.unknown"));
    }

    /** The link of the new invitation; shown only in this answer. */
    public String link() {
        return link;
    }

    /** Creates a link with which a colleague who lost the password can choose a new one. */
    public @Nullable String help(String id) {
        PasswordResetService.Help outcome = passwordResetService.helpColleague(id);
        if (outcome instanceof PasswordResetService.Link made) {
            helped = made.login();
            passwordLink = consolePageContext.site() + SecretLinkPurpose.PASSWORD.address(made.token());
            return null;
        }
        return consolePageContext.refuse(consolePageContext.say(((PasswordResetService.NoLink) outcome).code()));
    }

    /** The sign-in name for which the password link was created. */
    public String helped() {
        return helped;
    }

    /** The new password link; shown only in this answer. */
    public String passwordLink() {
        return passwordLink;
    }

    public @Nullable String changeRoles() {
        return told(teamService.changeRoles(member, chosen()), "team.changed");
    }

    public @Nullable String disable(String id) {
        return told(teamService.disable(id), "team.disabled");
    }

    public @Nullable String enable(String id) {
        return told(teamService.enable(id), "team.enabled");
    }

    public @Nullable String appoint(String id) {
        return told(teamService.appoint(id, true), "team.changed");
    }

    public @Nullable String dismiss(String id) {
        return told(teamService.appoint(id, false), "team.changed");
    }

    public List<TeamService.Member> erasable() {
        return user.required().has(Role.OPERATOR)
                ? List.of()
                : teamService.members().stream()
                        .filter(TeamService.Member::disabled)
                        .toList();
    }

    public @Nullable String erase() {
        return told(teamService.erase(member), "team.erased");
    }

    private @Nullable String told(TeamService.Change outcome, String key) {
        return outcome instanceof TeamService.NotDone not
                ? consolePageContext.refuse(consolePageContext.say(not.code()))
                : consolePageContext.go("team", key);
    }

    private Set<Role> chosen() {
        Set<String> known = teamService.roles().stream().map(Role::name).collect(Collectors.toSet());
        return roles.stream()
                .filter(known::contains)
                .map(Role::valueOf)
                .collect(Collectors.toCollection(() -> EnumSet.noneOf(Role.class)));
    }

    public List<String> getRoles() {
        return roles;
    }

    public void setRoles(List<String> roles) {
        this.roles = List.copyOf(roles);
    }

    public String getLogin() {
        return login;
    }

    public void setLogin(@Nullable String login) {
        this.login = login == null ? "" : login;
    }

    public String getName() {
        return name;
    }

    public void setName(@Nullable String name) {
        this.name = name == null ? "" : name;
    }

    public String getMember() {
        return member;
    }

    public void setMember(@Nullable String member) {
        this.member = member == null ? "" : member;
    }

    public String getMail() {
        return mail;
    }

    public void setMail(@Nullable String mail) {
        this.mail = mail == null ? "" : mail;
    }
}
