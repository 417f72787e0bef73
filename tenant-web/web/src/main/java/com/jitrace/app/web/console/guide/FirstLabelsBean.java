package com.jitrace.app.web.console.guide;

import com.jitrace.app.goods.firstlabel.FirstLabelService;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.organisation.approval.SoleApprovalService;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.web.console.form.SaveResultMessages;
import com.jitrace.app.web.console.goods.MovementResultMessages;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The steps of the guided start after its product. */
@Named
@RequestScoped
public class FirstLabelsBean {
    private static final String LABELS_ON_A_SHEET = "24";

    private String count = LABELS_ON_A_SHEET;
    private final FirstLabelService firstLabelService;
    private final GuidedStartPage guidedStartPage;
    private final SaveResultMessages saveResultMessages;
    private final MovementResultMessages movementResultMessages;
    private final ConsolePageContext consolePageContext;

    @Inject
    FirstLabelsBean(
            FirstLabelService firstLabelService,
            GuidedStartPage guidedStartPage,
            SaveResultMessages saveResultMessages,
            MovementResultMessages movementResultMessages,
            ConsolePageContext consolePageContext) {
        this.firstLabelService = firstLabelService;
        this.guidedStartPage = guidedStartPage;
        this.saveResultMessages = saveResultMessages;
        this.movementResultMessages = movementResultMessages;
        this.consolePageContext = consolePageContext;
    }

    public int most() {
        return SoleApprovalService.LABELS_MAX;
    }

    public @Nullable String orderCodes() {
        return saveResultMessages.tell(
                "start",
                "guide.codes-ordered",
                firstLabelService.orderCodes(count.matches("[0-9]{1,9}") ? Integer.parseInt(count) : 0));
    }

    public @Nullable String makeLabels() {
        List<FieldFault> faults = firstLabelService.orderLabels();
        guidedStartPage.forget();
        return faults.isEmpty() ? release() : saveResultMessages.refuse(faults);
    }

    public @Nullable String release() {
        Optional<RecordingResult> recorded = firstLabelService.release();
        return recorded.isPresent()
                ? movementResultMessages.tell("start", "release", recorded.get())
                : consolePageContext.go("start", "print.asked");
    }

    public String getCount() {
        return count;
    }

    public void setCount(@Nullable String count) {
        this.count = count == null ? "" : count.strip();
    }
}
