package com.jitrace.app.web.security;

import com.jitrace.app.organisation.account.Scope;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether an API key's scopes allow a request, by its path. Changes at a path that is not listed need {@link Scope#ALL}, so that new
 * resources are closed to restricted keys by default. Roles are checked separately.
 */
final class KeyScopes {
    private static final Map<String, Scope> CHANGES = Map.ofEntries(
            Map.entry("products", Scope.CATALOGUE),
            Map.entry("pictures", Scope.CATALOGUE),
            Map.entry("media", Scope.CATALOGUE),
            Map.entry("notices", Scope.READ),
            Map.entry("parts", Scope.CATALOGUE),
            Map.entry("allotments", Scope.CODES),
            Map.entry("supplies", Scope.CODES),
            Map.entry("partrecords", Scope.CAPTURE),
            Map.entry("partfiles", Scope.CAPTURE),
            Map.entry("delegations", Scope.PARTNERS),
            Map.entry("batches", Scope.CODES),
            Map.entry("exports", Scope.CODES),
            Map.entry("jobs", Scope.CODES),
            Map.entry("releases", Scope.CAPTURE),
            Map.entry("shipments", Scope.CAPTURE),
            Map.entry("receipts", Scope.CAPTURE),
            Map.entry("sales", Scope.CAPTURE),
            Map.entry("returns", Scope.CAPTURE),
            Map.entry("packings", Scope.CAPTURE),
            Map.entry("unpackings", Scope.CAPTURE),
            Map.entry("corrections", Scope.CAPTURE),
            Map.entry("assemblies", Scope.CAPTURE),
            Map.entry("imports", Scope.CAPTURE),
            Map.entry("gates", Scope.CAPTURE),
            Map.entry("scans", Scope.CAPTURE),
            Map.entry("holds", Scope.CAPTURE),
            Map.entry("items", Scope.READ),
            Map.entry("partners", Scope.PARTNERS));
    private static final int AREA = 3;
    private static final String CODE_LISTS = "/api/v1/exports";

    private KeyScopes() {}

    /** @param presented the scopes of the key in the request, or null when there is none */
    static Optional<Refusal> refuse(RequestFacts asked, @Nullable Object presented) {
        if (!(presented instanceof Set<?> scopes)) {
            return Optional.empty();
        }
        if (!asked.forProgram()) {
            return refused("An API key is for programs: use it under /api/.");
        }
        Scope needed = needed(asked);
        return scopes.contains(Scope.ALL) || scopes.contains(needed)
                ? Optional.empty()
                : refused("This key is not for that; it needs the scope " + needed + ".");
    }

    static Scope needed(RequestFacts asked) {
        String[] parts = asked.path().split("/");
        if (asked.reads()) {
            return asked.path().startsWith(CODE_LISTS) ? Scope.CODES : Scope.READ;
        }
        return parts.length > AREA ? CHANGES.getOrDefault(parts[AREA], Scope.ALL) : Scope.ALL;
    }

    private static Optional<Refusal> refused(String detail) {
        return Optional.of(Refusal.of(new Problem(403, "SCOPE", "Not what this key is for", detail)));
    }
}
