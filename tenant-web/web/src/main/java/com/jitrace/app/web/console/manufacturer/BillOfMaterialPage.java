package com.jitrace.app.web.console.manufacturer;

import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.supply.assembly.BillOfMaterialService;
import com.jitrace.app.supply.assembly.BillOfMaterialView;
import com.jitrace.app.supply.part.TracingMode;
import com.jitrace.app.web.console.insight.DisplayNameLookup;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Edits a product's bill of material several lines at a time; every save is a new version. */
@Named
@RequestScoped
public class BillOfMaterialPage {
    private static final int FURTHER_LINES = 5;

    private final BillOfMaterialService billOfMaterialService;
    private final DisplayNameLookup displayNameLookup;
    private final ConsolePageContext consolePageContext;
    private ProductId product = ProductId.NONE;
    private final BillOfMaterialLineForm first = new BillOfMaterialLineForm();
    private final List<BillOfMaterialLineForm> further =
            Stream.generate(BillOfMaterialLineForm::new).limit(FURTHER_LINES).toList();
    private boolean shown;
    private @Nullable Optional<BillOfMaterialView> bill;

    @Inject
    BillOfMaterialPage(
            BillOfMaterialService billOfMaterialService,
            DisplayNameLookup displayNameLookup,
            ConsolePageContext consolePageContext) {
        this.billOfMaterialService = billOfMaterialService;
        this.displayNameLookup = displayNameLookup;
        this.consolePageContext = consolePageContext;
    }

    /**
     * A line of the bill.
     *
     * @param followed whether the built-in pieces are recorded, without which the product's page cannot show them
     */
    public record Row(String part, String name, String quantity, String tracing, boolean followed, boolean shown) {}

    @PostConstruct
    void begin() {
        product = new ProductId(consolePageContext.parameter("product"));
    }

    private Optional<BillOfMaterialView> bill() {
        if (bill == null) {
            bill = product.isEmpty() ? Optional.empty() : billOfMaterialService.find(product);
        }
        return bill;
    }

    public boolean isKnown() {
        return bill().isPresent();
    }

    public int version() {
        return bill().map(BillOfMaterialView::version).orElse(0);
    }

    public String name() {
        return displayNameLookup.product(product);
    }

    public List<Row> rows() {
        return bill().map(BillOfMaterialView::lines).orElse(List.of()).stream()
                .map(line -> new Row(
                        line.part().value(),
                        displayNameLookup.product(line.part()),
                        line.written(),
                        consolePageContext.say("tracing." + line.tracing().name()),
                        line.tracing() != TracingMode.NONE,
                        line.shown()))
                .toList();
    }

    public TracingMode[] tracings() {
        return TracingMode.values();
    }

    /** Adds the lines as one version; each replaces the one with the same part number. */
    public @Nullable String save() {
        List<BillOfMaterialView.Line> added = new ArrayList<>();
        for (BillOfMaterialLineForm form : Stream.concat(
                        Stream.of(first),
                        further.stream().filter(one -> !one.getPart().isEmpty()))
                .toList()) {
            Optional<BillOfMaterialView.Line> line = form.line(billOfMaterialService.unit(form.getPart()), shown);
            if (line.isEmpty()) {
                return consolePageContext.refuse(consolePageContext.say("material.amount-form"));
            }
            added.add(line.get());
        }
        List<BillOfMaterialView.Line> lines =
                new ArrayList<>(bill().map(BillOfMaterialView::lines).orElse(List.of()));
        lines.removeIf(line -> added.stream().anyMatch(one -> one.part().equals(line.part())));
        lines.addAll(added);
        return save(lines);
    }

    /** Shows the part on the product's page, or hides it there. */
    public @Nullable String turn(String turned) {
        return save(bill().map(BillOfMaterialView::lines).orElse(List.of()).stream()
                .map(line -> line.part().value().equals(turned) ? line.shown(!line.shown()) : line)
                .toList());
    }

    public @Nullable String remove(String gone) {
        return save(without(gone));
    }

    private List<BillOfMaterialView.Line> without(String gone) {
        return new ArrayList<>(bill().map(BillOfMaterialView::lines).orElse(List.of()).stream()
                .filter(line -> !line.part().value().equals(gone))
                .toList());
    }

    private @Nullable String save(List<BillOfMaterialView.Line> lines) {
        BillOfMaterialService.Saving saving = billOfMaterialService.save(product, lines);
        if (saving instanceof BillOfMaterialService.NotSaved not) {
            return consolePageContext.refuse(consolePageContext.say(not.code()));
        }
        return consolePageContext.go(
                        "bill",
                        "bill.saved",
                        ((BillOfMaterialService.Saved) saving).bill().version()) + "&product=" + product;
    }

    public ProductId getProduct() {
        return product;
    }

    public BillOfMaterialLineForm getFirst() {
        return first;
    }

    public List<BillOfMaterialLineForm> getFurther() {
        return further;
    }

    public boolean isShown() {
        return shown;
    }

    public void setShown(boolean shown) {
        this.shown = shown;
    }
}
