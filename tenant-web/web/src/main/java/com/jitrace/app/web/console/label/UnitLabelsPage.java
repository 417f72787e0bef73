package com.jitrace.app.web.console.label;

import com.jitrace.app.goods.label.logistic.LogisticLabelFormat;
import com.jitrace.app.goods.label.logistic.LogisticLabelService;
import com.jitrace.app.goods.label.logistic.LogisticUnit;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Offers the labels and the packing list of the unit {@code ?code=}, or of the cases of {@code ?batch=}. */
@Named
@RequestScoped
public class UnitLabelsPage {
    public record LabelFile(String heading, String query) {}

    private final List<LabelFile> files = new ArrayList<>();
    private Optional<LogisticUnit> shown = Optional.empty();
    private final LogisticLabelService logisticLabelService;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;

    @Inject
    UnitLabelsPage(
            LogisticLabelService logisticLabelService, PageAddress pageAddress, ConsolePageContext consolePageContext) {
        this.logisticLabelService = logisticLabelService;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    @PostConstruct
    void load() {
        String code = pageAddress.text("code");
        LogisticLabelService.Cases cases = code.isEmpty()
                ? new LogisticLabelService.OfBatch(new BatchRef(pageAddress.text("batch")))
                : new LogisticLabelService.Inside(code);
        shown = code.isEmpty()
                ? logisticLabelService.list(cases, 0, 1).stream().findFirst()
                : logisticLabelService.find(code);
        if (shown.isEmpty()) {
            return;
        }
        if (!code.isEmpty()) {
            files.add(new LabelFile(consolePageContext.say("logistic.own"), query()));
        }
        int count = logisticLabelService.count(cases);
        for (int offset = 0; offset < count; offset += LogisticLabelService.LABELS_PER_FILE_MAX) {
            files.add(new LabelFile(
                    consolePageContext.say(
                            "logistic.cases",
                            offset + 1,
                            Math.min(count, offset + LogisticLabelService.LABELS_PER_FILE_MAX)),
                    query("inside") + "&offset=" + offset));
        }
    }

    public List<LabelFile> files() {
        return files;
    }

    public String query() {
        return query("unit");
    }

    private String query(String unitParameter) {
        return pageAddress.text("code").isEmpty()
                ? "batch=" + pageAddress.encoded(pageAddress.text("batch"))
                : unitParameter + "=" + pageAddress.encoded(pageAddress.text("code"));
    }

    public boolean lacksSscc() {
        return shown.filter(unit -> !unit.hasSscc()).isPresent();
    }

    public String preview() {
        return shown.map(unit -> SvgDataUrl.of(LogisticLabelFormat.preview(unit, logisticLabelService.sender())))
                .orElse("");
    }
}
