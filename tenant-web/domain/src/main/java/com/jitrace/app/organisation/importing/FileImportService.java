package com.jitrace.app.organisation.importing;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.job.JobRun;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.ColumnChoices;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.ImportCorrections;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.MappedTable;
import com.jitrace.app.table.TextEncoding;
import com.jitrace.app.table.UnreadableTableException;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Imports a staged file step by step: it is previewed, corrected, and committed once, however often the request is repeated. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class FileImportService {
    private static final Duration REMINDED_FOR = Duration.ofDays(1);

    /** Says what to change in a file as it is read now. */
    @FunctionalInterface
    public interface Corrector {
        ImportCorrections of(MappedTable file) throws UnreadableTableException;
    }

    private final UnitOfWork unitOfWork;
    private final ImporterRegistry importerRegistry;
    private final ImportJob importJob;
    private final ColumnChoiceMemory columnChoiceMemory;
    private final FileImportRepository fileImportRepository;

    @Inject
    FileImportService(
            UnitOfWork unitOfWork,
            ImporterRegistry importerRegistry,
            ImportJob importJob,
            ColumnChoiceMemory columnChoiceMemory,
            FileImportRepository fileImportRepository) {
        this.unitOfWork = unitOfWork;
        this.importerRegistry = importerRegistry;
        this.importJob = importJob;
        this.columnChoiceMemory = columnChoiceMemory;
        this.fileImportRepository = fileImportRepository;
    }

    /** Empty also for a large file that its job has not read yet. */
    public Optional<StagedFile> find(String id) {
        return staged(files -> files.find(id))
                .filter(importerRegistry::isVisible)
                .filter(file -> file.stage() != StagedFile.Stage.UNREAD);
    }

    /** The signed-in person's last upload of each kind, if it is recent and not recorded. */
    public List<StagedFile> unfinished() {
        return staged(files -> files.newest(unitOfWork.user().accountId(), unitOfWork.now() - REMINDED_FOR.toMillis()))
                .stream()
                .filter(importerRegistry::isVisible)
                .filter(file -> staged(files -> files.committed(file, importerRegistry.of(file.kind())))
                        .isEmpty())
                .toList();
    }

    public ImportResult look(String id, ImportFileCheck.Window window) {
        return look(id, window, Optional.empty());
    }

    /** @param job that does the check and reports its progress; empty in a request */
    ImportResult look(String id, ImportFileCheck.Window window, Optional<JobRun> job) {
        return find(id).map(file -> file.stage() == StagedFile.Stage.OPEN ? preview(file, window, job) : receipt(file))
                .orElseGet(ImportResult.Unknown::new);
    }

    /**
     * Checks a list of events also after its commit, to explain the rows that were left out.
     *
     * @param report is called while the memory for the table is still reserved
     */
    public <T> Optional<T> checkAgain(String id, Function<ImportResult.Preview, T> report) {
        return find(id).map(file -> {
            try (ImportMemorySlot slot = ImportMemorySlot.forRequest()) {
                return report.apply(preview(file, ImportFileCheck.Window.NONE, Optional.empty(), slot));
            }
        });
    }

    private ImportResult receipt(StagedFile file) {
        try (ImportMemorySlot slot = ImportMemorySlot.forRequest()) {
            return ImportResult.Receipt.repeated(file, () -> table(file, slot));
        }
    }

    private ImportResult.Preview preview(StagedFile file, ImportFileCheck.Window window, Optional<JobRun> job) {
        try (ImportMemorySlot slot = ImportMemorySlot.of(job)) {
            return preview(file, window, job, slot);
        }
    }

    private ImportResult.Preview preview(
            StagedFile file, ImportFileCheck.Window window, Optional<JobRun> job, ImportMemorySlot slot) {
        Importer importer = importerRegistry.of(file.kind());
        ImportFileCheck check = CheckedImportFile.of(
                        importer, table(file, slot), file.choices(), file.options(), window, job, unitOfWork.now())
                .check();
        if (file.stage() == StagedFile.Stage.OPEN
                && staged(files -> files.committed(file, importer)).isPresent()) {
            check.refuseAsSentBefore();
        }
        return new ImportResult.Preview(file, check, file.commitKey(importer).isPresent());
    }

    /** Changes a file that is not committed. */
    public void correct(String id, Corrector changes) throws UnreadableTableException {
        Optional<StagedFile> open = find(id).filter(file -> file.stage() == StagedFile.Stage.OPEN);
        if (open.isEmpty()) {
            return;
        }
        Importer importer = importerRegistry.of(open.get().kind());
        try (ImportMemorySlot slot = ImportMemorySlot.forRequest()) {
            ImportTable table = table(open.get(), slot);
            ImportCorrections corrections = changes.of(new MappedTable(
                    table,
                    importer.fields(table, open.get().options()),
                    open.get().choices()));
            Optional<UnreadableTableException> refusal =
                    staged(files -> correct(files, files.lock(id), importer, corrections));
            if (refusal.isPresent()) {
                throw refusal.get();
            }
        }
    }

    /** Reads the rows again under the lock, so that corrections which arrive together are all kept. */
    private static Optional<UnreadableTableException> correct(
            FileImportRepository files, StagedFile file, Importer importer, ImportCorrections corrections) {
        try {
            if (file.stage() == StagedFile.Stage.OPEN) {
                FileImportRepository.Content content =
                        FileImportRepository.content(corrections.of(files.table(file.id())), importer, file.options());
                ColumnChoices choices = file.choices().and(corrections.choices());
                files.replace(
                        file.id(),
                        content,
                        importer.isNewAfterCorrection()
                                ? Hash.over((content.text() + choices.text()).getBytes(StandardCharsets.UTF_8))
                                        .hex()
                                : file.fileHash());
                files.choose(file.id(), choices);
            }
            return Optional.empty();
        } catch (UnreadableTableException tooLarge) {
            return Optional.of(tooLarge);
        }
    }

    /**
     * Checks the file again and records it.
     *
     * @param options in addition to those of the upload
     * @param rowsAtOnceMax for more rows a job is started
     */
    public ImportResult commit(String id, ImportOptions options, int rowsAtOnceMax) {
        return commit(id, options, rowsAtOnceMax, Optional.empty());
    }

    /** @param job that does the check and reports its progress; empty in a request */
    ImportResult commit(String id, ImportOptions options, int rowsAtOnceMax, Optional<JobRun> job) {
        return find(id).map(file -> staged(files -> files.committed(file, importerRegistry.of(file.kind())))
                        .map(this::receipt)
                        .orElseGet(() -> commit(file, options, rowsAtOnceMax, job)))
                .orElseGet(ImportResult.Unknown::new);
    }

    private ImportResult commit(StagedFile file, ImportOptions options, int rowsAtOnceMax, Optional<JobRun> job) {
        Importer importer = importerRegistry.of(file.kind());
        try (ImportMemorySlot slot = ImportMemorySlot.of(job)) {
            CheckedImportFile checked = CheckedImportFile.of(
                    importer,
                    table(file, slot),
                    file.choices(),
                    file.options().and(options),
                    ImportFileCheck.Window.NONE,
                    job,
                    unitOfWork.now());
            Optional<FieldFault> refusal = checked.refusal(importer);
            if (refusal.isPresent()) {
                // the faults may come from a repeated request that was faster
                return staged(files -> files.committed(files.lock(file.id()), importer)
                        .<ImportResult>map(other -> ImportResult.Receipt.repeated(other, files))
                        .orElseGet(() -> new ImportResult.Refused(refusal.get())));
            }
            columnChoiceMemory.remember(
                    importer,
                    file.options(),
                    checked.check().file().table(),
                    file.choices().forNextFile());
            TextEncoding.codePageOf(checked.check().file().table())
                    .ifPresent(charset -> staged(files -> files.unseal(file.id(), FileImportRepository.Sealed.UPLOAD))
                            .ifPresent(bytes -> columnChoiceMemory.rememberCharset(importer, bytes, charset)));
            return checked.needsJob(importer, rowsAtOnceMax)
                    ? staged(files -> {
                        job.ifPresent(JobRun::passPointOfNoReturn);
                        return importJob.start(files, file.id(), checked.check());
                    })
                    : new StagedImportRun(
                                    fileImportRepository, unitOfWork, importer, file.id(), checked, Optional.empty())
                            .record();
        }
    }

    private ImportTable table(StagedFile file, ImportMemorySlot slot) {
        return slot.load(
                unitOfWork.readOnly(() -> fileImportRepository.storedBytes(file.id())),
                () -> staged(files -> files.table(file.id())));
    }

    private <T> T staged(Function<FileImportRepository, T> work) {
        return unitOfWork.inTransaction(() -> work.apply(fileImportRepository));
    }
}
