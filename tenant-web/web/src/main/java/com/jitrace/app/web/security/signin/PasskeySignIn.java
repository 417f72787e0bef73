package com.jitrace.app.web.security.signin;

import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.factor.PasskeySignInService;
import com.jitrace.app.organisation.factor.SessionAssuranceService;
import com.jitrace.app.web.security.SessionGuard;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Optional;

/** Signs users in with a passkey. */
@RequestScoped
public class PasskeySignIn {
    private final PasskeySignInService passkeySignInService;
    private final SignInFlow signInFlow;
    private final SessionAssuranceService sessionAssuranceService;

    @Inject
    PasskeySignIn(
            PasskeySignInService passkeySignInService,
            SignInFlow signInFlow,
            SessionAssuranceService sessionAssuranceService) {
        this.passkeySignInService = passkeySignInService;
        this.signInFlow = signInFlow;
        this.sessionAssuranceService = sessionAssuranceService;
    }

    /** A passkey is both factors: the device, and what unlocks it. It cannot be guessed, so it is never delayed. */
    public boolean signIn(HttpServletRequest request, HttpServletResponse response, String answer) {
        Optional<SignedInUser> recognised = passkeySignInService.signIn(answer);
        recognised.ifPresent(who -> {
            signInFlow.admit(request, response, who);
            sessionAssuranceService.confirm(SessionGuard.name(request));
        });
        return recognised.isPresent();
    }
}
