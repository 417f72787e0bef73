package com.jitrace.app.web.console.file;

import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.importing.LargeImportService;
import com.jitrace.app.organisation.job.JobHandler;
import com.jitrace.app.organisation.job.JobResult;
import com.jitrace.app.organisation.job.JobRun;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import java.util.Optional;

/** Checks a large file, and stores one page of its preview in the reader's language. */
@ApplicationScoped
public class LargeImportCheckJob implements JobHandler {
    private static final Jsonb JSON = JsonbBuilder.create();

    /** The page of rows that is asked for, counted from 1, and the reader's language. */
    record View(int page, Language language) {
        static View of(CanonicalJson parameters) {
            return new View(
                    Math.toIntExact(parameters.optionalWhole("page").orElseThrow()),
                    new Language(parameters.optionalText("language").orElseThrow()));
        }

        CanonicalJson json() {
            return CanonicalJson.EMPTY.with("page", page).with("language", language.tag());
        }

        ImportFileCheck.Window window() {
            return new ImportFileCheck.Window((page - 1) * ListQuery.PAGE_ROWS_MAX, ListQuery.PAGE_ROWS_MAX);
        }
    }

    /**
     * @param refusal why the file cannot be read or was not committed, or ""
     * @param preview {@link ImportPreview#NONE} if the file cannot be read
     */
    public record Result(String refusal, ImportPreview preview) {}

    private final LargeImportService largeImportService;

    @Inject
    LargeImportCheckJob(LargeImportService largeImportService) {
        this.largeImportService = largeImportService;
    }

    static Result resultOf(String stored) {
        return JSON.fromJson(stored, Result.class);
    }

    @Override
    public String kind() {
        return LargeImportService.JOB_KIND;
    }

    @Override
    public JobResult run(JobRun run) {
        View view = View.of(run.parameters());
        Texts texts = Texts.in(view.language());
        LargeImportService.Findings findings = largeImportService.check(run, view.window());
        Result result = new Result(
                findings.refusal().map(fault -> fault.in(texts)).orElse(""),
                findings.preview()
                        .map(preview -> ImportPreviewForm.of(preview, texts))
                        .orElse(ImportPreview.NONE));
        largeImportService.store(run, JSON.toJson(result));
        return findings.refusal().isPresent()
                ? new JobResult.NotDone("import.not-recorded", "")
                : new JobResult.Finished(Optional.empty(), "");
    }
}
