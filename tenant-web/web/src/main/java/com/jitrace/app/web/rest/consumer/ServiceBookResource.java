package com.jitrace.app.web.rest.consumer;

import com.jitrace.app.consumer.service.ItemServiceBookEntry;
import com.jitrace.app.consumer.service.ServiceBookViewService;
import com.jitrace.app.web.rest.ResponseLanguage;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** An item's warranty and service book, for anyone who has its code. */
@Path("items/{gtin}/{serial}/service-book")
@Produces("application/json")
@RequestScoped
public class ServiceBookResource {
    public record ItemWarranty(
            String from,

            @Schema(description = "Its last day, like 2028-12-24")
            String until,

            String terms,

            @Schema(description = "Whether no shop recorded the day of the sale")
            boolean byBuyersWord) {}

    public record ServiceBookEntry(
            String id,
            ItemServiceBookEntry.ServiceKind kind,
            String day,
            String words,
            String workshop,
            boolean withdrawn) {}

    @Schema(description = "A business step of an industry pack after the sale")
    public record ServiceBookStep(String day, String label) {}

    public record ServiceBookAnswer(
            Optional<ItemWarranty> warranty, List<ServiceBookEntry> entries, List<ServiceBookStep> steps) {}

    @Inject
    private OwnerRequestSupport ownerRequestSupport;

    @Inject
    private ServiceBookViewService serviceBookViewService;

    @GET
    @Operation(operationId = "getServiceBook", summary = "Get the warranty and the service book")
    public ServiceBookAnswer read(@BeanParam ItemPathParameters address, @BeanParam ResponseLanguage language) {
        ServiceBookViewService.ItemCare care =
                serviceBookViewService.read(ownerRequestSupport.item(address), language.ofConsumer());
        return new ServiceBookAnswer(
                care.warranty()
                        .map(one -> new ItemWarranty(
                                one.from().toString(), one.until().toString(), one.terms(), one.byBuyersWord())),
                care.entries().stream()
                        .map(one -> new ServiceBookEntry(
                                one.id(),
                                one.kind(),
                                one.day().toString(),
                                one.words(),
                                one.workshop(),
                                one.withdrawn()))
                        .toList(),
                care.steps().stream()
                        .map(one -> new ServiceBookStep(one.day().toString(), one.label()))
                        .toList());
    }
}
