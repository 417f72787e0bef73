package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.media.UploadedZip;
import com.jitrace.app.goods.media.UploadedZipRepository;
import com.jitrace.app.goods.recording.ImportPlaceOption;
import com.jitrace.app.goods.recording.PartCommissioner;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.measurement.MeasuredHeader;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.importing.ImportRowChange;
import com.jitrace.app.organisation.importing.ImportRowChange.RowEffect;
import com.jitrace.app.organisation.importing.ImportRun;
import com.jitrace.app.organisation.importing.Importer;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.part.PartMeasurementRecord;
import com.jitrace.app.supply.part.TracingMode;
import com.jitrace.app.supply.specification.Specification;
import com.jitrace.app.table.ColumnHeaderDictionary;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.ImportField;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.MappedTable;
import com.jitrace.app.table.MappedTable.FieldRow;
import com.jitrace.app.table.SaveResult;
import com.jitrace.app.table.UnreadableTableException;
import com.jitrace.app.table.VoidedRowMark;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.app.text.LocalisableMessage;
import com.jitrace.app.text.Texts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Imports a sheet of parts of one part number whose rows have codes. A job writes some hundred records in each transaction and skips parts that have
 * one, so it continues where it stopped. Records written before a cancellation stay.
 */
@ApplicationScoped
public class PartRecordImporter implements Importer {
    public static final String KIND = "part.records";

    /** The flag that also records parts which deviate from the specification. */
    public static final String WITH_DEVIATIONS = "withDeviations";

    /** The key of the note that counts deviating rows for a person. */
    public static final String SUMMARY = "part.file-summary";

    /** The fact with the id of the part number. */
    public static final String PRODUCT = "product";

    private static final Predicate<String> CHANGES_MEANING =
            ColumnHeaderDictionary.STATUS.or(ColumnHeaderDictionary.REJECTED).or(header -> header.endsWith("]"));

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final PartCommissioner partCommissioner;
    private final PartAssignmentChecker partAssignmentChecker;
    private final PartRecordWriter partRecordWriter;
    private final SupplierLotDayRecorder supplierLotDayRecorder;
    private final UploadedZipRepository uploadedZipRepository;
    private final RepeatedSerialFinder repeatedSerialFinder;

    @Inject
    PartRecordImporter(
            UnitOfWork unitOfWork,
            Databases databases,
            PartCommissioner partCommissioner,
            PartAssignmentChecker partAssignmentChecker,
            PartRecordWriter partRecordWriter,
            SupplierLotDayRecorder supplierLotDayRecorder,
            UploadedZipRepository uploadedZipRepository,
            RepeatedSerialFinder repeatedSerialFinder) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.partCommissioner = partCommissioner;
        this.partAssignmentChecker = partAssignmentChecker;
        this.partRecordWriter = partRecordWriter;
        this.supplierLotDayRecorder = supplierLotDayRecorder;
        this.uploadedZipRepository = uploadedZipRepository;
        this.repeatedSerialFinder = repeatedSerialFinder;
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Set<Role> roles() {
        return Set.of(Role.SUPPLIER, Role.BRAND_ADMIN, Role.BRAND_USER);
    }

    @Override
    public boolean needsJob() {
        return true;
    }

    @Override
    public Optional<String> recordedOnceAs(ImportOptions options) {
        return Optional.of(KIND);
    }

    @Override
    public boolean isNewAfterCorrection() {
        return true;
    }

    @Override
    public ImportTable read(byte[] bytes, ImportOptions options) throws UnreadableTableException {
        ImportTable table = PartSheetColumns.readWithCodes(bytes, options.charset());
        if (!table.rows().isEmpty() && firstItem(table).isEmpty()) {
            throw new UnreadableTableException("part.file-codes");
        }
        return table;
    }

    @Override
    public List<ImportField> fields(ImportTable table, ImportOptions options) {
        Optional<PartRegistrationContext> assignment = firstItem(table).flatMap(this::assignment);
        return PartSheetColumns.withCodes(
                table.header(),
                assignment
                        .map(one -> one.specification().specification().characteristics())
                        .orElse(List.of()),
                assignment.map(one -> one.number().tracing()).orElse(TracingMode.PIECE));
    }

    private Optional<IssuedItem> firstItem(ImportTable table) {
        return codes(table.cells(table.header().indexOf(PartSheetColumns.CODE)).toList())
                .firstItem();
    }

    private PartCodeColumn codes(List<String> cells) {
        OrganisationId self = unitOfWork.user().organisation();
        Map<String, Code> codes = partCommissioner.read(self, cells);
        return new PartCodeColumn(cells, codes, partCommissioner.locate(self, codes.values()));
    }

