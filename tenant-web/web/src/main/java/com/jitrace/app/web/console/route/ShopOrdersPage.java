package com.jitrace.app.web.console.route;

import com.jitrace.app.exchange.route.order.ShopOrder;
import com.jitrace.app.exchange.route.order.ShopOrderPackingService;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.console.layout.PostRecordingWarnings;
import com.jitrace.app.web.console.list.DatabasePagedListSource;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The packing list of online shops, and the scan of one order. */
@Named
@RequestScoped
public class ShopOrdersPage {

    private String codes = "";
    private String region = "";
    private @Nullable List<ShopOrder> chosen;
    private final ShopOrderPackingService shopOrderPackingService;
    private final PostRecordingWarnings postRecordingWarnings;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;

    @Inject
    ShopOrdersPage(
            ShopOrderPackingService shopOrderPackingService,
            PostRecordingWarnings postRecordingWarnings,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.shopOrderPackingService = shopOrderPackingService;
        this.postRecordingWarnings = postRecordingWarnings;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    public DatabasePagedListSource<ShopOrder> orders() {
        return query -> pageAddress.text("id").isEmpty()
                ? shopOrderPackingService.page(!pageAddress.text("tab").equals("packed"), query)
                : ListRows.of(chosen(), query);
    }

    private List<ShopOrder> chosen() {
        if (chosen == null) {
            chosen = shopOrderPackingService.find(pageAddress.text("id")).stream()
                    .toList();
        }
        return chosen;
    }

    public boolean isChosen() {
        return !pageAddress.text("id").isEmpty() && !chosen().isEmpty();
    }

    public boolean needsRegion() {
        return isChosen() && chosen().getFirst().region().isEmpty();
    }

    public String regionOf(ShopOrder order) {
        return order.region().isEmpty()
                ? ""
                : Regions.name(order.region(), consolePageContext.text().language());
    }

    public @Nullable String pack() {
        return switch (shopOrderPackingService.pack(pageAddress.text("id"), GoodsSelection.Codes.of(codes), region)) {
            case ShopOrderPackingService.Packed packed -> {
                postRecordingWarnings.keep(packed.sale().findings().stream()
                        .map(finding ->
                                finding.text().in(consolePageContext.text().language()))
                        .toList());
                yield consolePageContext.go("orders", "orders.packed");
            }
            case ShopOrderPackingService.NotPacked not -> {
                not.faults()
                        .forEach(fault -> consolePageContext.refuseAt(
                                fault.code().equals("routes.form.region") ? "region" : "codes",
                                fault.in(consolePageContext.text())));
                yield null;
            }
        };
    }

    public String dismiss() {
        return consolePageContext.go(
                "orders",
                shopOrderPackingService.dismiss(pageAddress.text("id")) ? "orders.dismissed" : "orders.not-open");
    }

    public String getCodes() {
        return codes;
    }

    public void setCodes(@Nullable String codes) {
        this.codes = codes == null ? "" : codes;
    }

    public String getRegion() {
        return region;
    }

    public void setRegion(@Nullable String region) {
        this.region = region == null ? "" : region.strip();
    }
}
