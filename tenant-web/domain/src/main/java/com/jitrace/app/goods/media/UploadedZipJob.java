package com.jitrace.app.goods.media;

import com.jitrace.app.limit.NoFreeSlotException;
import com.jitrace.app.organisation.job.JobHandler;
import com.jitrace.app.organisation.job.JobResult;
import com.jitrace.app.organisation.job.JobRun;
import com.jitrace.app.organisation.job.PrivateResultFile;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.CsvLineWriter;
import com.jitrace.app.text.BilingualText;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;

/** The job that stores the files of a large ZIP file. Its id is that of the archive, and its result says what became of each file. */
@ApplicationScoped
class UploadedZipJob implements JobHandler {
    static final String KIND = "archive";

    private static final Duration PAUSE_WHEN_BUSY = Duration.ofSeconds(1);

    private final UnitOfWork unitOfWork;
    private final MediaUploadService mediaUploadService;
    private final UploadedZipRepository uploadedZipRepository;

    @Inject
    UploadedZipJob(
            UnitOfWork unitOfWork, MediaUploadService mediaUploadService, UploadedZipRepository uploadedZipRepository) {
        this.unitOfWork = unitOfWork;
        this.mediaUploadService = mediaUploadService;
        this.uploadedZipRepository = uploadedZipRepository;
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public JobResult run(JobRun run) throws IOException, InterruptedException {
        if (!Files.exists(run.input())) {
            return new JobResult.NotDone("archive.gone", "");
        }
        List<UploadedZipEntry> entries = new ArrayList<>();
        try (OpenZipFile zip = new OpenZipFile(run.input())) {
            List<? extends ZipEntry> files = zip.files();
            while (entries.size() < files.size()) {
                run.progress(entries.size(), files.size());
                try {
                    entries.add(zip.store(files.get(entries.size()), mediaUploadService, run.who()));
                } catch (NoFreeSlotException busy) {
                    Thread.sleep(PAUSE_WHEN_BUSY);
                }
            }
        } catch (ZipException | EOFException damaged) {
            return new JobResult.NotDone("archive.unreadable", "");
        }
        JobResult.ResultFile list = writeList(run, entries);
        unitOfWork.inTransaction(() -> {
            run.passPointOfNoReturn();
            if (uploadedZipRepository.entries(run.id()).isEmpty()) {
                uploadedZipRepository.add(run.id(), entries, unitOfWork.now());
            }
            return true;
        });
        return new JobResult.Finished(Optional.of(list), run.id());
    }

    private static JobResult.ResultFile writeList(JobRun run, List<UploadedZipEntry> entries) throws IOException {
        PrivateResultFile result = new PrivateResultFile(run);
        try (Writer out = new OutputStreamWriter(result.open(), StandardCharsets.UTF_8)) {
            out.write(CsvLineWriter.of(List.of("name", "sha256", "refusal")));
            for (UploadedZipEntry entry : entries) {
                out.write(CsvLineWriter.of(List.of(
                        entry.name(),
                        entry.hash(),
                        entry.refusal().map(BilingualText::english).orElse(""))));
            }
        }
        return result.written("files.csv", "text/csv", entries.size()).notSecret();
    }
}