    /** Empty when the organisation may not, or no longer, register such parts. */
    private Optional<PartRegistrationContext> assignment(IssuedItem item) {
        return partAssignmentChecker.find(unitOfWork.user().organisation(), item.brand(), item.productId());
    }

    /** A rejected part can have a record, with its deviations. */
    @Override
    public Set<VoidedRowMark> marks(MappedTable file, ImportOptions options) {
        return Set.of(VoidedRowMark.VOIDED, VoidedRowMark.CANCELLED, VoidedRowMark.RETURNED, VoidedRowMark.NEGATIVE);
    }

    @Override
    public Writer check(ImportFileCheck check) throws UnreadableTableException {
        PartCodeColumn codes = codes(
                check.file().rows().map(row -> row.text(PartSheetColumns.CODE)).toList());
        Optional<IssuedItem> first = codes.firstItem();
        Optional<PartRegistrationContext> assignment = first.flatMap(this::assignment);
        first.ifPresent(item -> check.setFact(PRODUCT, item.productId().value()));
        if (assignment.isPresent()) {
            return plan(check, assignment.get(), rows(check, assignment.get(), codes));
        } else if (check.isInJob()) {
            throw new UnreadableTableException("part.not-authorised-now");
        }
        check.wholeRows().forEach(row -> codes.item(row, assignment, check::fault));
        return Writer.NOTHING;
    }

    /** The rows without a fault, each with its items. */
    private List<PartSheetRow> rows(ImportFileCheck check, PartRegistrationContext assignment, PartCodeColumn codes) {
        Specification specification = assignment.specification().specification();
        PartSheetReader reader = new PartSheetReader(
                check,
                specification,
                assignment.product(),
                UploadedZip.of(
                        uploadedZipRepository, unitOfWork, check.options().text(UploadedZip.OPTION)));
        List<Integer> unknownColumns = check.file()
                .undecided(mayMatter(check.file(), specification))
                .filter(column -> !check.file().isUsed(column))
                .toList();
        List<PartSheetRow> rows = new ArrayList<>();
        for (FieldRow row : check.wholeRows()) {
            codes.item(row, Optional.of(assignment), check::fault).ifPresent(item -> {
                unknownColumns.forEach(column -> askAbout(check, row, column));
                Optional<PartSheetRow> read = reader.read(row, reader.text(row, PartSheetColumns.SERIAL));
                codes.take(row, item, read.map(PartSheetRow::pieces).orElse(1), check::fault)
                        .flatMap(taken -> read)
                        .ifPresent(good -> rows.add(good.at(item.ref(), item.index())));
            });
        }
        return rows;
    }

    /** While a characteristic has no column, any unknown header may be its mistyped name. */
    private static Predicate<String> mayMatter(MappedTable file, Specification specification) {
        return specification.characteristics().stream()
                        .map(PartSheetColumns::id)
                        .allMatch(file::has)
                ? CHANGES_MEANING
                : header -> !header.isEmpty();
    }

    private static void askAbout(ImportFileCheck check, FieldRow row, int column) {
        String cell = ImportTable.cell(row.cells(), column);
        if (!cell.isEmpty()) {
            String name = FieldFault.cut(
                    MeasuredHeader.of(check.file().table().name(column)).name());
            check.fault(PartRecordFaultCode.UNKNOWN_CHARACTERISTIC.fault(
                    row.line(), name, check.file().shown(column, cell), ""));
            check.markUnclear(column);
        }
    }

    private Writer plan(ImportFileCheck check, PartRegistrationContext assignment, List<PartSheetRow> rows) {
        Map<BatchRef, PartyId> makers = new HashMap<>();
        Function<PartSheetRow, SupplierLotDayPlan.Statement> stated = row -> row.daysOf(makers.computeIfAbsent(
                row.record().ref(), ref -> unitOfWork.inTransaction(() -> partRecordWriter.maker(assignment, ref))));
        List<SupplierLotDayPlan.Statement> statements =
                rows.stream().map(stated).toList();
        SupplierLotDayPlan days = databases.readOnly(
                assignment.manufacturer(),
                () -> supplierLotDayRecorder.plan(assignment.product(), assignment.own(), statements, check::fault));
        Predicate<PartSheetRow> isRegistered = unitOfWork.inTransaction(() -> registered(rows));
        List<PartSheetRow> unregistered = new ArrayList<>();
        List<PartSheetRow> taken = new ArrayList<>();
        for (PartSheetRow row : rows) {
            if (isRegistered.test(row)) {
                planRegistered(check, row, days.describe(subject(row), stated.apply(row)));
            } else if (!check.hasFault(row.line())) {
                unregistered.add(row);
                planNew(check, row, days.after(stated.apply(row)));
            }
            if (!check.hasFault(row.line())) {
                taken.add(row);
            }
        }
        note(check, assignment, unregistered);
        Optional<PlaceInput> where = ImportPlaceOption.in(check.options());
        unitOfWork
                .inTransaction(() -> partCommissioner.uncovered(assignment.role(), where))
                .ifPresent(
                        uncovered -> check.faultOfCommit(FieldFault.of("", "part.region", uncovered.allowedCodes())));
        return run -> {
            // the days go first, so that no part is ever recorded without its expiry
            databases.inTransaction(
                    assignment.manufacturer(),
                    () -> supplierLotDayRecorder.store(
                            days, taken.stream().map(stated).toList()));
            return write(assignment, taken, where, run);
        };
    }

