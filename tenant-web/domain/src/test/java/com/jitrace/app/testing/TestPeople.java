package com.jitrace.app.testing;

import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.InvitationService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.account.TeamService;
import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.notification.UserNotificationReader;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.session.UserSessionStore;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;

/** Colleagues who came in by invitation, and requests from other addresses. */
public final class TestPeople {
    public static final String PASSWORD = "seven plain words of a colleague";
    private static final TestApplication APPLICATION = TestApplication.running();

    private TestPeople() {}

    public static String invite(SignedInUser by, String login, Role role) {
        return ((TeamService.Invited) APPLICATION.as(
                        by, () -> APPLICATION.the(TeamService.class).invite(login, login, Set.of(role))))
                .token();
    }

    public static SignedInUser join(String token) {
        InvitationService.Joined joined = (InvitationService.Joined)
                APPLICATION.the(InvitationService.class).accept(token, PASSWORD);
        return APPLICATION.the(AccountService.class).byLogin(joined.login()).orElseThrow();
    }

    public static SignedInUser colleague(SignedInUser of, String login, Role role) {
        return join(invite(of, login, role));
    }

    /** Returns the hash by which the session is kept. */
    public static String newSession(SignedInUser who) {
        String hash = SecretTokens.sha256(UUID.randomUUID().toString());
        int version = APPLICATION
                .the(AccountService.class)
                .standing(who.accountId())
                .orElseThrow()
                .version();
        APPLICATION
                .the(UserSessionStore.class)
                .keep(
                        hash,
                        new UserSessionStore.Kept(
                                who.accountId(), version, APPLICATION.clock().millis()));
        return hash;
    }

    /** Works as a person who has just signed in. */
    public static <T> T inNewSession(SignedInUser who, Supplier<T> work) {
        return inSession(who, newSession(who), work);
    }

    public static <T> T inSession(SignedInUser who, String session, Supplier<T> work) {
        try (RequestOrigin.Visit visit = new RequestOrigin("", session, false, "").enter()) {
            return APPLICATION.as(who, work);
        }
    }

    public static AccountService.SignIn signInFrom(String address, String login, String password) {
        try (RequestOrigin.Visit visit = new RequestOrigin(address).enter()) {
            return APPLICATION.the(AccountService.class).signIn(login, password);
        }
    }

    /** Kind and argument of the person's unseen notifications. */
    public static List<String> news(SignedInUser who) {
        return APPLICATION.as(who, APPLICATION.the(UserNotificationReader.class)::unseen).stream()
                .map(one -> one.kind() + " " + one.argument())
                .toList();
    }
}
