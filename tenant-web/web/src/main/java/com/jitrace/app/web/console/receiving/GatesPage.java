package com.jitrace.app.web.console.receiving;

import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.Cities;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.insight.stock.ProductListQueries;
import com.jitrace.app.supply.gate.GateSettingsInput;
import com.jitrace.app.supply.gate.SamplingPlan;
import com.jitrace.app.supply.receiving.ReceivingGateService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Opens, changes and closes a brand's receiving gates. */
@Named
@RequestScoped
public class GatesPage {
    private final ReceivingGateService receivingGateService;
    private final ProductListQueries productListQueries;
    private final ConsolePageContext consolePageContext;

    private String name = "";
    private String region = "";
    private String site = "";
    private String sampling = SamplingPlan.Plan.NONE.name();
    private int n = 1;
    private String[] products = {};
    private final PageAddress pageAddress;

    @Inject
    GatesPage(
            ReceivingGateService receivingGateService,
            ProductListQueries productListQueries,
            ConsolePageContext consolePageContext,
            PageAddress pageAddress) {
        this.pageAddress = pageAddress;
        this.receivingGateService = receivingGateService;
        this.productListQueries = productListQueries;
        this.consolePageContext = consolePageContext;
    }

    public record Row(
            String id, String name, String place, String parts, String sampling, long decisions, boolean closed) {}

    public record Choice(String id, String name) {}

    /** The gate that the open dialog is about. */
    private Optional<ReceivingGateService.View> chosen() {
        String id = pageAddress.text("row");
        return id.isEmpty()
                ? Optional.empty()
                : receivingGateService.withClosed().stream()
                        .filter(view -> view.gate().id().equals(id))
                        .findFirst();
    }

    public String chosenName() {
        return chosen().map(view -> view.gate().name()).orElse("");
    }

    @PostConstruct
    void begin() {
        chosen().ifPresent(view -> {
            name = view.gate().name();
            region = view.gate().region();
            site = view.gate().site();
            sampling = view.gate().sampling().plan().name();
            n = Math.max(1, view.gate().sampling().n());
            products = view.products().stream().map(ProductId::value).toArray(String[]::new);
        });
    }

    public List<Row> rows() {
        return receivingGateService.withClosed().stream()
                .map(view -> new Row(
                        view.gate().id(),
                        view.gate().name(),
                        view.gate().region() + " " + view.gate().site(),
                        productListQueries.names(view.products()).values().stream()
                                .sorted()
                                .collect(Collectors.joining(", ")),
                        consolePageContext.say(
                                "receiving.sampling." + view.gate().sampling().plan(),
                                view.gate().sampling().n()),
                        view.gate().decisions(),
                        view.gate().isClosed()))
                .toList();
    }

    public List<Choice> choices() {
        return productListQueries.names().stream()
                .map(product -> new Choice(product.id(), product.name()))
                .toList();
    }

    public @Nullable String open() {
        return save(receivingGateService::open, "receiving.gate-opened");
    }

    public @Nullable String change() {
        return save(wish -> receivingGateService.change(pageAddress.text("row"), wish), "receiving.gate-changed");
    }

    private @Nullable String save(Function<GateSettingsInput, ReceivingGateService.Opening> saving, String done) {
        SamplingPlan.Plan plan = SamplingPlan.Plan.valueOf(sampling);
        if (plan != SamplingPlan.Plan.NONE && (n < 1 || n > SamplingPlan.N_MAX)) {
            return consolePageContext.refuse(consolePageContext.say("receiving.gate-sampling", SamplingPlan.N_MAX));
        }
        List<String> regions = regions();
        if (regions.size() > 1) {
            return consolePageContext.refuseAt(
                    "region",
                    consolePageContext.say(
                            "goods.place-which",
                            region,
                            regions.stream()
                                    .map(code -> code + " · "
                                            + Regions.name(
                                                    code,
                                                    consolePageContext.text().language()))
                                    .collect(Collectors.joining("; "))));
        }
        ReceivingGateService.Opening opening = saving.apply(new GateSettingsInput(
                name,
                regions.isEmpty() ? region.trim() : regions.getFirst(),
                site,
                Set.of(products).stream().map(ProductId::new).collect(Collectors.toSet()),
                plan == SamplingPlan.Plan.NONE ? SamplingPlan.NOTHING : new SamplingPlan(plan, n)));
        return opening instanceof ReceivingGateService.Opened
                ? consolePageContext.go("gates", done, name)
                : consolePageContext.refuse(consolePageContext.say(((ReceivingGateService.NotOpened) opening).code()));
    }

    /** The typed region, else the regions with a city of that name. */
    private List<String> regions() {
        return AreaHierarchy.readForChain(region)
                .map(List::of)
                .orElseGet(() -> Cities.called(region).stream()
                        .map(Cities.City::region)
                        .filter(code -> !code.isEmpty())
                        .distinct()
                        .toList());
    }

    public @Nullable String close(String gate) {
        return receivingGateService.close(gate)
                ? consolePageContext.go("gates", "receiving.gate-closed")
                : consolePageContext.refuse(consolePageContext.say("receiving.no-gate"));
    }

    public @Nullable String reopen(String gate) {
        return receivingGateService.reopen(gate)
                ? consolePageContext.go("gates", "receiving.gate-reopened")
                : consolePageContext.refuse(consolePageContext.say("receiving.gate-not-closed"));
    }

    public List<String> plans() {
        return List.of("NONE", "EVERY", "FIRST");
    }

    public String getName() {
        return name;
    }

    public void setName(@Nullable String name) {
        this.name = name == null ? "" : name;
    }

    public String getRegion() {
        return region;
    }

    public void setRegion(@Nullable String region) {
        this.region = region == null ? "" : region;
    }

    public String getSite() {
        return site;
    }

    public void setSite(@Nullable String site) {
        this.site = site == null ? "" : site;
    }

    public String getSampling() {
        return sampling;
    }

    public void setSampling(@Nullable String sampling) {
        this.sampling = sampling != null && plans().contains(sampling) ? sampling : SamplingPlan.Plan.NONE.name();
    }

    public int getN() {
        return n;
    }

    public void setN(int n) {
        this.n = n;
    }

    public String[] getProducts() {
        return products.clone();
    }

    public void setProducts(String @Nullable [] products) {
        this.products = products == null ? new String[0] : products.clone();
    }
}
