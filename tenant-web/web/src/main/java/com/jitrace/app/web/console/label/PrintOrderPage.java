package com.jitrace.app.web.console.label;

import com.jitrace.app.goods.printing.PrintOrder;
import com.jitrace.app.goods.printing.PrintOrderViewService;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.app.web.console.form.ItemNumberIndexConverter;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.console.list.DatabasePagedListSource;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Shows the print orders, or the one of {@code ?id=}. */
@Named
@RequestScoped
public class PrintOrderPage {
    private Optional<PrintOrder> order = Optional.empty();
    private Optional<PrintOrderViewService.WasteBalance> balance = Optional.empty();
    private @Nullable Integer readyTogether;
    private final PrintOrderViewService printOrderViewService;
    private final CurrentUser user;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;

    @Inject
    PrintOrderPage(
            PrintOrderViewService printOrderViewService,
            CurrentUser user,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.printOrderViewService = printOrderViewService;
        this.user = user;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    @PostConstruct
    void load() {
        order = Optional.of(pageAddress.text("id")).filter(id -> !id.isEmpty()).flatMap(printOrderViewService::find);
        balance = order.flatMap(printOrderViewService::balance);
    }

    public DatabasePagedListSource<PrintOrder> rows() {
        return printOrderViewService::page;
    }

    public @Nullable PrintOrder getOrder() {
        return order.orElse(null);
    }

    public PrintOrderViewService.@Nullable WasteBalance getBalance() {
        return balance.orElse(null);
    }

    public String preview() {
        return printOrderViewService
                .preview(pageAddress.text("id"))
                .map(SvgDataUrl::of)
                .orElse("");
    }

    public String sides(PrintOrder one) {
        return one.printer().isEmpty()
                ? consolePageContext.say("print.ourselves")
                : printOrderViewService.brandName(one) + " → " + one.printerName();
    }

    public String size(PrintOrder one) {
        return LabelPreview.size(one.design(), consolePageContext.text());
    }

    public String range(PrintOrder one) {
        return ItemNumberRange.of(one.ref(), one.span()).in(consolePageContext.text());
    }

    /** As a report takes them. */
    public String numbers(ItemSet items) {
        return items.stretches().stream()
                .map(one -> ItemNumberIndexConverter.of(one.first(), one.last()))
                .collect(Collectors.joining(", "));
    }

    /** The class of its state's tag. */
    public String look(PrintOrder one) {
        return switch (one.state()) {
            case WAITING, WRITING, REPORTED -> "wait";
            case READY, DOWNLOADED -> "way";
            case CLOSED -> "ok";
            case DECLINED, FAILED, EXPIRED, WITHDRAWN -> "bad";
        };
    }

    /** 0 without a report. */
    public int reportNumber() {
        return order.flatMap(PrintOrder::report)
                .map(PrintOrder.WasteReport::number)
                .orElse(0);
    }

    public boolean isOwn() {
        return order.filter(one -> one.brand().equals(user.required().organisation()))
                .isPresent();
    }

    public boolean isAdmin() {
        return isOwn() && user.required().has(Role.BRAND_ADMIN);
    }

    public boolean offersDownload() {
        return order.filter(one -> one.state() == PrintOrder.PrintState.READY && one.isPrintedBy(user.required()))
                .isPresent();
    }

    /** How many products that were ordered with this one have files for this user. */
    public int readyTogether() {
        if (readyTogether == null) {
            readyTogether =
                    order.map(one -> printOrderViewService.readyWith(one.id())).orElse(0);
        }
        return readyTogether;
    }

    public boolean offersReport() {
        return order.filter(one -> one.takesReport() && (isOwn() || !one.withdrawn()))
                .isPresent();
    }

    public boolean offersAcceptance() {
        return isAdmin()
                && (order.filter(one -> one.state() == PrintOrder.PrintState.REPORTED)
                                .isPresent()
                        || balance.filter(one -> one.unused() > 0).isPresent());
    }
}
