package com.jitrace.app.web.console.label;

import com.jitrace.app.goods.printing.PrintFileDownloadService;
import com.jitrace.app.goods.printing.PrintOrder;
import com.jitrace.app.goods.printing.PrintRunReportService;
import com.jitrace.app.organisation.job.JobService;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.context.ExternalContext;
import jakarta.faces.context.FacesContext;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Takes the print order of {@code ?id=} from its download to its accepted report. */
@Named
@RequestScoped
public class PrintOrderProgressBean {
    private String printed = "";
    private String wasted = "";
    private String confirmation = "";
    private final PrintFileDownloadService printFileDownloadService;
    private final PrintRunReportService printRunReportService;
    private final PrintOrderPage printOrderPage;
    private final PrintOrderRefusalMessages printOrderRefusalMessages;
    private final ConsolePageContext consolePageContext;

    @Inject
    PrintOrderProgressBean(
            PrintFileDownloadService printFileDownloadService,
            PrintRunReportService printRunReportService,
            PrintOrderPage printOrderPage,
            PrintOrderRefusalMessages printOrderRefusalMessages,
            ConsolePageContext consolePageContext) {
        this.printFileDownloadService = printFileDownloadService;
        this.printRunReportService = printRunReportService;
        this.printOrderPage = printOrderPage;
        this.printOrderRefusalMessages = printOrderRefusalMessages;
        this.consolePageContext = consolePageContext;
    }

    /** A correction starts from the last report. */
    @PostConstruct
    void load() {
        PrintOrder order = printOrderPage.getOrder();
        if (order != null && order.report().isPresent()) {
            printed = String.valueOf(order.items().count() - order.wasted().count());
            wasted = printOrderPage.numbers(order.wasted());
        }
    }

    public void download(String id) throws IOException {
        Optional<JobService.Readable> file = printOrderRefusalMessages.value(printFileDownloadService.download(id));
        if (file.isPresent()) {
            FacesContext faces = FacesContext.getCurrentInstance();
            ExternalContext answer = faces.getExternalContext();
            answer.setResponseContentType(file.get().result().type());
            answer.setResponseHeader(
                    "Content-Length", String.valueOf(file.get().result().bytes()));
            answer.setResponseHeader(
                    "Content-Disposition",
                    "attachment; filename=\"" + file.get().result().name() + "\"");
            Files.copy(file.get().file(), answer.getResponseOutputStream());
            faces.responseComplete();
        }
    }

    public void downloadAll(String id) throws IOException {
        if (printOrderPage.readyTogether() == 0) {
            consolePageContext.refuse(consolePageContext.say("print.no-download"));
            return;
        }
        // before the answer begins, because it may lead to another page
        RequestOrigin.requireRecentFactor();
        FacesContext faces = FacesContext.getCurrentInstance();
        ExternalContext answer = faces.getExternalContext();
        answer.setResponseContentType("application/zip");
        answer.setResponseHeader("Content-Disposition", "attachment; filename=\"labels.zip\"");
        printFileDownloadService.downloadAll(id, answer.getResponseOutputStream());
        faces.responseComplete();
    }

    public @Nullable String reopen(String id) {
        return printOrderRefusalMessages.tell(printFileDownloadService.reopen(id), "print.reopened");
    }

    public @Nullable String withdraw() {
        return printOrderRefusalMessages.tell(
                printFileDownloadService.withdraw(consolePageContext.parameter("id")), "print.withdrawn");
    }

    public @Nullable String report() {
        return printOrderRefusalMessages.tell(
                printRunReportService.report(
                        consolePageContext.parameter("id"),
                        FormNumberParser.of(printed).orElse(0),
                        wasted.lines().toList()),
                "print.reported");
    }

    /** The typed number confirms the cancellation, and the hidden field says which report the page showed. */
    public @Nullable String accept() {
        PrintOrder order = printOrderPage.getOrder();
        if (order == null || !confirmation.equals(String.valueOf(order.wasted().count()))) {
            return consolePageContext.refuseAt("confirmation", consolePageContext.say("print.not-confirmed"));
        }
        return printOrderRefusalMessages
                .value(printRunReportService.accept(
                        order.id(),
                        FormNumberParser.of(consolePageContext.parameter("seen-report"))
                                .orElse(0)))
                .map(waiting -> consolePageContext.go(
                        "printing?id=" + order.id(),
                        waiting.items() == 0 ? "print.next.CLOSED" : "cancel.sent",
                        waiting.items()))
                .orElse(null);
    }

    public String getPrinted() {
        return printed;
    }

    public void setPrinted(@Nullable String printed) {
        this.printed = printed == null ? "" : printed.strip();
    }

    public String getWasted() {
        return wasted;
    }

    public void setWasted(@Nullable String wasted) {
        this.wasted = wasted == null ? "" : wasted.strip();
    }

    public String getConfirmation() {
        return confirmation;
    }

    public void setConfirmation(@Nullable String confirmation) {
        this.confirmation = confirmation == null ? "" : confirmation.strip();
    }
}
