package com.jitrace.app.organisation.importing;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.ImportRowChange.RowEffect;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.MappedTable;
import com.jitrace.app.table.NamedColumnChoices;
import com.jitrace.app.table.SaveResult;
import com.jitrace.app.table.UnreadableTableException;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Checks a program's file and records it in the same request, or only says what it would change. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class DirectImportService {

    public record FileRequest(String kind, ImportOptions options, NamedColumnChoices choices) {}

    /** @param job that records the file; the outcome then counts what it is going to do */
    public record Imported(ImportFileCheck check, SaveResult outcome, Optional<String> job) {}

    private final UnitOfWork unitOfWork;
    private final ImporterRegistry importerRegistry;
    private final ImportJob importJob;
    private final ColumnChoiceMemory columnChoiceMemory;
    private final FileImportRepository fileImportRepository;

    @Inject
    DirectImportService(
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

    public ImportFileCheck dryRun(FileRequest request, byte[] bytes, ImportFileCheck.Window window) {
        try (ImportMemorySlot slot = ImportMemorySlot.forRequest()) {
            return check(request, bytes, window, slot).check();
        } catch (UnreadableTableException e) {
            return unreadable(e);
        }
    }

    /** @param rowsAtOnceMax for more rows a job is started */
    public Imported take(FileRequest request, byte[] bytes, int rowsAtOnceMax) {
        try (ImportMemorySlot slot = ImportMemorySlot.forRequest()) {
            CheckedImportFile checked = check(request, bytes, ImportFileCheck.Window.NONE, slot);
            ImportFileCheck check = checked.check();
            if (!check.isGood()) {
                return refused(check);
            }
            if (!request.choices().matched().isEmpty()) {
                columnChoiceMemory.remember(
                        importerRegistry.of(request.kind()),
                        request.options(),
                        check.file().table(),
                        check.file().choices().matches());
            }
            return check.rowsToRecord() > 0 && checked.needsJob(importerRegistry.of(request.kind()), rowsAtOnceMax)
                    ? start(request, bytes, check)
                    : new Imported(check, checked.writer().write(ImportRun.DIRECT), Optional.empty());
        } catch (UnreadableTableException e) {
            return refused(unreadable(e));
        }
    }

    private CheckedImportFile check(
            FileRequest request, byte[] bytes, ImportFileCheck.Window window, ImportMemorySlot slot)
            throws UnreadableTableException {
        Importer importer = importerRegistry.of(request.kind());
        ImportTable table = slot.read(
                importer,
                bytes,
                columnChoiceMemory.withCharset(importer, request.options().withCharsetOf(request.choices()), bytes));
        if (table.rows().isEmpty() && !importer.mayBeEmpty()) {
            throw new UnreadableTableException("table.empty");
        }
        ColumnChoiceMemory.ChosenTable chosen =
                columnChoiceMemory.forProgram(importer, request.options(), table, request.choices());
        return CheckedImportFile.of(
                importer,
                chosen.table(),
                chosen.choices(),
                request.options(),
                window,
                Optional.empty(),
                unitOfWork.now());
    }

    private Imported start(FileRequest request, byte[] bytes, ImportFileCheck check) throws UnreadableTableException {
        ImportTable table = check.file().table();
        FileImportRepository.Content content =
                FileImportRepository.content(table, importerRegistry.of(request.kind()), request.options());
        String id = unitOfWork.newId();
        String job = unitOfWork.inTransaction(() -> {
            fileImportRepository.add(
                    id,
                    request.kind(),
                    request.options(),
                    Hash.over(bytes).hex(),
                    content,
                    unitOfWork.user().accountId(),
                    unitOfWork.now());
            fileImportRepository.choose(id, check.file().choices());
            return importJob.start(fileImportRepository, id, check).file().job();
        });
        return new Imported(
                check,
                new SaveResult.Stored(
                        List.of(job), check.count(RowEffect.ADD), check.count(RowEffect.CHANGE), List.of()),
                Optional.of(job));
    }

    private static ImportFileCheck unreadable(UnreadableTableException cause) {
        ImportFileCheck check = ImportFileCheck.of(MappedTable.EMPTY, ImportOptions.NONE);
        check.fault(cause.fault());
        return check;
    }

    private static Imported refused(ImportFileCheck check) {
        return new Imported(check, new SaveResult.NotStored(check.faults()), Optional.empty());
    }
}
