package com.jitrace.app.supply.attachment;

import com.jitrace.app.goods.media.UploadedZip;
import com.jitrace.app.goods.media.UploadedZipRepository;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.importing.ImportRowChange;
import com.jitrace.app.organisation.importing.Importer;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.ColumnHeaderDictionary;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.ImportField;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.ImportTableLimits;
import com.jitrace.app.table.MappedTable;
import com.jitrace.app.table.MappedTable.FieldRow;
import com.jitrace.app.table.SaveResult;
import com.jitrace.app.table.UnreadableTableException;
import com.jitrace.app.table.VoidedRowMark;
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
    private static final List<ImportField> FIELDS = List.of(
            ImportField.of(
                            "file",
                            ColumnHeaderDictionary.FILE,
                            ColumnHeaderDictionary.CERTIFICATE,
                            ColumnHeaderDictionary.PICTURES)
                    .required(),
            ImportField.of("kind", ColumnHeaderDictionary.TYPE),
            ImportField.of(
                    "code",
                    ColumnHeaderDictionary.CODE,
                    ColumnHeaderDictionary.SERIAL,
                    ColumnHeaderDictionary.OTHER_CODE),
            ImportField.of("gtin", ColumnHeaderDictionary.GTIN),
            ImportField.of("lot", ColumnHeaderDictionary.LOT),
            ImportField.of("heat", ColumnHeaderDictionary.HEAT),
            ImportField.of("supplier", ColumnHeaderDictionary.SUPPLIER));

    private final UnitOfWork unitOfWork;
    private final AttachmentAccess access;
    private final AttachmentPlanner planner;
    private final AttachmentWriter writer;
    private final UploadedZipRepository uploadedZipRepository;

    @Inject
    AttachmentImporter(
            UnitOfWork unitOfWork,
            AttachmentAccess access,
            AttachmentPlanner planner,
            AttachmentWriter writer,
            UploadedZipRepository uploadedZipRepository) {
        this.unitOfWork = unitOfWork;
        this.access = access;
        this.planner = planner;
        this.writer = writer;
        this.uploadedZipRepository = uploadedZipRepository;
    }

    /**
     * @param party a supplier's own party for the brand, or ""
     * @param fileKind of the rows that name none
     */
    public static ImportOptions options(PartyId party, String fileKind) {
        return ImportOptions.of(PARTY, party.value()).with(FILE_KIND, fileKind);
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
    public ImportTable read(byte[] bytes, ImportOptions options) throws UnreadableTableException {
        return ImportTableLimits.of(ROWS_MAX, FIELDS).read(bytes, options.charset());
    }

    @Override
    public List<ImportField> fields(ImportTable table, ImportOptions options) {
        return FIELDS;
    }

    @Override
    public Set<VoidedRowMark> marks(MappedTable file, ImportOptions options) {
        return VoidedRowMark.OF_DESCRIPTIONS;
    }

    @Override
    public Writer check(ImportFileCheck check) throws UnreadableTableException {
        AttachmentTargetBrand scope = access.find(new PartyId(check.options().text(PARTY)))
                .orElseThrow(() -> new UnreadableTableException("attachment.no-brand"));
        UploadedZip archive = UploadedZip.of(
                uploadedZipRepository, unitOfWork, check.options().text(UploadedZip.OPTION));
        List<AttachmentRequest> requests = new ArrayList<>();
        for (FieldRow row : check.wholeRows()) {
            if (row.text("file").isEmpty()) {
                check.fault(row.fault("file", "attachment.no-file"));
                continue;
            }
            switch (archive.find(row.text("file"))) {
                case UploadedZip.Found file ->
                    requests.add(request(row, file, check.options().text(FILE_KIND)));
                case UploadedZip.Missing missing ->
                    check.fault(new FieldFault(row.line(), "file", missing.why()).withCode(missing.code()));
            }
        }
        AttachmentPlan plan = planner.plan(scope, requests);
        plan.faults().forEach(check::fault);
        plan.drafts()
                .forEach(draft -> check.row(
                        draft.request().line(),
                        draft.isNew() ? ImportRowChange.RowEffect.ADD : ImportRowChange.RowEffect.KEEP,
                        () -> describe(scope, draft)));
        return run -> {
            // they are stored in the brand's database, and the sheet in the sender's; a repetition finds them and adds
            // none
            SaveResult outcome = writer.write(plan);
            return unitOfWork.inTransaction(() -> run.whole(() -> outcome));
        };
    }

    private static AttachmentRequest request(FieldRow row, UploadedZip.Found file, String usualKind) {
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

    private static ImportRowChange describe(AttachmentTargetBrand scope, AttachmentPlan.Draft draft) {
        AttachmentRequest request = draft.request();
        return ImportRowChange.of(AttachmentRow.describe(draft.subject(), request.lot()))
                .with("kind", scope.kinds().label(draft.kind()))
                .with("file", request.name().isEmpty() ? request.file() : request.name());
    }
}
