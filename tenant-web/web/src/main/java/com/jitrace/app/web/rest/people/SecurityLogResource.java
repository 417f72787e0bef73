package com.jitrace.app.web.rest.people;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLogService;
import com.jitrace.app.web.rest.RequestValidation;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** The security log of the caller's organisation. */
@Path("people/security-log")
@Produces("application/json")
@RequestScoped
@Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.AUDITOR, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK})
public class SecurityLogResource {
    private static final Jsonb JSONB = JsonbBuilder.create();

    public record SecurityLogEntry(
            long id,
            SecurityEvent.Kind kind,

            @Schema(description = "The name of the person or program that did it")
            String who,

            @Schema(description = "The id of its account") String account,

            @Schema(description = "The person or thing concerned; empty when it is the actor")
            String subject,

            @Schema(description = "Milliseconds since 1970") long at,

            @Schema(description = "The client's address; empty for background work")
            String address,

            @Schema(
                    description =
                            "Chains it to the entry before (docs/spec/formats.md); empty in entries older than the chain of hashes")
            String hash) {

        static SecurityLogEntry of(SecurityEvent event) {
            return new SecurityLogEntry(
                    event.id(),
                    event.kind(),
                    event.who(),
                    event.accountId(),
                    event.subject(),
                    event.at(),
                    event.address(),
                    event.hash());
        }
    }

    @Inject
    private SecurityLogService securityLogService;

    @GET
    @Operation(
            operationId = "searchSecurityLog",
            summary = "Search the security log",
            description = "Newest first, " + SecurityLogService.ROWS_MAX + " in an answer.")
    public List<SecurityLogEntry> search(
            @QueryParam("q") @DefaultValue("") @Parameter(description = "Part of a name, subject or address")
                    String words,
            @QueryParam("kind") @DefaultValue("") @Parameter(description = "Only entries of this kind") String kind,
            @QueryParam("before") @Parameter(description = "Only entries that are older than the one with this id")
                    long before) {
        RequestValidation.requireOneOf(
                "kind",
                kind,
                Stream.of(SecurityEvent.Kind.values()).map(Enum::name).toList());
        return securityLogService
                .find(words, kind, before > 0 ? before : Long.MAX_VALUE, SecurityLogService.ROWS_MAX)
                .stream()
                .map(SecurityLogEntry::of)
                .toList();
    }

    @GET
    @Path("export")
    @Produces("*/*")
    @Operation(operationId = "exportSecurityLog", summary = "Download the whole security log")
    @APIResponse(
            responseCode = "200",
            description = "Oldest first, one SecurityLogEntry as JSON in each line",
            content = @Content(mediaType = "application/jsonl"))
    public Response export() {
        Iterable<List<SecurityEvent>> portions = securityLogService.all();
        StreamingOutput lines = out -> {
            for (List<SecurityEvent> portion : portions) {
                for (SecurityEvent event : portion) {
                    out.write((JSONB.toJson(SecurityLogEntry.of(event)) + "\n").getBytes(StandardCharsets.UTF_8));
                }
            }
        };
        return Response.ok(lines, "application/jsonl")
                .header("Content-Disposition", "attachment; filename=\"security-log.jsonl\"")
                .build();
    }
}
