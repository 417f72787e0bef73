package com.jitrace.app.web.console.label;

import com.jitrace.app.goods.printing.HandingOverPrints;
import com.jitrace.app.goods.printing.PrintOrder;
import com.jitrace.app.goods.printing.ReportingPrints;
import com.jitrace.app.organisation.job.Jobs;
import com.jitrace.app.organisation.session.Caller;
import com.jitrace.app.web.console.layout.Shell;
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
public class PrintStepsForm {
    private String printed = "";
    private String wasted = "";
    private String confirmation = "";
    private final HandingOverPrints handingOver;
    private final ReportingPrints reporting;
    private final PrintingPage page;
    private final PrintMessages messages;
    private final Shell shell;

    @Inject
    PrintStepsForm(
            HandingOverPrints handingOver,
            ReportingPrints reporting,
            PrintingPage page,
            PrintMessages messages,
            Shell shell) {
        this.handingOver = handingOver;
        this.reporting = reporting;
        this.page = page;
        this.messages = messages;
        this.shell = shell;
    }

    /** A correction starts from the last report. */
    @PostConstruct
    void load() {
        PrintOrder order = page.getOrder();
        if (order != null && order.report().isPresent()) {
            printed = String.valueOf(order.items().count() - order.wasted().count());
            wasted = page.numbers(order.wasted());
        }
    }

    public void download(String id) throws IOException {
        Optional<Jobs.Readable> file = messages.value(handingOver.download(id));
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
        if (page.readyTogether() == 0) {
            shell.refuse(shell.say("print.no-download"));
            return;
        }
        // before the answer begins, because it may lead to another page
        Caller.requireRecentFactor();
        FacesContext faces = FacesContext.getCurrentInstance();
        ExternalContext answer = faces.getExternalContext();
        answer.setResponseContentType("application/zip");
        answer.setResponseHeader("Content-Disposition", "attachment; filename=\"labels.zip\"");
        handingOver.downloadAll(id, answer.getResponseOutputStream());
        faces.responseComplete();
    }

    public @Nullable String reopen(String id) {
        return messages.tell(handingOver.reopen(id), "print.reopened");
    }

    public @Nullable String withdraw() {
        return messages.tell(handingOver.withdraw(shell.parameter("id")), "print.withdrawn");
    }

    public @Nullable String report() {
        return messages.tell(
                reporting.report(
                        shell.parameter("id"),
                        TypedNumber.of(printed).orElse(0),
                        wasted.lines().toList()),
                "print.reported");
    }

    /** The typed number confirms the cancellation, and the hidden field says which report the page showed. */
    public @Nullable String accept() {
        PrintOrder order = page.getOrder();
        if (order == null || !confirmation.equals(String.valueOf(order.wasted().count()))) {
            return shell.refuseAt("confirmation", shell.say("print.not-confirmed"));
        }
        return messages.value(reporting.accept(
                        order.id(),
                        TypedNumber.of(shell.parameter("seen-report")).orElse(0)))
                .map(waiting -> shell.go(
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
