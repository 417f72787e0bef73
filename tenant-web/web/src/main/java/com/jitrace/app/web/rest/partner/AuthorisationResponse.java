package com.jitrace.app.web.rest.partner;

import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(name = "AuthorisationAnswer", description = "What a party may do, with what, where and when")
public record AuthorisationResponse(
        String id,

        @Schema(description = "Only among delegations: the party that gave it")
        Optional<String> by,

        @Schema(description = "The authorised party") String to,
        List<String> acts,
        @Schema(description = "Ids of products, or only *") List<String> products,

        @Schema(description = "ISO 3166-2 regions or ISO 3166-1 countries, or only *")
        List<String> regions,

        @Schema(description = "The first moment, in milliseconds since 1970")
        long from,

        @Schema(description = "The last moment, in milliseconds since 1970")
        long until,

        boolean revoked) {

    static AuthorisationResponse of(CertifiedAuthorisation one, Optional<String> by) {
        return new AuthorisationResponse(
                one.id(),
                by,
                one.toParty().value(),
                one.acts(),
                one.products(),
                one.regions(),
                one.from(),
                one.until(),
                one.revoked());
    }
}
