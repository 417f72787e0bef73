package com.jitrace.app.web.rest.people;

import com.jitrace.app.exchange.epcis.reader.KeyCodeAccessService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.ApiKeyService;
import com.jitrace.app.organisation.account.ApiKeySettings;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.credential.SecretText;
import com.jitrace.app.web.rest.RequestValidation;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.validation.constraints.Max;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** The API keys of the signed-in user. */
@Path("people/keys")
@Produces("application/json")
@RequestScoped
@Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK})
public class ApiKeysResource {
    public record ApiKeyRequest(
            @Schema(type = SchemaType.ARRAY, implementation = ApiKeyScope.class)
            List<String> scopes,

            @Schema(description = "1 to 120 characters, to recognise it")
            String label,

            @Schema(description = "How long it is valid")
            @Max(value = ApiKeySettings.DAYS_MAX, message = "at most {value}")
            int days) {}

    public record KeyCodeAccessAsked(String approval) {}

    public record NewApiKey(
            @Schema(description = "The secret; it cannot be shown again")
            SecretText key) {}

    @Inject
    private ApiKeyService apiKeyService;

    @Inject
    private KeyCodeAccessService keyCodeAccessService;

    @GET
    @Operation(operationId = "listApiKeys", summary = "List one's own API keys")
    public List<ApiKeyResponse> own() {
        return apiKeyService.own().stream()
                .map(key -> ApiKeyResponse.of(key, keyCodeAccessService.readsCodes(key.id())))
                .toList();
    }

    @POST
    @Consumes("application/json")
    @Operation(operationId = "createApiKey", summary = "Create an API key")
    @APIResponseSchema(value = NewApiKey.class, responseCode = "201")
    public Response create(ApiKeyRequest request) {
        try {
            Set<ApiKeyScope> scopes =
                    request.scopes().stream().map(ApiKeyScope::valueOf).collect(Collectors.toSet());
            return apiKeyService
                    .create(new ApiKeySettings(request.label(), scopes, Duration.ofDays(request.days())))
                    .map(ApiKeysResource::created)
                    .orElseThrow(() -> RequestValidation.refuse("TOO_MANY_KEYS", "Revoke a key you do not use first."));
        } catch (IllegalArgumentException bad) {
            throw RequestValidation.refuse(
                    "KEY_FORM",
                    "A key has a label, scopes out of " + List.of(ApiKeyScope.values()) + " and up to "
                            + ApiKeySettings.DAYS_MAX + " days.");
        }
    }

    @DELETE
    @Path("{id}")
    @Operation(operationId = "revokeOwnApiKey", summary = "Revoke one's own API key")
    public void revokeOwn(@PathParam("id") String id) {
        if (!apiKeyService.revokeOwn(id)) {
            throw RequestValidation.notFound();
        }
    }

    @POST
    @Path("{id}/rotations")
    @Operation(
            operationId = "rotateApiKey",
            summary = "Create the successor of an API key",
            description = "The old key ends within 7 days.")
    @APIResponseSchema(value = NewApiKey.class, responseCode = "201")
    public Response rotate(@PathParam("id") String id) {
        return apiKeyService.rotate(id).map(ApiKeysResource::created).orElseThrow(RequestValidation::notFound);
    }

    @POST
    @Path("{id}/revocations")
    @Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK})
    @Operation(
            operationId = "revokeAnyApiKey",
            summary = "Revoke any API key of the organisation",
            description = "For administrators.")
    public void revokeAny(@PathParam("id") String id) {
        if (!apiKeyService.revokeAny(id)) {
            throw RequestValidation.notFound();
        }
    }

    @POST
    @Path("{id}/code-access")
    @Allowed(Role.BRAND_ADMIN)
    @Operation(
            operationId = "askKeyCodeAccess",
            summary = "Let an API key read codes in EPCIS",
            description =
                    "Another administrator must approve it. It covers the key's successors, routes and subscriptions.")
    @APIResponseSchema(value = KeyCodeAccessAsked.class, responseCode = "202")
    public Response allowCodes(@PathParam("id") String id) {
        return Response.accepted(keyCodeAccessService
                        .ask(id)
                        .map(KeyCodeAccessAsked::new)
                        .orElseThrow(RequestValidation::notFound))
                .build();
    }

    @DELETE
    @Path("{id}/code-access")
    @Allowed(Role.BRAND_ADMIN)
    @Operation(operationId = "endKeyCodeAccess", summary = "Stop an API key's reading of codes")
    public void stopCodes(@PathParam("id") String id) {
        if (!keyCodeAccessService.stop(id)) {
            throw RequestValidation.notFound();
        }
    }

    private static Response created(String key) {
        return Response.status(Response.Status.CREATED)
                .entity(new NewApiKey(new SecretText(key)))
                .build();
    }
}
