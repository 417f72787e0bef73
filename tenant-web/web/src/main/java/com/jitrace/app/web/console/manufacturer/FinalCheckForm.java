package com.jitrace.app.web.console.manufacturer;

import com.jitrace.app.goods.movement.Ruling;
import com.jitrace.app.goods.outcome.Recorded;
import com.jitrace.app.goods.selection.Selection;
import com.jitrace.app.supply.assembly.CheckingItems;
import com.jitrace.app.web.console.goods.MovementOutcome;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The form on the page for assembling that records the final check of built items. */
@Named
@RequestScoped
public class FinalCheckForm {
    private final CheckingItems checking;
    private final MovementOutcome outcome;
    private final Shell shell;
    private String checked = "";
    private String words = "";

    @Inject
    FinalCheckForm(CheckingItems checking, MovementOutcome outcome, Shell shell) {
        this.checking = checking;
        this.outcome = outcome;
        this.shell = shell;
    }

    /** Records the final check of built items. */
    public @Nullable String release() {
        List<String> codes = Selection.Codes.of(checked).typed();
        Ruling ruling = checking.release(codes, words);
        if (!ruling.refusals().isEmpty()) {
            return outcome.tell("assemble", "release", new Recorded.NotRecorded(ruling.refusals()));
        }
        outcome.warnOf(ruling.findings());
        return shell.go("assemble", "assembly.checked");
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
