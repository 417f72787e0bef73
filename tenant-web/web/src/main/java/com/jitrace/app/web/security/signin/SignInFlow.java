package com.jitrace.app.web.security.signin;

import com.jitrace.app.limit.NoFreeSlotException;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.account.UserActionChannel;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.security.SessionGuard;
import com.jitrace.app.web.security.address.AnonymousRateLimits;
import com.jitrace.app.web.security.address.ClientAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Optional;

/** Signs users in and out, and keeps the language that they choose. */
@RequestScoped
public class SignInFlow {
    public sealed interface Outcome permits Welcome, Wrong, Wait {}

    public record Welcome() implements Outcome {}

    /** The name or the password is wrong; the answer does not tell which. */
    public record Wrong() implements Outcome {}

    /** The next attempt is possible after this many seconds. */
    public record Wait(long seconds) implements Outcome {}

    private final AccountService accountService;
    private final SessionGuard sessions;
    private final CurrentUser currentUser;
    private final AnonymousRateLimits rateLimits;

    @Inject
    SignInFlow(
            AccountService accountService,
            SessionGuard sessions,
            CurrentUser currentUser,
            AnonymousRateLimits rateLimits) {
        this.accountService = accountService;
        this.sessions = sessions;
        this.currentUser = currentUser;
        this.rateLimits = rateLimits;
    }

    /** Throws {@link NoFreeSlotException} if the server is too busy to check the password; such a try counts for nobody. */
    public Outcome signIn(HttpServletRequest request, HttpServletResponse response, String name, String password) {
        long wait = rateLimits.signIns().waitSeconds(ClientAddress.of(request));
        if (wait > 0) {
            return new Wait(wait);
        }
        AccountService.SignIn checked = accountService.signIn(name, password);
        if (checked instanceof AccountService.Welcome welcome) {
            admit(request, response, welcome.who());
            return new Welcome();
        }
        rateLimits.signIns().tried(ClientAddress.of(request));
        return checked instanceof AccountService.WaitFirst first && first.seconds() > 0
                ? new Wait(first.seconds())
                : new Wrong();
    }

    /** Begins a session for a person whom a use case has recognised. The rest of this request works for that person. */
    void admit(HttpServletRequest request, HttpServletResponse response, SignedInUser who) {
        sessions.begin(request, response, who);
        currentUser.actAs(who, UserActionChannel.REQUEST);
    }

    public void signOut(HttpServletRequest request, HttpServletResponse response) {
        sessions.end(request, response);
    }

    /** The language of {@code ?lang=} (which a cookie then keeps), else the cookie's, else the browser's. */
    public Language language(HttpServletRequest request, HttpServletResponse response) {
        Optional<Language> asked =
                Optional.ofNullable(request.getParameter("lang")).flatMap(Language::named);
        asked.ifPresent(language -> ChosenLanguage.keep(response, language));
        return asked.or(() -> ChosenLanguage.of(request))
                .orElseGet(() ->
                        Language.choose(Optional.empty(), Optional.ofNullable(request.getHeader("Accept-Language"))));
    }
}
