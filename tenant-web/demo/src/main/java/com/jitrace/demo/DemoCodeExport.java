package com.jitrace.demo;

import com.jitrace.app.goods.code.CodeDownloadService;
import com.jitrace.app.goods.code.CodeExportService;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.organisation.job.Job;
import com.jitrace.app.organisation.job.JobService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;

/**
 * Exports the demo's codes by the normal steps: one administrator makes the request, another one approves it, a job writes the file, and a link
 * downloads it.
 */
@ApplicationScoped
public class DemoCodeExport {
    private final CodeExportService codeExportService;
    private final ApprovalService approvalService;
    private final JobService jobService;
    private final CodeDownloadService codeDownloadService;

    @Inject
    DemoCodeExport(
            CodeExportService codeExportService,
            ApprovalService approvalService,
            JobService jobService,
            CodeDownloadService codeDownloadService) {
        this.codeExportService = codeExportService;
        this.approvalService = approvalService;
        this.jobService = jobService;
        this.codeDownloadService = codeDownloadService;
    }

    /** The columns of every item of a batch. */
    List<String[]> lines(BatchRef ref, DemoGoodsJourney.InTheNameOf persons, DemoGoodsJourney.ChainWait patience) {
        return lines("brand-admin", ref, persons, patience);
    }

    /** @param admin the role of the administrator who asks; that of the other one ends with "-2" */
    List<String[]> lines(
            String admin, BatchRef ref, DemoGoodsJourney.InTheNameOf persons, DemoGoodsJourney.ChainWait patience) {
        String request = persons.as(admin + "@demo", () -> ask(ref));
        String job = persons.as(admin + "-2@demo", () -> approve(request));
        return persons.as(admin + "@demo", () -> {
            patience.until(() -> jobService.find(job).orElseThrow().isOver());
            return read(job);
        });
    }

    private String ask(BatchRef ref) {
        if (codeExportService.askForAll(ref, "csv") instanceof CodeExportService.Asked asked) {
            return asked.request().id();
        }
        throw new IllegalStateException("the demo's codes of batch " + ref + " could not be asked for");
    }

    private String approve(String request) {
        if (approvalService.decide(request, true) instanceof ApprovalService.Decided decided) {
            return decided.request().outcome().substring("job:".length());
        }
        throw new IllegalStateException("the demo's export " + request + " was not decided");
    }

    private List<String[]> read(String job) {
        Job.State state = jobService.find(job).orElseThrow().state();
        if (!(codeDownloadService.link(job) instanceof CodeDownloadService.Linked linked)) {
            throw new IllegalStateException("the demo's export is " + state);
        }
        try (var lines = Files.lines(
                codeDownloadService.fetch(linked.token()).orElseThrow().file())) {
            return lines.skip(1).map(line -> line.split(",", -1)).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
