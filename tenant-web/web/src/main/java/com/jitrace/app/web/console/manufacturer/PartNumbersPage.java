package com.jitrace.app.web.console.manufacturer;

import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductWithoutGtinService;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.supply.part.SpecificationService;
import com.jitrace.app.supply.part.TracingMode;
import com.jitrace.app.supply.specification.Specification;
import com.jitrace.app.supply.specification.SpecificationText;
import com.jitrace.app.table.SaveResult;
import com.jitrace.app.web.console.insight.ProductList;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.model.SelectItem;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Manages a manufacturer's part numbers and their specifications. */
@Named
@RequestScoped
public class PartNumbersPage {
    private final SpecificationService specificationService;
    private final ProductList catalogue;
    private final ProductWithoutGtinService productWithoutGtinService;
    private final ConsolePageContext consolePageContext;
    private String newName = "";
    private String newSku = "";

    private ProductId product = ProductId.NONE;
    private String tracing = TracingMode.PIECE.name();
    private String characteristics = "";
    private @Nullable List<SpecificationService.Row> rows;

    @Inject
    PartNumbersPage(
            SpecificationService specificationService,
            ProductList catalogue,
            ProductWithoutGtinService productWithoutGtinService,
            ConsolePageContext consolePageContext) {
        this.productWithoutGtinService = productWithoutGtinService;
        this.specificationService = specificationService;
        this.catalogue = catalogue;
        this.consolePageContext = consolePageContext;
    }

    /** Fills the form with the part number in the address. */
    @PostConstruct
    void begin() {
        specificationService
                .find(new ProductId(consolePageContext.parameter("id")))
                .ifPresent(row -> {
                    product = row.product().id();
                    tracing = row.number().tracing().name();
                    characteristics = SpecificationText.write(
                            row.specification().specification().characteristics());
                });
    }

    public List<SpecificationService.Row> parts() {
        if (rows == null) {
            rows = specificationService.all();
        }
        return rows;
    }

    public List<SelectItem> products() {
        return catalogue.names().stream()
                .map(one -> new SelectItem(one.id(), one.name()))
                .toList();
    }

    public List<SelectItem> tracings() {
        return Arrays.stream(TracingMode.values())
                .map(one -> new SelectItem(one.name(), consolePageContext.say("part.tracing." + one.name())))
                .toList();
    }

    public List<SelectItem> traced() {
        return parts().stream()
                .filter(row -> row.number().tracing() != TracingMode.NONE)
                .map(row ->
                        new SelectItem(row.product().id().value(), row.product().name()))
                .toList();
    }

    public @Nullable String specify() {
        SpecificationText.Reading reading = SpecificationText.read(characteristics);
        if (reading instanceof SpecificationText.Unread unread) {
            return consolePageContext.refuse(consolePageContext.say("part.line-unread", unread.line()));
        }
        Optional<TracingMode> chosen = TracingMode.named(tracing);
        Optional<Specification> specification = specification((SpecificationText.Read) reading);
        if (chosen.isEmpty() || specification.isEmpty()) {
            return consolePageContext.refuse(consolePageContext.say("part.specification-bad"));
        }
        if (product.isEmpty() == newName.isBlank()) {
            return consolePageContext.refuse(consolePageContext.say("part.product-or-name"));
        } else if (product.isEmpty()) {
            switch (productWithoutGtinService.create(newName, newSku)) {
                case SaveResult.Stored stored ->
                    product = new ProductId(stored.ids().getFirst());
                case SaveResult.NotStored not -> {
                    return consolePageContext.refuse(not.faults().getFirst().in(consolePageContext.text()));
                }
            }
        }
        SpecificationService.Outcome outcome = specificationService.specify(product, chosen.get(), specification.get());
        return outcome instanceof SpecificationService.Specified specified
                ? consolePageContext.go("parts", "part.specified", specified.version())
                : consolePageContext.refuse(consolePageContext.say("part.unknown"));
    }

    /** The typed characteristics with the documents of the present version, which this form does not change. */
    private Optional<Specification> specification(SpecificationText.Read read) {
        try {
            return Optional.of(new Specification(
                    read.characteristics(),
                    specificationService
                            .find(product)
                            .map(row -> row.specification().specification().attachments())
                            .orElse(List.of())));
        } catch (IllegalArgumentException twice) {
            return Optional.empty(); // duplicate names or too many characteristics
        }
    }

    /** "" for a part without one. */
    public String gtin(Product part) {
        return new Gtin(part.gtin()).isInternal() ? "" : part.gtin();
    }

    public String getNewName() {
        return newName;
    }

    public void setNewName(@Nullable String newName) {
        this.newName = newName == null ? "" : newName;
    }

    public String getNewSku() {
        return newSku;
    }

    public void setNewSku(@Nullable String newSku) {
        this.newSku = newSku == null ? "" : newSku;
    }

    public String getProduct() {
        return product.value();
    }

    public void setProduct(@Nullable String product) {
        this.product = new ProductId(product == null ? "" : product);
    }

    public String getTracing() {
        return tracing;
    }

    public void setTracing(@Nullable String tracing) {
        this.tracing = tracing == null ? "" : tracing;
    }

    public String getCharacteristics() {
        return characteristics;
    }

    public void setCharacteristics(@Nullable String characteristics) {
        this.characteristics = characteristics == null ? "" : characteristics;
    }
}
