package com.jitrace.app.web.rest.customer;

import com.jitrace.app.governance.branddomain.ServedDomainCache;
import com.jitrace.app.web.rest.RequestValidation;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import org.eclipse.microprofile.openapi.annotations.Operation;

/** Tells a proxy for which names it may get a certificate. */
@Path("served-domains")
@Produces("application/json")
@RequestScoped
public class ServedDomainsResource {
    public record ServedName(String name) {}

    @Inject
    private ServedDomainCache servedDomainCache;

    @GET
    @Operation(operationId = "findServedDomain", summary = "Ask whether a domain is validated")
    public ServedName find(@QueryParam("domain") @DefaultValue("") String domain) {
        return new ServedName(servedDomainCache
                .find(domain)
                .orElseThrow(RequestValidation::notFound)
                .name());
    }
}
