package com.jitrace.app.web.console.care;

import com.jitrace.app.consumer.service.PartReplacementService;
import com.jitrace.app.supply.assembly.PartSwapRecorder;
import com.jitrace.app.web.console.goods.MovementResultMessages;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.jspecify.annotations.Nullable;

/** Replaces a part of the item in the address. */
@Named
@RequestScoped
public class PartReplacementBean {
    private String oldPart = "";
    private String newPart = "";
    private final PartReplacementService partReplacementService;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private final MovementResultMessages movementResultMessages;

    @Inject
    PartReplacementBean(
            PartReplacementService partReplacementService,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext,
            MovementResultMessages movementResultMessages) {
        this.movementResultMessages = movementResultMessages;
        this.partReplacementService = partReplacementService;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    public @Nullable String replace() {
        return switch (partReplacementService.replace(pageAddress.text("code"), oldPart, newPart)) {
            case PartSwapRecorder.Swapped swapped -> {
                movementResultMessages.warnOf(swapped.findings());
                yield consolePageContext.go(
                        "service?code=" + pageAddress.encoded(pageAddress.text("code")),
                        "repair.done." + swapped.recall());
            }
            case PartSwapRecorder.SwappedInside inside -> {
                movementResultMessages.warnOf(inside.findings());
                yield consolePageContext.go(
                        "service?code=" + pageAddress.encoded(pageAddress.text("code")),
                        inside.isBuiltIn() ? "repair.done-inside" : "repair.done-in-book");
            }
            case PartSwapRecorder.NotSwapped not ->
                consolePageContext.refuse(not.refusals().getFirst().sentence(consolePageContext.text()));
        };
    }

    public String getOldPart() {
        return oldPart;
    }

    public void setOldPart(@Nullable String oldPart) {
        this.oldPart = oldPart == null ? "" : oldPart;
    }

    public String getNewPart() {
        return newPart;
    }

    public void setNewPart(@Nullable String newPart) {
        this.newPart = newPart == null ? "" : newPart;
    }
}
