package com.jitrace.app.supply.attachment;

import com.jitrace.app.goods.media.ArchiveRepository;
import com.jitrace.app.goods.media.FileArchive;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.FileCheck;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.importing.Importer;
import com.jitrace.app.organisation.importing.RowChange;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.ColumnHeader;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.FieldFile;
import com.jitrace.app.table.FieldFile.FieldRow;
import com.jitrace.app.table.FileField;
import com.jitrace.app.table.RowMark;
import com.jitrace.app.table.SaveResult;
import com.jitrace.app.table.Table;
import com.jitrace.app.table.TableKind;
import com.jitrace.app.table.UnreadableTableException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Attaches the files of a ZIP file to what the rows of a sheet name. */
@ApplicationScoped
public class AttachmentImporter implements Importer {
    public static final String KIND = "attachments";

    static final int ROWS_MAX = 5_000;

    private static final String PARTY = "party";
    private static final String FILE_KIND = "kind";
    private static final List<FileField> FIELDS = List.of(
            FileField.of("file", ColumnHeader.FILE, ColumnHeader.CERTIFICATE, ColumnHeader.PICTURES)
                    .required(),
            FileField.of("kind", ColumnHeader.TYPE),
            FileField.of("code", ColumnHeader.CODE, ColumnHeader.SERIAL, ColumnHeader.OTHER_CODE),
            FileField.of("gtin", ColumnHeader.GTIN),
            FileField.of("lot", ColumnHeader.LOT),
            FileField.of("heat", ColumnHeader.HEAT),
            FileField.of("supplier", ColumnHeader.SUPPLIER));

    private final UnitOfWork unitOfWork;
    private final AttachmentAccess access;
    private final AttachmentPlanner planner;
    private final AttachmentWriter writer;
    private final ArchiveRepository archiveRepository;

    @Inject
    AttachmentImporter(
            UnitOfWork unitOfWork,
            AttachmentAccess access,
            AttachmentPlanner planner,
            AttachmentWriter writer,
            ArchiveRepository archiveRepository) {
        this.unitOfWork = unitOfWork;
        this.access = access;
        this.planner = planner;
        this.writer = writer;
        this.archiveRepository = archiveRepository;
    }

    /**
     * @param party a supplier's own party for the brand, or ""
     * @param fileKind of the rows that name none
     */
    public static ImportOptions options(String party, String fileKind) {
        return ImportOptions.of(PARTY, party).with(FILE_KIND, fileKind);
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Set<Role> roles() {
        return Set.of(Role.BRAND_ADMIN, Role.BRAND_USER, Role.SUPPLIER);
    }

    @Override
    public Table read(byte[] bytes, ImportOptions options) throws UnreadableTableException {
        return TableKind.of(ROWS_MAX, FIELDS).read(bytes);
    }

    @Override
    public List<FileField> fields(Table table, ImportOptions options) {
        return FIELDS;
    }

    @Override
    public Set<RowMark> marks(FieldFile file, ImportOptions options) {
        return RowMark.OF_DESCRIPTIONS;
    }

    @Override
    public Writer check(FileCheck check) throws UnreadableTableException {
        AttachmentScope scope = access.find(check.options().text(PARTY))
                .orElseThrow(() -> new UnreadableTableException("attachment.no-brand"));
        FileArchive archive =
                FileArchive.of(archiveRepository, unitOfWork, check.options().text(FileArchive.OPTION));
        List<AttachmentRequest> requests = new ArrayList<>();
        for (FieldRow row : check.wholeRows()) {
            if (row.text("file").isEmpty()) {
                check.fault(row.fault("file", "attachment.no-file"));
                continue;
            }
            switch (archive.find(row.text("file"))) {
                case FileArchive.Found file ->
                    requests.add(request(row, file, check.options().text(FILE_KIND)));
                case FileArchive.Missing missing ->
                    check.fault(new FieldFault(row.line(), "file", missing.why()).withCode(missing.code()));
            }
        }
        AttachmentPlan plan = planner.plan(scope, requests);
        plan.faults().forEach(check::fault);
        plan.drafts()
                .forEach(draft -> check.row(
                        draft.request().line(),
                        draft.isNew() ? RowChange.RowEffect.ADD : RowChange.RowEffect.KEEP,
                        () -> describe(scope, draft)));
        return run -> {
            // they are stored in the brand's database, and the sheet in the sender's; a repetition finds them and adds
            // none
            SaveResult outcome = writer.write(plan);
            return unitOfWork.inTransaction(() -> run.whole(() -> outcome));
        };
    }

    private static AttachmentRequest request(FieldRow row, FileArchive.Found file, String usualKind) {
        return new AttachmentRequest(
                row.line(),
                row.text("kind").isEmpty() ? usualKind : row.text("kind"),
                file.hash(),
                file.name(),
                row.text("code").isEmpty() ? List.of() : List.of(row.text("code")),
                row.text("gtin"),
                row.text("lot"),
                row.text("heat"),
                row.text("supplier"));
    }

    private static RowChange describe(AttachmentScope scope, AttachmentPlan.Draft draft) {
        AttachmentRequest request = draft.request();
        return RowChange.of(AttachmentRow.describe(draft.subject(), request.lot()))
                .with("kind", scope.kinds().label(draft.kind()))
                .with("file", request.name().isEmpty() ? request.file() : request.name());
    }
}
