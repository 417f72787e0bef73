package com.jitrace.app.web.rest.customer;

import com.jitrace.app.governance.branddomain.BrandDomain;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

public record DomainAnswer(
        String name,

        @Schema(description = "For the TXT record of _jitrace.NAME")
        String token,

        BrandDomain.DomainState state) {
    static DomainAnswer of(BrandDomain domain) {
        return new DomainAnswer(domain.getName(), domain.getToken(), domain.getState());
    }
}
