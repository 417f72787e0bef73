package com.jitrace.app.web.console.manufacturer;

import com.jitrace.app.goods.movement.MovementRuleResult;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.supply.assembly.FinalInspectionService;
import com.jitrace.app.web.console.goods.MovementResultMessages;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The form on the page for assembling that records the final check of built items. */
@Named
@RequestScoped
public class FinalInspectionBean {
    private final FinalInspectionService finalInspectionService;
    private final MovementResultMessages movementResultMessages;
    private final ConsolePageContext consolePageContext;
    private String checked = "";
    private String words = "";

    @Inject
    FinalInspectionBean(
            FinalInspectionService finalInspectionService,
            MovementResultMessages movementResultMessages,
            ConsolePageContext consolePageContext) {
        this.finalInspectionService = finalInspectionService;
        this.movementResultMessages = movementResultMessages;
        this.consolePageContext = consolePageContext;
    }

    /** Records the final check of built items. */
    public @Nullable String release() {
        List<String> codes = GoodsSelection.Codes.of(checked).typed();
        MovementRuleResult ruling = finalInspectionService.release(codes, words);
        if (!ruling.refusals().isEmpty()) {
            return movementResultMessages.tell(
                    "assemble", "release", new RecordingResult.NotRecorded(ruling.refusals()));
        }
        movementResultMessages.warnOf(ruling.findings());
        return consolePageContext.go("assemble", "assembly.checked");
    }

    public String getChecked() {
        return checked;
    }

    public void setChecked(@Nullable String checked) {
        this.checked = checked == null ? "" : checked;
    }

    public String getWords() {
        return words;
    }

    public void setWords(@Nullable String words) {
        this.words = words == null ? "" : words;
    }
}
