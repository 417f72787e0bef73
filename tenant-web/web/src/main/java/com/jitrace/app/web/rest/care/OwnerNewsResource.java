package com.jitrace.app.web.rest.care;

import com.jitrace.app.consumer.message.BrandNewsService;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Languages;
import com.jitrace.app.web.rest.RequestValidation;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The signed-in brand's news to owners. */
@Path("owner-news")
@Produces("application/json")
@RequestScoped
@Allowed(Role.BRAND_ADMIN)
public class OwnerNewsResource {
    public record OwnerNewsRequest(
            String title,
            String text,

            @Schema(description = "Only to owners of this product")
            Optional<String> product,

            @Schema(description = "Only to owners who use this language, like fr")
            Optional<String> language) {}

    public record SentOwnerNews(
            String title,
            String text,

            @Schema(description = "Phones and mail addresses")
            int recipients,

            @Schema(description = "Milliseconds since 1970") long sentAt) {}

    @Inject
    private BrandNewsService brandNewsService;

    @GET
    @Operation(operationId = "listOwnerNews", summary = "List the latest news to owners")
    public List<SentOwnerNews> newest() {
        return brandNewsService.newest().stream()
                .map(one -> new SentOwnerNews(one.title(), one.text(), one.recipients(), one.sentAt()))
                .toList();
    }

    @POST
    @Consumes("application/json")
    @Operation(operationId = "sendOwnerNews", summary = "Send news to owners who chose to get it")
    public void send(OwnerNewsRequest request) {
        Optional<Language> language = request.language()
                .map(tag -> Languages.ofConsumer(tag)
                        .orElseThrow(() -> RequestValidation.wrongForm("language", "a tag like fr or zh-CN")));
        AfterSalesRefusalResponses.requireDone(brandNewsService.send(new BrandNewsService.NewsDraft(
                request.product().map(ProductId::new), language, request.title(), request.text())));
    }
}
