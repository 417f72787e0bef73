package com.jitrace.app.web.console.list;

import com.jitrace.app.insight.export.ListExportService;
import com.jitrace.app.organisation.job.JobHandler;
import com.jitrace.app.organisation.job.JobResult;
import com.jitrace.app.organisation.job.JobRun;
import com.jitrace.app.organisation.job.PrivateResultFile;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.security.PageAccess;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jsoup.nodes.Element;

/** The job that exports a long list. It asks the page's own beans, with the address that the user had. */
@ApplicationScoped
class ListExportJob implements JobHandler {
    private final FaceletListDefinitionReader faceletListDefinitionReader;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;

    @Inject
    ListExportJob(
            FaceletListDefinitionReader faceletListDefinitionReader,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.faceletListDefinitionReader = faceletListDefinitionReader;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    @Override
    public String kind() {
        return ListExportService.KIND;
    }

    @Override
    public long smallStepsMax() {
        return 10_000;
    }

    @Override
    public JobResult run(JobRun run) throws IOException {
        ListExportOrder order = ListExportOrder.of(run.parameters());
        Optional<Element> list = PageAccess.allows(order.path(), run.who())
                ? faceletListDefinitionReader.find(order.path(), order.list())
                : Optional.empty();
        if (list.isEmpty()) {
            return new JobResult.NotDone("list.gone", "");
        }
        pageAddress.assume(URI.create(order.address()));
        consolePageContext.assume(order.language());
        ListReader reader = faceletListDefinitionReader.reader(list.get());
        ListUrlState address = new ListUrlState(pageAddress, list.get().hasAttr("prefixed") ? order.list() + "." : "");
        ListRows<?> rows = reader.read(address.query().upTo(ListExportService.ROWS_MAX));
        if (rows.total() > ListExportService.ROWS_MAX) {
            return new JobResult.NotDone("list.too-long", consolePageContext.number(ListExportService.ROWS_MAX));
        }
        PrivateResultFile file = new PrivateResultFile(run);
        AtomicLong written = new AtomicLong();
        try (OutputStream out = file.open()) {
            reader.export(
                    out,
                    order.format(),
                    order.columns(),
                    rows.portions().stream().flatMap(portion -> {
                        List<?> some = portion.get();
                        run.progress(written.getAndAdd(some.size()), rows.total());
                        return some.stream();
                    }));
        }
        return new JobResult.Finished(
                Optional.of(file.written(order.fileName(), order.format().mediaType(), written.get())
                        .notSecret()),
                "");
    }
}
