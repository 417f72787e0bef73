package com.jitrace.app.organisation.importing;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.ColumnChoices;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.ImportCorrections;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.MappedTable;
import com.jitrace.app.table.NamedColumnChoices;
import com.jitrace.app.table.UnreadableTableException;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Imports a file step by step: it is uploaded, previewed, corrected, and committed once, however often the request is repeated. */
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

    /** Reads and stages a person's file, and returns its id. */
    public String upload(String kind, byte[] bytes, ImportOptions options) throws UnreadableTableException {
        return upload(kind, bytes, options, Optional.empty());
    }

    /** The same for a program's. */
    public String upload(String kind, byte[] bytes, ImportOptions options, NamedColumnChoices named)
            throws UnreadableTableException {
        return upload(kind, bytes, options, Optional.of(named));
    }

    private String upload(String kind, byte[] bytes, ImportOptions options, Optional<NamedColumnChoices> named)
            throws UnreadableTableException {
        Importer importer = importerRegistry.of(kind);
        try (ImportMemorySlot slot = ImportMemorySlot.forRequest()) {
            ImportTable table = slot.read(importer, bytes, options);
            if (table.rows().isEmpty()) {
                throw new UnreadableTableException("table.empty");
            }
            ColumnChoiceMemory.ChosenTable chosen = named.isPresent()
                    ? columnChoiceMemory.forProgram(importer, options, table, named.get())
                    : columnChoiceMemory.forPerson(importer, options, table);
            FileImportRepository.Content content = FileImportRepository.content(chosen.table(), importer, options);
            String id = unitOfWork.newId();
            return staged(files -> {
                files.add(
                        id,
                        kind,
                        options,
                        Hash.over(bytes).hex(),
                        content,
                        unitOfWork.user().accountId(),
                        unitOfWork.now());
                files.choose(id, chosen.choices());
                return id;
            });
        }
    }

    public Optional<StagedFile> find(String id) {
        return staged(files -> files.find(id)).filter(importerRegistry::isVisible);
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
        return find(id).map(file -> file.stage() == StagedFile.Stage.OPEN ? preview(file, window) : receipt(file))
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
                return report.apply(preview(file, ImportFileCheck.Window.NONE, slot));
            }
        });
    }

    private ImportResult receipt(StagedFile file) {
        try (ImportMemorySlot slot = ImportMemorySlot.forRequest()) {
            return ImportResult.Receipt.repeated(file, () -> table(file, slot));
        }
    }

    private ImportResult.Preview preview(StagedFile file, ImportFileCheck.Window window) {
        try (ImportMemorySlot slot = ImportMemorySlot.forRequest()) {
            return preview(file, window, slot);
        }
    }

    private ImportResult.Preview preview(StagedFile file, ImportFileCheck.Window window, ImportMemorySlot slot) {
        Importer importer = importerRegistry.of(file.kind());
        ImportFileCheck check = CheckedImportFile.of(
                        importer,
                        table(file, slot),
                        file.choices(),
                        file.options(),
                        window,
                        Optional.empty(),
                        unitOfWork.now())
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
        return find(id).map(file -> staged(files -> files.committed(file, importerRegistry.of(file.kind())))
                        .map(this::receipt)
                        .orElseGet(() -> commit(file, options, rowsAtOnceMax)))
                .orElseGet(ImportResult.Unknown::new);
    }

    private ImportResult commit(StagedFile file, ImportOptions options, int rowsAtOnceMax) {
        Importer importer = importerRegistry.of(file.kind());
        try (ImportMemorySlot slot = ImportMemorySlot.forRequest()) {
            CheckedImportFile checked = CheckedImportFile.of(
                    importer,
                    table(file, slot),
                    file.choices(),
                    file.options().and(options),
                    ImportFileCheck.Window.NONE,
                    Optional.empty(),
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
            return checked.needsJob(importer, rowsAtOnceMax)
                    ? staged(files -> importJob.start(files, file.id(), checked.check()))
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
