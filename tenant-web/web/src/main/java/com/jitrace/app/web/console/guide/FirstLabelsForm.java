package com.jitrace.app.web.console.guide;

import com.jitrace.app.goods.firstlabel.MakingFirstLabel;
import com.jitrace.app.goods.outcome.Recorded;
import com.jitrace.app.organisation.approval.ApprovingAlone;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.web.console.form.ListMessages;
import com.jitrace.app.web.console.goods.MovementOutcome;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The steps of the guided start after its product. */
@Named
@RequestScoped
public class FirstLabelsForm {
    private static final String LABELS_ON_A_SHEET = "24";

    private String count = LABELS_ON_A_SHEET;
    private final MakingFirstLabel making;
    private final GuidePage page;
    private final ListMessages messages;
    private final MovementOutcome outcome;
    private final Shell shell;

    @Inject
    FirstLabelsForm(
            MakingFirstLabel making, GuidePage page, ListMessages messages, MovementOutcome outcome, Shell shell) {
        this.making = making;
        this.page = page;
        this.messages = messages;
        this.outcome = outcome;
        this.shell = shell;
    }

    public int most() {
        return ApprovingAlone.LABELS_MAX;
    }

    public @Nullable String orderCodes() {
        return messages.tell(
                "start",
                "guide.codes-ordered",
                making.orderCodes(count.matches("[0-9]{1,9}") ? Integer.parseInt(count) : 0));
    }

    public @Nullable String makeLabels() {
        List<FieldFault> faults = making.orderLabels();
        page.forget();
        return faults.isEmpty() ? release() : messages.refuse(faults);
    }

    public @Nullable String release() {
        Optional<Recorded> recorded = making.release();
        return recorded.isPresent()
                ? outcome.tell("start", "release", recorded.get())
                : shell.go("start", "print.asked");
    }

    public String getCount() {
        return count;
    }

    public void setCount(@Nullable String count) {
        this.count = count == null ? "" : count.strip();
    }
}
