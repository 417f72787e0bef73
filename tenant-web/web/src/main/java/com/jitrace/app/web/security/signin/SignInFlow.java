package com.jitrace.app.web.security.signin;

import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.security.SessionGuard;
import com.jitrace.app.web.security.address.AnonymousRateLimits;
import com.jitrace.app.web.security.address.ClientAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.security.enterprise.AuthenticationStatus;
import jakarta.security.enterprise.SecurityContext;
import jakarta.security.enterprise.authentication.mechanism.http.AuthenticationParameters;
import jakarta.security.enterprise.credential.UsernamePasswordCredential;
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

    private final SecurityContext security;
    private final SessionGuard sessions;
    private final SignInDelayReason signInDelayReason;
    private final AnonymousRateLimits rateLimits;

    @Inject
    SignInFlow(
            SecurityContext security,
            SessionGuard sessions,
            SignInDelayReason signInDelayReason,
            AnonymousRateLimits rateLimits) {
        this.security = security;
        this.sessions = sessions;
        this.signInDelayReason = signInDelayReason;
        this.rateLimits = rateLimits;
    }

    public Outcome signIn(HttpServletRequest request, HttpServletResponse response, String name, String password) {
        long wait = rateLimits.signIns().waitSeconds(ClientAddress.of(request));
        if (wait > 0) {
            return new Wait(wait);
        }
        AuthenticationStatus status = security.authenticate(
                request,
                response,
                AuthenticationParameters.withParams().credential(new UsernamePasswordCredential(name, password)));
        if (status == AuthenticationStatus.SUCCESS) {
            return new Welcome();
        }
        signInDelayReason.throwIfBusy();
        rateLimits.signIns().tried(ClientAddress.of(request));
        return signInDelayReason.seconds() > 0 ? new Wait(signInDelayReason.seconds()) : new Wrong();
    }

    boolean admit(HttpServletRequest request, HttpServletResponse response, SignedInUser who) {
        return security.authenticate(
                        request,
                        response,
                        AuthenticationParameters.withParams().credential(new PasswordlessCredential(who)))
                == AuthenticationStatus.SUCCESS;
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
