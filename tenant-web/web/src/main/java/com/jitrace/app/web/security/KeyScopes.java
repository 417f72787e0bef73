package com.jitrace.app.web.security;

import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import com.jitrace.app.web.security.operation.RestOperation;
import com.jitrace.app.web.security.operation.RestOperations;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks whether an API key's scopes allow a request; see {@link RequiredApiScope}. Roles are checked separately. */
final class KeyScopes {
    private final RestOperations operations;

    KeyScopes(RestOperations operations) {
        this.operations = operations;
    }

    /** @param presented the scopes of the key in the request, or null when there is none */
    Optional<HttpRefusal> refuse(HttpRequestGuardInput asked, @Nullable Object presented) {
        if (!(presented instanceof Set<?> scopes)) {
            return Optional.empty();
        }
        return asked.forProgram()
                ? refuseWithout(needed(asked), scopes)
                : refused("An API key is for programs: use it under /api/.");
    }

    ApiKeyScope needed(HttpRequestGuardInput asked) {
        if (EpcisPaths.contains(asked.path())) {
            return EpcisPaths.scope(asked);
        }

        return asked.among(operations)
                .map(RestOperation::scope)
                .orElse(asked.reads() ? ApiKeyScope.READ : ApiKeyScope.ALL);
    }

    static Optional<HttpRefusal> refuseWithout(ApiKeyScope needed, Set<?> scopes) {
        return scopes.contains(ApiKeyScope.ALL) || scopes.contains(needed)
                ? Optional.empty()
                : refused("This key is not for that; it needs the scope " + needed + ".");
    }

    private static Optional<HttpRefusal> refused(String detail) {
        return Optional.of(HttpRefusal.of(new Problem(403, "SCOPE", "Not what this key is for", detail)));
    }
}
