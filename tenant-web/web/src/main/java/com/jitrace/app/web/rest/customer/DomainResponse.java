package com.jitrace.app.web.rest.customer;

import com.jitrace.app.governance.branddomain.BrandDomain;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(name = "DomainAnswer")
public record DomainResponse(
        String name,

        @Schema(description = "For the TXT record of _jitrace.NAME")
        String token,

        BrandDomain.DomainState state) {
    static DomainResponse of(BrandDomain domain) {
        return new DomainResponse(domain.getName(), domain.getToken(), domain.getState());
    }
}
