package com.jitrace.app.web.rest.consumer;

import com.jitrace.app.consumer.ownership.OwnerBackupService;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.security.address.AnonymousRateLimits;
import com.jitrace.app.web.security.address.ClientAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** Owners' encrypted lists. A name is sent in the body, because URLs are logged. */
@Path("shelves")
@Produces("application/json")
@RequestScoped
public class OwnerBackupsResource {
    public record ShelfRequest(
            @Schema(description = "64 hex digits (docs/spec/owners.md)")
            String name,

            @Schema(description = "The encrypted list, in base64")
            String content) {}

    public record ShelfName(
            @Schema(description = "64 hex digits (docs/spec/owners.md)")
            String name) {}

    public record ShelfContent(
            @Schema(description = "The encrypted list, in base64; empty when there is none")
            String content) {}

    @Inject
    private OwnerBackupService ownerBackupService;

    @Inject
    private AnonymousRateLimits visitors;

    @Inject
    private HttpServletRequest http;

    @POST
    @Consumes("application/json")
    @Operation(operationId = "writeShelf", summary = "Store an owner's encrypted list of items")
    public void write(ShelfRequest request) {
        String name = request.name();
        int stored = ownerBackupService.read(name).map(String::length).orElse(0);
        if (stored == 0) {
            OwnerRequestSupport.unlessTooSoon(visitors.makeShelf(ClientAddress.of(http)));
        }
        int growth = Math.min(request.content().length(), OwnerBackupService.CONTENT_CHARACTERS_MAX) - stored;
        OwnerRequestSupport.unlessTooSoon(visitors.writeShelf(ClientAddress.of(http), growth));
        OwnerBackupService.Outcome outcome = ownerBackupService.write(name, request.content());
        if (outcome == OwnerBackupService.Outcome.FULL) {
            throw RequestValidation.refuse(
                    "SHELF",
                    "The space for owners' lists is used up. The stored list is unchanged; tell the operator.");
        } else if (outcome == OwnerBackupService.Outcome.MALFORMED) {
            throw RequestValidation.refuse(
                    "SHELF",
                    "A name has 64 hex digits, a content up to " + OwnerBackupService.CONTENT_CHARACTERS_MAX
                            + " characters of base64.");
        }
    }

    @POST
    @Path("readings")
    @Consumes("application/json")
    @Operation(operationId = "readShelf", summary = "Fetch an owner's encrypted list of items")
    public ShelfContent read(ShelfName request) {
        return new ShelfContent(ownerBackupService.read(request.name()).orElse(""));
    }
}
