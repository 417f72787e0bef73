package com.jitrace.app.web.console.file;

import com.jitrace.app.goods.media.UploadedZip;
import com.jitrace.app.goods.media.UploadedZipService;
import com.jitrace.app.organisation.importing.FileImportService;
import com.jitrace.app.organisation.importing.ImportResult;
import com.jitrace.app.organisation.importing.LargeImportService;
import com.jitrace.app.organisation.importing.LargeImportService.LargeFile;
import com.jitrace.app.organisation.importing.StagedFile;
import com.jitrace.app.organisation.job.Job;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.console.file.LargeImportCheckJob.View;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Finds the state of an uploaded file. A small file is checked at once, and a large one by a job. */
@ApplicationScoped
class FileImportStateReader {
    private final FileImportService fileImportService;
    private final LargeImportService largeImportService;
    private final UploadedZipService uploadedZipService;

    @Inject
    FileImportStateReader(
            FileImportService fileImportService,
            LargeImportService largeImportService,
            UploadedZipService uploadedZipService) {
        this.fileImportService = fileImportService;
        this.largeImportService = largeImportService;
        this.uploadedZipService = uploadedZipService;
    }

    /** @param mayStartCheck whether a job is started for a large file that has no preview for this view */
    FileImportState read(String id, View view, boolean mayStartCheck) {
        Optional<LargeFile> large = largeImportService.find(id);
        Optional<StagedFile> file = large.map(LargeFile::file).or(() -> fileImportService.find(id));
        Optional<Job> unpacking =
                file.flatMap(one -> uploadedZipService.unpacking(one.options().text(UploadedZip.OPTION)));
        if (unpacking.isPresent()) {
            return new FileImportState.Waiting(file.orElseThrow(), unpacking.get());
        }
        if (large.isEmpty()) {
            return switch (fileImportService.look(id, view.window())) {
                case ImportResult.Preview preview ->
                    new FileImportState.Open(
                            preview.file(),
                            ImportPreviewForm.of(preview, Texts.in(view.language())),
                            "",
                            Optional.empty());
                case ImportResult.Receipt receipt -> new FileImportState.Committed(receipt);
                case ImportResult.Refused refused -> new FileImportState.Unknown();
                case ImportResult.Unknown unknown -> new FileImportState.Unknown();
            };
        }
        Optional<FileImportState> known = large.get().job().flatMap(job -> ofCheck(large.get(), job, view));
        if (known.isPresent() || !mayStartCheck) {
            return known.orElseGet(
                    () -> new FileImportState.Unchecked(large.get().file(), ""));
        }
        largeImportService.start(id, view.json(), Optional.empty());
        return read(id, view, false);
    }

    /** Empty if the job was for another page or language. */
    private static Optional<FileImportState> ofCheck(LargeFile large, Job job, View view) {
        if (!job.isOver()) {
            return Optional.of(new FileImportState.Waiting(large.file(), job));
        }
        Texts texts = Texts.in(view.language());
        if (job.state() != Job.State.DONE && large.preview().isEmpty()) {
            return Optional.of(new FileImportState.Unchecked(
                    large.file(),
                    job.reason().isEmpty()
                            ? texts.say("import.check-cancelled")
                            : texts.say(job.reason(), job.argument())));
        }
        return large.preview()
                .filter(stored -> View.of(job.parameters()).equals(view))
                .map(LargeImportCheckJob::resultOf)
                .map(result -> result.preview().equals(ImportPreview.NONE)
                        ? new FileImportState.Unchecked(large.file(), result.refusal())
                        : new FileImportState.Open(
                                large.file(), result.preview(), result.refusal(), Optional.of(job.endedAt())));
    }
}
