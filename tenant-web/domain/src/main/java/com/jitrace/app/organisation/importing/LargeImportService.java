package com.jitrace.app.organisation.importing;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.FileImportRepository.Sealed;
import com.jitrace.app.organisation.job.Job;
import com.jitrace.app.organisation.job.JobRequest;
import com.jitrace.app.organisation.job.JobRun;
import com.jitrace.app.organisation.job.JobService;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.SmallTableReading;
import com.jitrace.app.table.UnreadableTableException;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Reads and checks a person's large file in a job, because that can take longer than a proxy waits for a page. The job stores the preview with the
 * file, where the page finds it. A correction discards it.
 */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class LargeImportService {
    public static final String JOB_KIND = "import.check";

    private static final String COMMIT = "commit";

    /**
     * A large file that is not committed.
     *
     * @param job the latest one that was started to check it
     * @param preview what that job has stored
     */
    public record LargeFile(StagedFile file, Optional<Job> job, Optional<String> preview) {}

    /**
     * What a job has found.
     *
     * @param refusal why the file cannot be read, or why its commit was refused
     * @param preview empty if the file cannot be read, or is committed now
     */
    public record Findings(Optional<FieldFault> refusal, Optional<ImportResult.Preview> preview) {}

    private final UnitOfWork unitOfWork;
    private final ImporterRegistry importerRegistry;
    private final FileUploadService fileUploadService;
    private final FileImportService fileImportService;
    private final JobService jobService;
    private final FileImportRepository fileImportRepository;

    @Inject
    LargeImportService(
            UnitOfWork unitOfWork,
            ImporterRegistry importerRegistry,
            FileUploadService fileUploadService,
            FileImportService fileImportService,
            JobService jobService,
            FileImportRepository fileImportRepository) {
        this.unitOfWork = unitOfWork;
        this.importerRegistry = importerRegistry;
        this.fileUploadService = fileUploadService;
        this.fileImportService = fileImportService;
        this.jobService = jobService;
        this.fileImportRepository = fileImportRepository;
    }

    /** Empty for a small file, a committed one, and one that the user cannot see. */
    public Optional<LargeFile> find(String id) {
        // The job is read first, so that one which has ended comes with its result.
        Optional<Job> job = visible(id)
                .flatMap(file -> jobService.find(unitOfWork.readOnly(() -> fileImportRepository.checkJob(id))));
        return visible(id)
                .filter(this::isLargeAndOpen)
                .map(file -> new LargeFile(
                        file,
                        job,
                        job.filter(Job::isOver)
                                .flatMap(ended ->
                                        unitOfWork.inTransaction(() -> fileImportRepository.unseal(id, Sealed.PREVIEW)))
                                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))));
    }

    private Optional<StagedFile> visible(String id) {
        return unitOfWork.readOnly(() -> fileImportRepository.find(id)).filter(importerRegistry::isVisible);
    }

    private boolean isLargeAndOpen(StagedFile file) {
        return file.stage() == StagedFile.Stage.UNREAD
                || (file.stage() == StagedFile.Stage.OPEN
                        && unitOfWork.readOnly(() -> fileImportRepository.storedBytes(file.id()))
                                > SmallTableReading.FILE_BYTES_MAX);
    }

    /**
     * Starts the job that checks the file.
     *
     * @param view what the job's handler needs to word the preview, such as the language
     * @param commit the options with which the file is committed if the check allows it
     */
    public void start(String id, CanonicalJson view, Optional<ImportOptions> commit) {
        if (visible(id).isEmpty()) {
            return;
        }
        CanonicalJson parameters = view.with(ImportJob.FILE, id);
        unitOfWork.inTransaction(() -> {
            StagedFile file = fileImportRepository.lock(id);
            Job job = jobService.start(new JobRequest(
                            JOB_KIND,
                            file.kind(),
                            commit.map(options -> parameters.with(
                                            COMMIT, options.json().toString()))
                                    .orElse(parameters),
                            1)
                    .notifyingOnlyOfFailure());
            fileImportRepository.setCheckJob(id, job.id());
            return job;
        });
    }

    /** Does the work of the job: reads the file if need be, commits it if that was asked for, and otherwise checks it. */
    public Findings check(JobRun run, ImportFileCheck.Window window) {
        String id = run.parameters().optionalText(ImportJob.FILE).orElseThrow();
        Optional<StagedFile> unread = visible(id).filter(file -> file.stage() == StagedFile.Stage.UNREAD);
        try {
            if (unread.isPresent()) {
                fileUploadService.read(unread.get(), run);
            }
        } catch (UnreadableTableException e) {
            return new Findings(Optional.of(e.fault()), Optional.empty());
        }
        Optional<FieldFault> refusal = run.parameters()
                .optionalText(COMMIT)
                .map(text -> new ImportOptions(CanonicalJson.parse(text.getBytes(StandardCharsets.UTF_8))))
                .flatMap(options -> fileImportService.commit(id, options, 0, Optional.of(run))
                                instanceof ImportResult.Refused refused
                        ? Optional.of(refused.fault())
                        : Optional.empty());
        return new Findings(
                refusal,
                fileImportService.look(id, window, Optional.of(run)) instanceof ImportResult.Preview preview
                        ? Optional.of(preview)
                        : Optional.empty());
    }

    /** Stores the job's preview, unless the file was corrected or a later check was started meanwhile. */
    public void store(JobRun run, String preview) {
        String id = run.parameters().optionalText(ImportJob.FILE).orElseThrow();
        unitOfWork.inTransaction(() -> {
            if (fileImportRepository.lock(id).stage() != StagedFile.Stage.RECORDED
                    && fileImportRepository.checkJob(id).equals(run.id())) {
                fileImportRepository.seal(id, Sealed.PREVIEW, preview.getBytes(StandardCharsets.UTF_8));
            }
            return id;
        });
    }
}
