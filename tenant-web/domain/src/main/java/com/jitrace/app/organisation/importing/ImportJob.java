package com.jitrace.app.organisation.importing;

import com.jitrace.app.organisation.job.Job;
import com.jitrace.app.organisation.job.JobHandler;
import com.jitrace.app.organisation.job.JobRequest;
import com.jitrace.app.organisation.job.JobResult;
import com.jitrace.app.organisation.job.JobRun;
import com.jitrace.app.organisation.job.JobService;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.ImportTable;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Records staged files of every kind in the background. A job checks its file again, because the data may have changed while it waited. */
@ApplicationScoped
public class ImportJob implements JobHandler {
    /** The parameter of a job that has the id of its file. */
    public static final String FILE = "import";

    private final UnitOfWork unitOfWork;
    private final ImporterRegistry importerRegistry;
    private final JobService jobService;
    private final FileImportRepository fileImportRepository;

    @Inject
    ImportJob(
            UnitOfWork unitOfWork,
            ImporterRegistry importerRegistry,
            JobService jobService,
            FileImportRepository fileImportRepository) {
        this.unitOfWork = unitOfWork;
        this.importerRegistry = importerRegistry;
        this.jobService = jobService;
        this.fileImportRepository = fileImportRepository;
    }

    ImportResult.Receipt start(FileImportRepository files, String id, ImportFileCheck check) {
        StagedFile file = files.lock(id);
        Importer importer = importerRegistry.of(file.kind());
        return files.committed(file, importer)
                .map(other -> ImportResult.Receipt.repeated(other, files))
                .orElseGet(() -> {
                    Job job = jobService.start(new JobRequest(
                            file.kind(),
                            String.valueOf(check.rowsToRecord()),
                            check.options().with(FILE, id).json(),
                            check.rowCount()));
                    files.start(file, importer, job.id(), check.faultyRows());
                    return ImportResult.Receipt.of(files.lock(id), check);
                });
    }

    @Override
    public String kind() {
        return FILE;
    }

    @Override
    public long smallStepsMax() {
        return 2_000;
    }

    @Override
    public boolean handles(String kind) {
        return importerRegistry.find(kind).isPresent();
    }

    @Override
    public JobResult run(JobRun run) {
        try (ImportMemorySlot slot = ImportMemorySlot.forJob()) {
            return run.parameters()
                    .optionalText(FILE)
                    .flatMap(id -> unitOfWork.inTransaction(() -> fileImportRepository.find(id)))
                    .map(file -> run(run, file, slot))
                    .orElseGet(() -> new JobResult.NotDone("import.file-gone", ""));
        }
    }

    private JobResult run(JobRun run, StagedFile file, ImportMemorySlot slot) {
        Importer importer = importerRegistry.of(run.kind());
        ImportTable table = slot.load(
                unitOfWork.readOnly(() -> fileImportRepository.storedBytes(file.id())),
                () -> unitOfWork.inTransaction(() -> fileImportRepository.table(file.id())));
        JobResult finished = new JobResult.Finished(Optional.empty(), file.id());
        if (file.stage() == StagedFile.Stage.RECORDED || table.rows().isEmpty()) {
            return finished;
        }
        CheckedImportFile checked = CheckedImportFile.of(
                importer,
                table,
                file.choices(),
                file.options().and(new ImportOptions(run.parameters())),
                ImportFileCheck.Window.NONE,
                Optional.of(run),
                unitOfWork.now());
        ImportResult outcome = checked.refusal(importer)
                .<ImportResult>map(ImportResult.Refused::new)
                .orElseGet(() -> new StagedImportRun(
                                fileImportRepository, unitOfWork, importer, file.id(), checked, Optional.of(run))
                        .record());
        return outcome instanceof ImportResult.Refused refused ? notDone(refused.fault()) : finished;
    }

    /** A job keeps one argument of its reason. The file's page shows a longer one. */
    private static JobResult notDone(FieldFault fault) {
        List<String> arguments = fault.why().arguments();
        return arguments.size() > 1 || fault.line() > 0
                ? new JobResult.NotDone("import.stopped", "")
                : new JobResult.NotDone(fault.why().key(), String.join("", arguments));
    }

    @Override
    public void givenUp(CanonicalJson parameters) {
        parameters.optionalText(FILE).ifPresent(fileImportRepository::reopen);
    }
}
