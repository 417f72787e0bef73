package com.jitrace.app.web.console.guide;

import com.jitrace.app.goods.firstlabel.FirstLabelPreviewService;
import com.jitrace.app.goods.firstlabel.FirstLabelProgressService;
import com.jitrace.app.goods.firstlabel.FirstLabelStatus;
import com.jitrace.app.insight.numbers.GoodsOverviewService;
import com.jitrace.app.web.console.label.SvgDataUrl;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shows the next step of the guided start, and at last the label. */
@Named
@RequestScoped
public class GuidedStartPage {
    private @Nullable FirstLabelStatus now;
    private @Nullable List<FirstLabelPreviewService.ShownLabel> labels;
    private final FirstLabelProgressService firstLabelProgressService;
    private final FirstLabelPreviewService firstLabelPreviewService;
    private final GoodsOverviewService goodsOverviewService;
    private final ConsolePageContext consolePageContext;

    @Inject
    GuidedStartPage(
            FirstLabelProgressService firstLabelProgressService,
            FirstLabelPreviewService firstLabelPreviewService,
            GoodsOverviewService goodsOverviewService,
            ConsolePageContext consolePageContext) {
        this.firstLabelProgressService = firstLabelProgressService;
        this.firstLabelPreviewService = firstLabelPreviewService;
        this.goodsOverviewService = goodsOverviewService;
        this.consolePageContext = consolePageContext;
    }

    public FirstLabelStatus now() {
        if (now == null) {
            now = firstLabelProgressService.read();
        }
        return now;
    }

    /** After a step that may have been done in part. */
    void forget() {
        now = null;
    }

    public boolean isAt(String step) {
        return now().next().name().equals(step);
    }

    /** What to do about a record that was refused or waits for a signature, or "". */
    public String advice() {
        return now().lastRecord()
                .map(row -> row.advice(consolePageContext.text()))
                .orElse("");
    }

    /** One or none. */
    public List<FirstLabelPreviewService.ShownLabel> labels() {
        if (labels == null) {
            labels = firstLabelPreviewService.show().stream().toList();
        }
        return labels;
    }

    public String picture(FirstLabelPreviewService.ShownLabel label) {
        return SvgDataUrl.of(label.svg());
    }

    public boolean isScanned() {
        return goodsOverviewService.checksOf(now().ref(), 0).checks() > 0;
    }
}
