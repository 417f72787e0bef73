package com.jitrace.app.goods.fileimport;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.importing.FileImportService;
import com.jitrace.app.organisation.importing.FileUploadService;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.importing.ImportResult;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.ColumnChoices;
import com.jitrace.app.table.ImportCorrections;
import com.jitrace.app.table.MappedTable;
import com.jitrace.app.table.NamedColumnChoices;
import com.jitrace.app.table.UnreadableTableException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.InputStream;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The steps of {@link FileImportService} as programs and routes know them for movements: by fields and row numbers, with the faulty rows as a file. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class MovementImportService {
    private static final String NO_COLUMN = "movements.no-column";

    private final UnitOfWork unitOfWork;
    private final FileImportService fileImportService;
    private final FileUploadService fileUploadService;
    private final SecurityLog log;

    @Inject
    MovementImportService(
            UnitOfWork unitOfWork,
            FileImportService fileImportService,
            FileUploadService fileUploadService,
            SecurityLog log) {
        this.unitOfWork = unitOfWork;
        this.fileImportService = fileImportService;
        this.fileUploadService = fileUploadService;
        this.log = log;
    }

    /** @param zone of the times that name none */
    public ImportResult read(String act, byte[] bytes, ZoneId zone) {
        return read(MovementImporter.options(act, Optional.of(zone)), bytes, NamedColumnChoices.NONE);
    }

    public ImportResult read(ImportOptions options, byte[] bytes, NamedColumnChoices choices) {
        try {
            return fileImportService.look(
                    fileUploadService.upload(MovementImporter.KIND, bytes, options, choices),
                    ImportFileCheck.Window.NONE);
        } catch (UnreadableTableException e) {
            return new ImportResult.Refused(e.fault());
        }
    }

    public ImportResult look(String id) {
        return isKnown(id) ? fileImportService.look(id, ImportFileCheck.Window.NONE) : new ImportResult.Unknown();
    }

    /** @param chosen columns by field, counted from 0 */
    public ImportResult map(String id, Map<String, Integer> chosen) {
        return correct(id, file -> {
            Map<String, Integer> columns = new HashMap<>();
            MovementColumns.MAPPED_TOGETHER.forEach(field -> columns.put(field, -1));
            for (Map.Entry<String, Integer> one : chosen.entrySet()) {
                if (one.getValue() < -1 || one.getValue() >= MovementColumns.COLUMNS_MAX) {
                    throw new UnreadableTableException(NO_COLUMN);
                }
                columns.put(field(one.getKey(), file), one.getValue());
            }
            return new ImportCorrections(new ColumnChoices(columns, Set.of()), List.of());
        });
    }

    /** Changes a cell, if the file has it; the first row is 1. */
    public ImportResult mend(String id, int row, String field, String value) {
        return correct(
                id,
                file -> new ImportCorrections(
                        ColumnChoices.NONE,
                        List.of(new ImportCorrections.Cell(
                                row < 1 || row > file.table().rows().size()
                                        ? 0
                                        : file.table().line(row),
                                file.column(field(field, file)),
                                value))));
    }

    private static String field(String name, MappedTable file) throws UnreadableTableException {
        return MovementColumns.named(name, file.fields()).orElseThrow(() -> new UnreadableTableException(NO_COLUMN));
    }

    private ImportResult correct(String id, FileImportService.Corrector changes) {
        try {
            if (isKnown(id)) {
                fileImportService.correct(id, changes);
            }
            return look(id);
        } catch (UnreadableTableException e) {
            return new ImportResult.Refused(e.fault());
        }
    }

    /** Records the rows at once, however many they are. */
    public ImportResult commit(String id, boolean leaveOut) {
        return commit(id, leaveOut, Integer.MAX_VALUE);
    }

    /** @param leaveOut whether rows with a fault are skipped; otherwise one fault prevents the commit */
    public ImportResult commit(String id, boolean leaveOut, int rowsAtOnceMax) {
        return isKnown(id)
                ? fileImportService.commit(
                        id, ImportOptions.NONE.with(ImportOptions.LEAVE_OUT, leaveOut), rowsAtOnceMax)
                : new ImportResult.Unknown();
    }

    /**
     * The faulty rows as CSV with the problems; after the commit, the rows that it left out. The export is written to the security log. The caller
     * closes the stream.
     */
    public Optional<InputStream> badRows(String id) {
        if (!isKnown(id)) {
            return Optional.empty();
        }
        return fileImportService.checkAgain(id, preview -> {
            log.record(
                    unitOfWork.user(),
                    SecurityEvent.Kind.EXPORT,
                    "bad-rows.csv " + preview.file().fileHash());
            return BadRowsFile.of(preview);
        });
    }

    private boolean isKnown(String id) {
        return fileImportService
                .find(id)
                .filter(file -> file.kind().equals(MovementImporter.KIND))
                .isPresent();
    }
}