    /** A record cannot change, but the days of its lot can. A restarted job finds its own records. */
    private static void planRegistered(ImportFileCheck check, PartSheetRow row, ImportRowChange otherDays) {
        if (check.isInJob() || !otherDays.values().isEmpty()) {
            check.row(row.line(), RowEffect.CHANGE, () -> otherDays);
        } else if (!check.hasFault(row.line())) {
            check.fault(PartRecordFaultCode.REGISTERED_ALREADY.fault(
                    row.line(), PartSheetColumns.CODE, row.record().subject(), ""));
        }
    }

    /** A deviating row counts as one that can be written, until the sender has decided to leave it out. */
    private static void planNew(ImportFileCheck check, PartSheetRow row, LotDates days) {
        boolean isRefused = row.deviates() && !check.options().isSet(WITH_DEVIATIONS);
        if (!isRefused || !check.options().isSet(ImportOptions.LEAVE_OUT)) {
            check.row(row.line(), RowEffect.ADD, () -> row.describe(subject(row), days));
        }
        if (isRefused) {
            row.deviations().forEach(check::fault);
        }
    }

    private static ImportRowChange subject(PartSheetRow row) {
        return ImportRowChange.of(BilingualText.by(
                language -> ItemNumberRange.forPeople(row.record().subject(), Texts.in(language))));
    }

    private void note(ImportFileCheck check, PartRegistrationContext assignment, List<PartSheetRow> good) {
        long deviating = good.stream().filter(PartSheetRow::deviates).count();
        if (deviating > 0) {
            check.note(LocalisableMessage.of(
                    SUMMARY, check.rowCount(), good.size() - deviating, deviating, check.rowCount() - good.size()));
        }
        unitOfWork
                .inTransaction(() -> repeatedSerialFinder.notes(assignment.product(), good))
                .forEach(check::note);
    }

    /** Whether any item of a row has a record. */
    private Predicate<PartSheetRow> registered(List<PartSheetRow> rows) {
        Map<BatchRef, BitSet> known = new HashMap<>();
        partRecordWriter
                .registered(rows.stream().map(PartSheetRow::record).toList())
                .forEach(span ->
                        known.computeIfAbsent(span.ref(), ref -> new BitSet()).set(span.first(), span.last() + 1));
        return row -> !known.getOrDefault(row.record().ref(), new BitSet())
                .get(row.record().first(), row.record().last() + 1)
                .isEmpty();
    }

    private SaveResult write(
            PartRegistrationContext assignment, List<PartSheetRow> rows, Optional<PlaceInput> where, ImportRun run) {
        int done = 0;
        for (List<PartSheetRow> some :
                PartCommissioner.portions(rows, PartCommissioner.ENTRIES_MAX, PartSheetRow::pieces)) {
            unitOfWork.inTransaction(() -> {
                partRecordWriter.alone();
                return run.portion(() -> writePortion(assignment, some, where));
            });
            done += some.size();
            run.progress(done);
        }
        return SaveResult.Stored.NOTHING;
    }

    private SaveResult writePortion(
            PartRegistrationContext assignment, List<PartSheetRow> rows, Optional<PlaceInput> where) {
        List<PartMeasurementRecord> left = rows.stream()
                .filter(registered(rows).negate())
                .map(PartSheetRow::record)
                .toList();
        return left.isEmpty()
                ? SaveResult.Stored.NOTHING
                : partRecordWriter
                        .write(unitOfWork.user(), assignment, left, where)
                        .map(written -> new SaveResult.Stored(List.of(), left.size(), 0, List.of(written.row())))
                        .orElse(SaveResult.Stored.NOTHING);
    }
}
