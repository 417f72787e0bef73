package com.jitrace.app.web.console.label;

import com.jitrace.app.goods.label.LabelDesignService;
import com.jitrace.app.goods.label.LabelFormat;
import com.jitrace.app.goods.label.LabelPreviewService;
import com.jitrace.app.goods.printing.PrintOrderService;
import com.jitrace.app.goods.printing.PrintRequest;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.partner.PartnerLookup;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Orders labels for the codes of {@code ?batch=}. */
@Named
@RequestScoped
public class PrintOrderBean {
    private String design = "";
    private String format = LabelFormat.PDF.name();
    private String lot = "";
    private String printer = "";
    private String note = "";
    private String first = "";
    private String last = "";
    private String perFile = "";
    private final Map<List<String>, LabelPreview> previews = new HashMap<>();
    private final PrintOrderService printOrderService;
    private final LabelDesignService labelDesignService;
    private final LabelPreviewService labelPreviewService;
    private final PrintOrderRefusalMessages printOrderRefusalMessages;
    private final ConsolePageContext consolePageContext;

    @Inject
    PrintOrderBean(
            PrintOrderService printOrderService,
            LabelDesignService labelDesignService,
            LabelPreviewService labelPreviewService,
            PrintOrderRefusalMessages printOrderRefusalMessages,
            ConsolePageContext consolePageContext) {
        this.printOrderService = printOrderService;
        this.labelDesignService = labelDesignService;
        this.labelPreviewService = labelPreviewService;
        this.printOrderRefusalMessages = printOrderRefusalMessages;
        this.consolePageContext = consolePageContext;
    }

    @PostConstruct
    void load() {
        design = labelDesignService.all().stream()
                .map(LabelDesignService.Saved::id)
                .findFirst()
                .orElse("");
    }

    public List<LabelDesignService.Saved> designs() {
        return labelDesignService.all();
    }

    public List<PartnerLookup.Addressee> printers() {
        return printOrderService.printers();
    }

    /** Of the form as it is filled in now. */
    public LabelPreview preview() {
        return previews.computeIfAbsent(
                List.of(design, lot),
                typed -> labelDesignService
                        .find(design)
                        .map(chosen -> LabelPreview.of(
                                chosen,
                                labelPreviewService.ofBatch(
                                        chosen, new BatchRef(consolePageContext.parameter("batch")), lot),
                                consolePageContext.text()))
                        .orElseGet(() -> LabelPreview.missing(consolePageContext.say("labels.design-unknown"))));
    }

    public @Nullable String order() {
        PrintRequest request = new PrintRequest(
                new BatchRef(consolePageContext.parameter("batch")),
                FormNumberParser.index(first).orElse(0),
                FormNumberParser.index(last),
                design,
                LabelFormat.valueOf(format),
                FormNumberParser.of(perFile),
                lot,
                new PartyId(printer),
                note);
        return printOrderRefusalMessages
                .value(printOrderService.order(request))
                .map(ordered -> consolePageContext.go("printing?id=" + ordered.id(), "print.asked"))
                .orElse(null);
    }

    public String getDesign() {
        return design;
    }

    public void setDesign(@Nullable String design) {
        this.design = design == null ? "" : design.strip();
    }

    public String getFormat() {
        return format;
    }

    public void setFormat(@Nullable String format) {
        this.format = format == null ? "" : format.strip();
    }

    public String getLot() {
        return lot;
    }

    public void setLot(@Nullable String lot) {
        this.lot = lot == null ? "" : lot.strip();
    }

    public String getPrinter() {
        return printer;
    }

    public void setPrinter(@Nullable String printer) {
        this.printer = printer == null ? "" : printer.strip();
    }

    public String getNote() {
        return note;
    }

    public void setNote(@Nullable String note) {
        this.note = note == null ? "" : note.strip();
    }

    public String getFirst() {
        return first;
    }

    public void setFirst(@Nullable String first) {
        this.first = first == null ? "" : first.strip();
    }

    public String getLast() {
        return last;
    }

    public void setLast(@Nullable String last) {
        this.last = last == null ? "" : last.strip();
    }

    public String getPerFile() {
        return perFile;
    }

    public void setPerFile(@Nullable String perFile) {
        this.perFile = perFile == null ? "" : perFile.strip();
    }
}
