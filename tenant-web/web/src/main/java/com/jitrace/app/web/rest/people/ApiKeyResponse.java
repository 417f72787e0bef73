package com.jitrace.app.web.rest.people;

import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.ApiKeyService;
import java.util.Comparator;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(name = "ApiKeyAnswer", description = "An API key without its secret")
public record ApiKeyResponse(
        String id,
        String label,
        List<ApiKeyScope> scopes,

        @Schema(description = "Its end, in milliseconds since 1970")
        long until,

        boolean revoked,

        @Schema(description = "A REPLACED key works until its end; a SUSPENDED one waits after a restore")
        ApiKeyService.State state,

        @Schema(description = "A sign-in name") String owner,

        @Schema(description = "The last use in milliseconds since 1970, to the minute; 0 when none is known")
        long usedAt,

        @Schema(description = "Whether two administrators have allowed it to read codes in EPCIS")
        boolean readsCodes) {

    static ApiKeyResponse of(ApiKeyService.Key key, boolean readsCodes) {
        List<ApiKeyScope> scopes = key.scopes().stream()
                .sorted(Comparator.comparing(ApiKeyScope::name))
                .toList();
        return new ApiKeyResponse(
                key.id(),
                key.label(),
                scopes,
                key.expiresAt(),
                key.state() == ApiKeyService.State.REVOKED,
                key.state(),
                key.owner(),
                key.usedAt(),
                readsCodes);
    }
}
