package com.jitrace.app.web.console.manufacturer;

import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.lot.MaterialMeasureUnit;
import com.jitrace.app.goods.recording.AssemblyRecorder;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.supply.assembly.AssemblyService;
import com.jitrace.app.supply.assembly.MaterialMeasureUnitService;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.web.console.goods.MovementResultMessages;
import com.jitrace.app.web.console.insight.DisplayNameLookup;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.chain.entry.CountedPartsStatement;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Clock;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Shows the stock of material by lot, books it in and out, and sets units. */
@Named
@RequestScoped
public class MaterialsPage {
    private ProductId product = ProductId.NONE;
    private String lot = "";
    private String amount = "";
    private String expires = "";
    private MaterialMeasureUnit unit = MaterialMeasureUnit.GRAM;
    private @Nullable List<StockedLot> rows;

    public record StockedLot(String id, String material, String lot, String amount, String expires, boolean expired) {}

    private final AssemblyService assemblyService;
    private final MaterialMeasureUnitService materialMeasureUnitService;
    private final MovementResultMessages movementResultMessages;
    private final DisplayNameLookup displayNameLookup;
    private final ConsolePageContext consolePageContext;
    private final Clock clock;

    @Inject
    MaterialsPage(
            AssemblyService assemblyService,
            MaterialMeasureUnitService materialMeasureUnitService,
            MovementResultMessages movementResultMessages,
            DisplayNameLookup displayNameLookup,
            ConsolePageContext consolePageContext,
            Clock clock) {
        this.assemblyService = assemblyService;
        this.materialMeasureUnitService = materialMeasureUnitService;
        this.movementResultMessages = movementResultMessages;
        this.displayNameLookup = displayNameLookup;
        this.consolePageContext = consolePageContext;
        this.clock = clock;
    }

    /** Of each material, the lot that expires first comes first. */
    public List<StockedLot> rows() {
        if (rows == null) {
            LocalDate today = LocalDate.ofInstant(clock.instant(), consolePageContext.zone());
            rows = assemblyService.stock().stream()
                    .filter(one -> !one.label().isEmpty())
                    .map(one -> new StockedLot(
                            one.lot(),
                            displayNameLookup.product(one.productId()),
                            one.label(),
                            one.unit().written(one.quantity()),
                            LotDates.text(one.days().expires()),
                            one.days().isExpiredOn(today)))
                    .sorted(Comparator.comparing(StockedLot::material).thenComparing(StockedLot::expires))
                    .toList();
        }
        return rows;
    }

    public List<MaterialMeasureUnitService.MeasuredMaterial> materials() {
        return materialMeasureUnitService.all();
    }

    public List<MaterialMeasureUnit> units() {
        return List.of(MaterialMeasureUnit.values());
    }

    public @Nullable String bookIn() {
        return book(CountedPartsStatement.Flow.IN);
    }

    /** The chain would refuse too much only after the page has said that it is being recorded. */
    public @Nullable String bookOut() {
        boolean enough = assemblyService.stock().stream()
                .anyMatch(one -> one.productId().equals(product)
                        && one.label().equalsIgnoreCase(LotRepository.tidy(lot))
                        && one.unit().read(amount).orElse(0L) <= one.quantity());
        return enough
                ? book(CountedPartsStatement.Flow.OUT)
                : consolePageContext.refuseAt("amount", consolePageContext.say("assembly.stock"));
    }

    private @Nullable String book(CountedPartsStatement.Flow way) {
        return movementResultMessages.tell(
                "materials",
                "stock",
                assemblyService.count(
                        product,
                        lot,
                        new AssemblyRecorder.Flow(way, 0, Optional.empty(), amount.isEmpty() ? "0" : amount, expires),
                        Optional.empty()));
    }

    public @Nullable String saveUnit() {
        List<FieldFault> faults = materialMeasureUnitService.setUnit(product, unit);
        return faults.isEmpty()
                ? consolePageContext.go("materials", "material.unit-saved")
                : consolePageContext.refuseAt(
                        faults.getFirst().field(), faults.getFirst().in(consolePageContext.text()));
    }

    public String getProduct() {
        return product.value();
    }

    public void setProduct(@Nullable String product) {
        this.product = product == null ? ProductId.NONE : new ProductId(product.strip());
    }

    public String getLot() {
        return lot;
    }

    public void setLot(@Nullable String lot) {
        this.lot = lot == null ? "" : lot.strip();
    }

    public String getAmount() {
        return amount;
    }

    public void setAmount(@Nullable String amount) {
        this.amount = amount == null ? "" : amount.strip();
    }

    public String getExpires() {
        return expires;
    }

    public void setExpires(@Nullable String expires) {
        this.expires = expires == null ? "" : expires.strip();
    }

    public MaterialMeasureUnit getUnit() {
        return unit;
    }

    public void setUnit(@Nullable MaterialMeasureUnit unit) {
        this.unit = unit == null ? MaterialMeasureUnit.PIECE : unit;
    }
}
