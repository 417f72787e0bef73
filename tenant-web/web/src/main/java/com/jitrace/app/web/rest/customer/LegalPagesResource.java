package com.jitrace.app.web.rest.customer;

import com.jitrace.app.governance.legal.LegalPageKind;
import com.jitrace.app.governance.legal.LegalPageService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.rest.RequestValidation;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The operators' terms, privacy notice, imprint and contact. */
@Path("legal-pages")
@Produces("application/json")
@RequestScoped
@Allowed(Role.OPERATOR)
public class LegalPagesResource {
    public record LegalPageFields(
            @Schema(description = "terms, privacy, imprint or contact")
            String kind,

            @Schema(description = "en or zh-CN") String language,

            @Schema(description = "Plain text, or only an address; empty removes the page")
            String content) {}

    @Inject
    private LegalPageService legalPageService;

    @GET
    @Operation(operationId = "listLegalPages", summary = "List the legal pages")
    public List<LegalPageFields> all() {
        return legalPageService.all().stream()
                .map(one -> new LegalPageFields(one.kind().id(), one.language().tag(), one.content()))
                .toList();
    }

    @POST
    @Consumes("application/json")
    @Operation(operationId = "publishLegalPage", summary = "Publish or remove a legal page")
    public List<LegalPageFields> publish(LegalPageFields page) {
        CustomerRequestChecks.require(legalPageService.publish(
                LegalPageKind.withId(page.kind())
                        .orElseThrow(() -> RequestValidation.wrongForm("kind", "terms, privacy, imprint or contact")),
                Language.named(page.language())
                        .orElseThrow(() -> RequestValidation.wrongForm("language", "en or zh-CN")),
                page.content()));
        return all();
    }
}
