package com.jitrace.app.web.console.manufacturer;

import com.jitrace.app.supply.part.CodeAllotmentService;
import com.jitrace.app.supply.purchasing.PartOrder;
import com.jitrace.app.supply.purchasing.PartOrderService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.model.SelectItem;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Orders of parts: the manufacturer places and cancels them, the supplier answers with a day. */
@Named
@RequestScoped
public class PartOrdersBean {
    private String supply = "";
    private String number = "";
    private String pieces = "";
    private String day = "";
    private @Nullable List<PartOrder> rows;

    private final PartOrderService partOrderService;
    private final CodeAllotmentService codeAllotmentService;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;

    @Inject
    PartOrdersBean(
            PartOrderService partOrderService,
            CodeAllotmentService codeAllotmentService,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.partOrderService = partOrderService;
        this.codeAllotmentService = codeAllotmentService;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    public boolean isSuppliersSide() {
        return pageAddress.page().equals("deliveries");
    }

    public List<PartOrder> rows() {
        if (rows == null) {
            rows = isSuppliersSide() ? partOrderService.received() : partOrderService.placed();
        }
        return rows;
    }

    public List<SelectItem> supplies() {
        return codeAllotmentService.all().stream()
                .sorted(Comparator.comparing(CodeAllotmentService.Row::part))
                .map(one -> new SelectItem(
                        new PartOrder.Key(one.party(), one.product(), "").written(),
                        one.part() + " · " + one.supplier()))
                .toList();
    }

    /** The style of an order's badge. */
    public String look(PartOrder order) {
        return switch (order.state()) {
            case LATE -> "late";
            case ORDERED, CONFIRMED -> "way";
            case DELIVERED -> "ok";
            case CANCELLED -> "";
        };
    }

    /** The order that the open dialog is about. */
    public PartOrder.Key chosen() {
        return PartOrder.Key.read(pageAddress.text("row"));
    }

    public @Nullable String order() {
        int count = pieces.strip().matches("[0-9]{1,9}") ? Integer.parseInt(pieces.strip()) : 0;
        return tell(
                onDay(due -> partOrderService.order(PartOrder.Key.read(supply + number.strip()), count, due)),
                "purchasing.placed");
    }

    public @Nullable String cancel() {
        return tell(partOrderService.cancel(chosen()), "purchasing.cancelled");
    }

    public @Nullable String promise() {
        PartOrderService.Outcome outcome = onDay(promised -> partOrderService.promise(chosen(), promised));
        boolean late = partOrderService.received().stream()
                .anyMatch(order -> order.key().equals(chosen()) && order.isPromisedLate());
        return tell(outcome, late ? "purchasing.promised-late" : "purchasing.promised");
    }

    private PartOrderService.Outcome onDay(Function<LocalDate, PartOrderService.Outcome> change) {
        try {
            return change.apply(LocalDate.parse(day.strip()));
        } catch (DateTimeParseException unreadable) {
            return PartOrderService.Outcome.DAY;
        }
    }

    private @Nullable String tell(PartOrderService.Outcome outcome, String done) {
        return outcome == PartOrderService.Outcome.DONE
                ? consolePageContext.go(pageAddress.page(), done)
                : consolePageContext.refuse(consolePageContext.say("purchasing.not." + outcome));
    }

    public String getSupply() {
        return supply;
    }

    public void setSupply(@Nullable String supply) {
        this.supply = supply == null ? "" : supply;
    }

    public String getNumber() {
        return number;
    }

    public void setNumber(@Nullable String number) {
        this.number = number == null ? "" : number;
    }

    public String getPieces() {
        return pieces;
    }

    public void setPieces(@Nullable String pieces) {
        this.pieces = pieces == null ? "" : pieces;
    }

    public String getDay() {
        return day;
    }

    public void setDay(@Nullable String day) {
        this.day = day == null ? "" : day;
    }
}
