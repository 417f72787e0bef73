package com.jitrace.app.web.console.site;

import com.jitrace.app.geo.Regions;
import com.jitrace.app.goods.movement.TillSaleService;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.web.console.goods.MovementResultMessages;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Sells by one scan at the person's shop, and takes sales back. */
@Named
@RequestScoped
public class TillPage {
    private final TillSaleService tillSaleService;
    private final MovementResultMessages movementResultMessages;
    private final ConsolePageContext consolePageContext;
    private String code = "";
    private String returned = "";
    private @Nullable String shop;

    @Inject
    TillPage(
            TillSaleService tillSaleService,
            MovementResultMessages movementResultMessages,
            ConsolePageContext consolePageContext) {
        this.tillSaleService = tillSaleService;
        this.movementResultMessages = movementResultMessages;
        this.consolePageContext = consolePageContext;
    }

    /** Name and place of the person's shop, or "". */
    public String shop() {
        if (shop == null) {
            shop = tillSaleService
                    .shop()
                    .map(site -> site.name() + " · "
                            + Regions.withCity(
                                    site.city(),
                                    site.region(),
                                    consolePageContext.text().language()))
                    .orElse("");
        }
        return shop;
    }

    /** The field is empty again also after a refusal, because a scanner would add the next code to it. */
    public @Nullable String sell() {
        GoodsSelection.Codes scanned = GoodsSelection.Codes.of(code);
        code = "";
        return movementResultMessages.tell("sell", "sell", tillSaleService.sell(scanned, Optional.empty()));
    }

    public @Nullable String takeBack() {
        return movementResultMessages.tell(
                "sell", "return", tillSaleService.takeBack(GoodsSelection.Codes.of(returned)));
    }

    public String getCode() {
        return code;
    }

    public void setCode(@Nullable String code) {
        this.code = code == null ? "" : code;
    }

    public String getReturned() {
        return returned;
    }

    public void setReturned(@Nullable String returned) {
        this.returned = returned == null ? "" : returned;
    }
}
