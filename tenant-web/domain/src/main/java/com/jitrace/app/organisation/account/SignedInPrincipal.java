package com.jitrace.app.organisation.account;

import jakarta.security.enterprise.CallerPrincipal;
import java.util.Set;

/** The container's principal with our data of the user. */
public final class SignedInPrincipal extends CallerPrincipal {
    private static final long serialVersionUID = 1L;
    private final SignedInUser signedIn;

    private final Set<ApiKeyScope> scopes;
    private final String keyLine;

    public SignedInPrincipal(SignedInUser signedIn) {
        this(signedIn, Set.of(ApiKeyScope.ALL), "");
    }

    /** @param scopes what the API key can be used for */
    public SignedInPrincipal(SignedInUser signedIn, Set<ApiKeyScope> scopes, String keyLine) {
        super(signedIn.accountId());
        this.signedIn = signedIn;
        this.scopes = Set.copyOf(scopes);
        this.keyLine = keyLine;
    }

    public Set<ApiKeyScope> scopes() {
        return scopes;
    }

    public SignedInUser signedIn() {
        return signedIn;
    }

    /** "" without an API key. */
    public String keyLine() {
        return keyLine;
    }
}
