package com.jitrace.app.web.console.account;

import com.jitrace.app.leaving.DataExportService;
import com.jitrace.app.leaving.OrganisationClosureService;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.job.Job;
import com.jitrace.app.organisation.job.JobService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.console.layout.Todo;
import com.jitrace.app.web.console.layout.TodoSource;
import com.jitrace.app.web.security.PageAccess;
import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.context.ExternalContext;
import jakarta.faces.context.FacesContext;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The export of all that the organisation has, and its end. */
@Named
@RequestScoped
public class ExportAndClosurePage implements TodoSource {
    private final DataExportService dataExportService;
    private final OrganisationClosureService organisationClosureService;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;

    @Inject
    ExportAndClosurePage(
            DataExportService dataExportService,
            OrganisationClosureService organisationClosureService,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.dataExportService = dataExportService;
        this.organisationClosureService = organisationClosureService;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    @Override
    public List<Todo> forPerson(SignedInUser who) {
        String end = end();
        String page = "/console/leaving.xhtml";
        return end.isEmpty()
                ? List.of()
                : List.of(new Todo(end, PageAccess.allows(page, who) ? page : "/console/home.xhtml", true));
    }

    /** A sentence about the announced end, or "". */
    public String end() {
        long at = organisationClosureService.readEnd();
        return at == 0 ? "" : consolePageContext.say("notice.security.end", consolePageContext.minute(at));
    }

    /** A sentence about the newest export, or "". */
    public String state() {
        return dataExportService.isAsked()
                ? consolePageContext.say("leaving.NEEDS_APPROVAL")
                : dataExportService
                        .newest()
                        .map(job -> switch (job.state()) {
                            case WAITING, RUNNING -> consolePageContext.say("leaving.STARTED");
                            case FAILED -> consolePageContext.say(job.reason(), job.argument());
                            case DONE, CANCELLED ->
                                job.result()
                                        .map(file -> consolePageContext.say(
                                                "leaving.ready",
                                                consolePageContext.minute(job.endedAt()),
                                                consolePageContext.minute(file.until())))
                                        .orElse("");
                        })
                        .orElse("");
    }

    public boolean isReady() {
        return dataExportService
                .newest()
                .filter(dataExportService::mayFetch)
                .flatMap(Job::result)
                .isPresent();
    }

    public @Nullable String act(String what) throws IOException {
        return switch (what) {
            case "export" -> consolePageContext.go("leaving", "leaving." + dataExportService.ask());
            case "site" -> exportWithSite();
            case "fetch" -> fetch();
            case "stay" -> {
                organisationClosureService.withdraw();
                yield consolePageContext.go("leaving", "leaving.stays");
            }
            default -> consolePageContext.refuse(consolePageContext.say("error.409.text"));
        };
    }

    private @Nullable String exportWithSite() {
        DataExportService.Asking asking = dataExportService.askWithSite();
        return asking == DataExportService.Asking.SITE_TOO_LARGE
                ? consolePageContext.refuse(consolePageContext.say("leaving." + asking))
                : consolePageContext.go("leaving", "leaving." + asking);
    }

    private @Nullable String fetch() throws IOException {
        Optional<JobService.Readable> file = dataExportService.fetch();
        if (file.isEmpty()) {
            return consolePageContext.refuse(consolePageContext.say("leaving.gone"));
        }
        Job.Result result = file.get().result();
        FacesContext faces = FacesContext.getCurrentInstance();
        ExternalContext answer = faces.getExternalContext();
        answer.setResponseContentType(result.type());
        answer.setResponseHeader("Content-Length", Long.toString(result.bytes()));
        answer.setResponseHeader("Content-Disposition", "attachment; filename=\"" + result.name() + "\"");
        Files.copy(file.get().file(), answer.getResponseOutputStream());
        faces.responseComplete();
        return null;
    }

    public @Nullable String announce() {
        return organisationClosureService.announce(pageAddress.text("name"))
                ? consolePageContext.go("leaving", "leaving.announced")
                : consolePageContext.refuse(consolePageContext.say("leaving.name-wrong"));
    }
}
