package com.jitrace.app.web.console.site;

import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.SiteTransferCommand;
import com.jitrace.app.goods.recording.LastUserPlaceService;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.web.console.goods.MovementResultMessages;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Moves scanned goods to one of the organisation's sites. */
@Named
@RequestScoped
public class SiteTransferBean {
    private final MovementService movementService;
    private final LastUserPlaceService lastUserPlaceService;
    private final MovementResultMessages movementResultMessages;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private String codes = "";

    @Inject
    SiteTransferBean(
            MovementService movementService,
            LastUserPlaceService lastUserPlaceService,
            MovementResultMessages movementResultMessages,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.movementService = movementService;
        this.lastUserPlaceService = lastUserPlaceService;
        this.movementResultMessages = movementResultMessages;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    public @Nullable String transfer() {
        Optional<PlaceInput> to = lastUserPlaceService.ofSite(pageAddress.text("id"));
        return to.isEmpty()
                ? consolePageContext.refuse(consolePageContext.say("sites.unknown"))
                : movementResultMessages.tell(
                        "sites",
                        "transfer",
                        movementService.record(new SiteTransferCommand(GoodsSelection.Codes.of(codes), to.get())));
    }

    public String getCodes() {
        return codes;
    }

    public void setCodes(@Nullable String codes) {
        this.codes = codes == null ? "" : codes;
    }
}
