package com.jitrace.app.governance;

import com.jitrace.app.organisation.account.InvitationService;
import com.jitrace.app.organisation.account.Invitee;
import com.jitrace.app.organisation.account.PasswordLinkService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Invites the first operators of an installation by links, one for each operator's key that this server keeps. There is no signed-in user who could
 * ask for them, so they are written into the data folder; a person who can read that folder passes them on.
 */
@ApplicationScoped
public class OperatorInvitationService {
    /** Sign-in name of the first operator when this server keeps no operator's key. */
    private static final String ONLY = "operator";

    private final OrganisationDirectory organisationDirectory;
    private final InvitationService invitationService;
    private final PasswordLinkService passwordLinkService;
    private final OperatorKeys keys;

    @Inject
    OperatorInvitationService(
            OrganisationDirectory organisationDirectory,
            InvitationService invitationService,
            PasswordLinkService passwordLinkService,
            OperatorKeys keys) {
        this.organisationDirectory = organisationDirectory;
        this.invitationService = invitationService;
        this.passwordLinkService = passwordLinkService;
        this.keys = keys;
    }

    /**
     * The tokens of the links that operators have not used yet, by sign-in name; empty when all have an account.
     *
     * @param name for the operators' organisation, if there is none yet
     * @param before tokens from an earlier start; valid ones are kept
     */
    public Map<String, String> tokens(String name, Map<String, String> before) {
        Map<String, String> tokens = new TreeMap<>();
        for (String login : expected(before)) {
            if (!invitationService.hasAccount(login)) {
                tokens.put(login, good(login, before).orElseGet(() -> invite(name, login)));
            }
        }
        return tokens;
    }

    /**
     * The tokens of links with which operators can choose a new password, by sign-in name. Other operators cannot create them, because one person
     * could then sign with two accounts.
     *
     * @param asked sign-in names that were written into the data folder since the last start
     * @param before tokens from an earlier start; valid ones are kept
     */
    public Map<String, String> passwordTokens(Set<String> asked, Map<String, String> before) {
        Map<String, String> tokens = new TreeMap<>(before);
        tokens.entrySet()
                .removeIf(known -> passwordLinkService
                        .login(known.getValue())
                        .filter(known.getKey()::equals)
                        .isEmpty());
        asked.forEach(login -> passwordLinkService.makeForOperator(login).ifPresent(token -> tokens.put(login, token)));
        return tokens;
    }

    private List<String> expected(Map<String, String> before) {
        List<String> logins = keys.logins();
        if (!logins.isEmpty()) {
            return logins;
        }
        return operators().isEmpty() || before.containsKey(ONLY) ? List.of(ONLY) : List.of();
    }

    private Optional<String> good(String login, Map<String, String> before) {
        return Optional.ofNullable(before.get(login))
                .filter(token -> invitationService
                        .look(token)
                        .filter(welcome -> welcome.login().equals(login))
                        .isPresent());
    }

    private String invite(String name, String login) {
        OrganisationId home = operators()
                .orElseGet(() -> organisationDirectory.register(Organisation.Kind.OPERATOR, name, null, ""))
                .id();
        return invitationService.invite(
                home, new Invitee(login, login, Set.of(Role.OPERATOR), true), InvitationService.BY_THE_INSTALLATION);
    }

    private Optional<Organisation> operators() {
        return organisationDirectory.all().stream()
                .filter(organisation -> organisation.kind() == Organisation.Kind.OPERATOR)
                .findFirst();
    }
}
