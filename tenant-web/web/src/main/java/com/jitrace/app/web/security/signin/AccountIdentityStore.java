package com.jitrace.app.web.security.signin;

import com.jitrace.app.limit.NoFreeSlotException;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.ApiKeyAuthenticator;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInPrincipal;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.security.enterprise.credential.Credential;
import jakarta.security.enterprise.credential.UsernamePasswordCredential;
import jakarta.security.enterprise.identitystore.CredentialValidationResult;
import jakarta.security.enterprise.identitystore.IdentityStore;
import java.util.stream.Collectors;

/** Checks passwords and API keys for the container. */
@ApplicationScoped
public class AccountIdentityStore implements IdentityStore {
    private final AccountService accountService;
    private final SignInDelayReason signInDelayReason;
    private final ApiKeyAuthenticator apiKeyAuthenticator;

    @Inject
    AccountIdentityStore(
            AccountService accountService,
            SignInDelayReason signInDelayReason,
            ApiKeyAuthenticator apiKeyAuthenticator) {
        this.accountService = accountService;
        this.signInDelayReason = signInDelayReason;
        this.apiKeyAuthenticator = apiKeyAuthenticator;
    }

    @Override
    public CredentialValidationResult validate(Credential credential) {
        if (credential instanceof PasswordlessCredential proven) {
            return valid(new SignedInPrincipal(proven.who()));
        }
        if (credential instanceof UsernamePasswordCredential typed) {
            return signIn(typed);
        }
        return credential instanceof ApiKeyCredential presented
                ? apiKeyAuthenticator
                        .holder(presented.key())
                        .map(holder -> valid(new SignedInPrincipal(holder.who(), holder.scopes(), holder.keyLine())))
                        .orElse(CredentialValidationResult.INVALID_RESULT)
                : CredentialValidationResult.NOT_VALIDATED_RESULT;
    }

    private CredentialValidationResult signIn(UsernamePasswordCredential typed) {
        try {
            AccountService.SignIn outcome = accountService.signIn(typed.getCaller(), typed.getPasswordAsString());
            if (outcome instanceof AccountService.Welcome welcome) {
                return valid(new SignedInPrincipal(welcome.who()));
            } else if (outcome instanceof AccountService.WaitFirst wait) {
                signInDelayReason.of(wait.seconds());
            }
        } catch (NoFreeSlotException busy) {
            signInDelayReason.because(busy);
        }
        return CredentialValidationResult.INVALID_RESULT;
    }

    private static CredentialValidationResult valid(SignedInPrincipal caller) {
        return new CredentialValidationResult(
                caller, caller.signedIn().roles().stream().map(Role::name).collect(Collectors.toSet()));
    }
}
