package com.jitrace.app.web.rest.catalogue;

import com.jitrace.app.goods.catalogue.Price;
import com.jitrace.app.goods.catalogue.ProductPriceService;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import java.math.BigDecimal;
import java.util.Currency;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The prices by which a brand's reports value its goods. */
@Path("products/{id}/price")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class ProductPricesResource {
    public record ProductPrice(
            @Schema(description = "Of one item, with at most two decimals", required = true)
            Optional<Double> amount,

            @Schema(description = "ISO 4217, like CNY; the same for all your products", required = true)
            Optional<String> currency) {}

    @Inject
    private ProductPriceService productPriceService;

    @GET
    @Operation(operationId = "getProductPrice", summary = "Read a product's price")
    public ProductPrice one(@PathParam("id") String id) {
        Price price = productPriceService.find(new ProductId(id)).orElseThrow(RequestValidation::notFound);
        return new ProductPrice(
                Optional.of(price.amount().doubleValue()),
                Optional.of(price.currency().getCurrencyCode()));
    }

    @POST
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.CATALOGUE)
    @Operation(
            operationId = "setProductPrice",
            summary = "Set a product's price",
            description = "It values your goods in reports, and is neither published nor on the chain.")
    public void set(@PathParam("id") String id, ProductPrice price) {
        BigDecimal amount = price.amount()
                .filter(Double::isFinite)
                .map(BigDecimal::valueOf)
                .orElseThrow(() -> RequestValidation.missing("amount"));
        Currency currency = Price.currency(RequestValidation.text(price.currency(), "currency"))
                .orElseThrow(() -> RequestValidation.wrongForm("currency", "an ISO 4217 code, like CNY"));
        store(id, Optional.of(new Price(amount, currency)));
    }

    @DELETE
    @RequiredApiScope(ApiKeyScope.CATALOGUE)
    @Operation(operationId = "removeProductPrice", summary = "Remove a product's price")
    public void remove(@PathParam("id") String id) {
        store(id, Optional.empty());
    }

    private void store(String id, Optional<Price> price) {
        productPriceService.set(new ProductId(id), price).ifPresent(fault -> {
            throw fault.field().equals("product")
                    ? RequestValidation.notFound()
                    : RequestValidation.refuse("FIELD_FORM", fault.in(Texts.in(Language.ENGLISH)));
        });
    }
}
