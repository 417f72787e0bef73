package com.jitrace.app.web.console.list;

import com.jitrace.app.insight.export.ListExportService;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.table.SpreadsheetOutputFormat;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.context.ExternalContext;
import jakarta.faces.context.FacesContext;
import jakarta.inject.Inject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sends a short list or its ticked rows as a file, and orders a job for a long one. */
@RequestScoped
class ListExports {
    private static final Pattern ASKED = Pattern.compile("([a-z]+)\\.(csv|xlsx)");

    private final PageLists lists;
    private final ListExportService listExportService;
    private final CurrentUser user;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;

    @Inject
    ListExports(
            PageLists lists,
            ListExportService listExportService,
            CurrentUser user,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.lists = lists;
        this.listExportService = listExportService;
        this.user = user;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    void answer(FacesContext faces, String parameter) throws IOException {
        Matcher asked = ASKED.matcher(parameter);
        Optional<ListModel> offered = asked.matches() ? lists.offered(asked.group(1)) : Optional.empty();
        if (offered.isEmpty()) {
            return;
        }
        ListModel list = offered.get();
        ListExportOrder order = new ListExportOrder(
                pageAddress.address(),
                asked.group(1),
                list.exportedColumns(),
                SpreadsheetOutputFormat.valueOf(asked.group(2).toUpperCase(Locale.ROOT)),
                consolePageContext.text().language());
        List<String> ticked = pageAddress.texts(PageLists.TICKED);
        boolean asJob = faces.isPostback()
                && !user.required().has(Role.AUDITOR)
                && !user.required().has(Role.SALESPERSON);
        int rowsMax = asJob ? ListExportService.ROWS_MAX : ListExportService.ROWS_AT_ONCE_MAX;
        if (list.withKeys(ticked).size() != ticked.size()) {
            consolePageContext.refuse(consolePageContext.say("list.changed"));
        } else if (!ticked.isEmpty()) {
            send(faces, list, order, list.withKeys(ticked));
        } else if (list.total() > rowsMax) {
            consolePageContext.refuse(consolePageContext.say("list.too-long", rowsMax));
        } else if (asJob) {
            listExportService.order(order.fileName(), order.json(), list.total());
            faces.getApplication()
                    .getNavigationHandler()
                    .handleNavigation(faces, null, consolePageContext.go("jobs", "list.export-started", list.total()));
        } else {
            send(
                    faces,
                    list,
                    order,
                    list.reader()
                            .read(list.query().upTo(ListExportService.ROWS_MAX))
                            .rows());
        }
    }

    /** The file is complete before its first byte is sent, so that a failure cannot look like a short list. */
    private void send(FacesContext faces, ListModel list, ListExportOrder order, List<?> rows) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        list.reader().export(file, order.format(), order.columns(), rows.stream());
        listExportService.log(order.fileName());
        ExternalContext response = faces.getExternalContext();
        response.setResponseContentType(order.format().mediaType());
        response.setResponseHeader("Content-Disposition", "attachment; filename=\"" + order.fileName() + "\"");
        response.setResponseContentLength(file.size());
        file.writeTo(response.getResponseOutputStream());
        faces.responseComplete();
    }
}
