package com.jitrace.app.organisation.signon;

import com.nimbusds.oauth2.sdk.Scope;
import java.util.Map;

/** The providers that need more than the standard's defaults; each has the text {@code provider.kind.<name>}. */
public enum IdentityProviderKind {
    OTHER(""),
    /** Its standard server puts groups only into UserInfo. */
    OKTA("profile groups offline_access"),
    /** Its UserInfo has no groups. */
    ENTRA("profile offline_access"),
    /** It has no groups, and refuses the scope {@code offline_access}. */
    GOOGLE("profile email");

    private final String neededScopes;

    IdentityProviderKind(String neededScopes) {
        this.neededScopes = neededScopes;
    }

    Scope scope(String further) {
        Scope scope = Scope.parse("openid " + neededScopes + " " + further);
        if (this == GOOGLE) {
            scope.remove(new Scope.Value("offline_access"));
        }
        return scope;
    }

    /** Google gives a refresh token only with both, because it gives one for each consent. */
    Map<String, String> parameters() {
        return this == GOOGLE ? Map.of("access_type", "offline", "prompt", "consent") : Map.of();
    }

    boolean repeatsScopeAtRefresh() {
        return this == OKTA || this == ENTRA;
    }

    boolean needsUserInfo() {
        return this == OKTA || this == GOOGLE;
    }
}
