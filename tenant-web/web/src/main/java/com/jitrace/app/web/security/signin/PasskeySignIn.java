package com.jitrace.app.web.security.signin;

import com.jitrace.app.organisation.factor.Assurances;
import com.jitrace.app.organisation.factor.SigningInByPasskey;
import com.jitrace.app.web.security.Sessions;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/** Signs users in with a passkey. */
@RequestScoped
public class PasskeySignIn {
    private final SigningInByPasskey passkeys;
    private final SigningIn signingIn;
    private final Assurances assurances;

    @Inject
    PasskeySignIn(SigningInByPasskey passkeys, SigningIn signingIn, Assurances assurances) {
        this.passkeys = passkeys;
        this.signingIn = signingIn;
        this.assurances = assurances;
    }

    /** A passkey is both factors: the device, and what unlocks it. It cannot be guessed, so it is never delayed. */
    public boolean signIn(HttpServletRequest request, HttpServletResponse response, String answer) {
        boolean welcome = passkeys.signIn(answer)
                .filter(who -> signingIn.admit(request, response, who))
                .isPresent();
        if (welcome) {
            assurances.confirm(Sessions.name(request));
        }
        return welcome;
    }
}
