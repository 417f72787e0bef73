package com.jitrace.app.organisation.importing;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.FileImportRepository.Content;
import com.jitrace.app.organisation.importing.FileImportRepository.Sealed;
import com.jitrace.app.organisation.job.JobRun;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.ImportTableLimits;
import com.jitrace.app.table.NamedColumnChoices;
import com.jitrace.app.table.TextEncoding;
import com.jitrace.app.table.UnreadableTableException;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.Charset;
import java.util.Optional;
import java.util.function.Consumer;

/** Turns an uploaded file into a staged table, which {@link FileImportService} then checks and records. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class FileUploadService {
    private final UnitOfWork unitOfWork;
    private final ImporterRegistry importerRegistry;
    private final ColumnChoiceMemory columnChoiceMemory;
    private final FileImportRepository fileImportRepository;

    @Inject
    FileUploadService(
            UnitOfWork unitOfWork,
            ImporterRegistry importerRegistry,
            ColumnChoiceMemory columnChoiceMemory,
            FileImportRepository fileImportRepository) {
        this.unitOfWork = unitOfWork;
        this.importerRegistry = importerRegistry;
        this.columnChoiceMemory = columnChoiceMemory;
        this.fileImportRepository = fileImportRepository;
    }

    /** Stages a person's file, and returns its id. A large one is only stored, for the job of {@link LargeImportService}. */
    public String upload(String kind, byte[] bytes, ImportOptions given) throws UnreadableTableException {
        Importer importer = importerRegistry.of(kind);
        ImportOptions options = columnChoiceMemory.withCharset(importer, given, bytes);
        try (ImportMemorySlot slot = ImportMemorySlot.forRequest()) {
            // the importer refuses a file past the limit at once, in its own words
            Optional<ImportTable> table = bytes.length > ImportTableLimits.BYTES_MAX
                    ? Optional.of(importer.read(bytes, options))
                    : slot.readIfSmall(importer, bytes, options);
            if (table.isEmpty()) {
                return add(kind, options, bytes, Content.NONE, id -> {
                    fileImportRepository.seal(id, Sealed.UPLOAD, bytes);
                    fileImportRepository.setStage(id, StagedFile.Stage.UNREAD);
                });
            }
            ColumnChoiceMemory.ChosenTable chosen = forPerson(importer, options, bytes, table.get());
            return add(kind, options, bytes, FileImportRepository.content(chosen.table(), importer, options), id -> {
                fileImportRepository.choose(id, chosen.choices());
                if (TextEncoding.codePageOf(chosen.table()).isPresent()) {
                    fileImportRepository.seal(id, Sealed.UPLOAD, bytes);
                }
            });
        }
    }

    /** Reads and stages a program's file, and returns its id. */
    public String upload(String kind, byte[] bytes, ImportOptions given, NamedColumnChoices named)
            throws UnreadableTableException {
        Importer importer = importerRegistry.of(kind);
        ImportOptions options = columnChoiceMemory.withCharset(importer, given.withCharsetOf(named), bytes);
        try (ImportMemorySlot slot = ImportMemorySlot.forRequest()) {
            ColumnChoiceMemory.ChosenTable chosen = columnChoiceMemory.forProgram(
                    importer, options, withRows(slot.read(importer, bytes, options)), named);
            return add(
                    kind,
                    options,
                    bytes,
                    FileImportRepository.content(chosen.table(), importer, options),
                    id -> fileImportRepository.choose(id, chosen.choices()));
        }
    }

    /**
     * Stages a person's file again in another code page, without its corrections. Returns the new id, or the old one
     * if the file has no encoding to choose.
     */
    public String uploadAgain(String id, Charset codePage) throws UnreadableTableException {
        Optional<StagedFile> file =
                unitOfWork.readOnly(() -> fileImportRepository.find(id)).filter(importerRegistry::isVisible);
        Optional<byte[]> bytes =
                file.flatMap(one -> unitOfWork.inTransaction(() -> fileImportRepository.unseal(id, Sealed.UPLOAD)));
        if (bytes.isEmpty()) {
            return id;
        }
        if (!TextEncoding.fits(bytes.get(), codePage)) {
            throw new UnreadableTableException("table.charset-wrong", codePage.name());
        }
        StagedFile earlier = file.orElseThrow();
        return upload(earlier.kind(), bytes.get(), earlier.options().with(ImportOptions.CHARSET, codePage.name()));
    }

    /** Reads a file that {@link #upload} has only stored. */
    void read(StagedFile file, JobRun run) throws UnreadableTableException {
        Importer importer = importerRegistry.of(file.kind());
        Optional<byte[]> bytes = unitOfWork.inTransaction(() -> fileImportRepository.unseal(file.id(), Sealed.UPLOAD));
        if (bytes.isEmpty()) {
            return; // another job has read it
        }
        try (ImportMemorySlot slot = ImportMemorySlot.forJob()) {
            ColumnChoiceMemory.ChosenTable chosen =
                    forPerson(importer, file.options(), bytes.get(), slot.read(importer, bytes.get(), file.options()));
            run.progress(0, chosen.table().rows().size());
            Content content = FileImportRepository.content(chosen.table(), importer, file.options());
            unitOfWork.inTransaction(() -> {
                if (fileImportRepository.lock(file.id()).stage() == StagedFile.Stage.UNREAD) {
                    fileImportRepository.store(file.id(), content);
                    fileImportRepository.choose(file.id(), chosen.choices());
                    fileImportRepository.setStage(file.id(), StagedFile.Stage.OPEN);
                    if (TextEncoding.codePageOf(chosen.table()).isEmpty()) {
                        fileImportRepository.drop(file.id(), Sealed.UPLOAD);
                    }
                }
                return file;
            });
        }
    }

    private ColumnChoiceMemory.ChosenTable forPerson(
            Importer importer, ImportOptions options, byte[] bytes, ImportTable table) throws UnreadableTableException {
        return columnChoiceMemory.forPerson(
                importer, options, withRows(columnChoiceMemory.inProposedCharset(importer, options, bytes, table)));
    }

    private static ImportTable withRows(ImportTable table) throws UnreadableTableException {
        if (table.rows().isEmpty()) {
            throw new UnreadableTableException("table.empty");
        }
        return table;
    }

    /** @param completion gets the new id, in the transaction that adds the file */
    private String add(String kind, ImportOptions options, byte[] bytes, Content content, Consumer<String> completion) {
        String id = unitOfWork.newId();
        String hash = Hash.over(bytes).hex();
        return unitOfWork.inTransaction(() -> {
            fileImportRepository.add(
                    id, kind, options, hash, content, unitOfWork.user().accountId(), unitOfWork.now());
            completion.accept(id);
            return id;
        });
    }
}
