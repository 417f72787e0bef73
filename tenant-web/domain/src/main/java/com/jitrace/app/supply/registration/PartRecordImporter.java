package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.media.UploadedZip;
import com.jitrace.app.goods.media.UploadedZipRepository;
import com.jitrace.app.goods.recording.ImportPlaceOption;
import com.jitrace.app.goods.recording.PartCommissioner;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.importing.ImportRowChange;
import com.jitrace.app.organisation.importing.ImportRowChange.RowEffect;
import com.jitrace.app.organisation.importing.Importer;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.part.PartMeasurementRecord;
import com.jitrace.app.supply.specification.MeasuredValues;
import com.jitrace.app.supply.specification.SpecificationCharacteristic;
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
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Imports the records of parts of one part number. A job writes some hundred in each transaction and skips parts that have a record, so it continues
 * where it stopped. Records written before a cancellation stay.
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

    private final UnitOfWork unitOfWork;
    private final PartCommissioner partCommissioner;
    private final PartAssignmentChecker partAssignmentChecker;
    private final PartRecordWriter partRecordWriter;
    private final UploadedZipRepository uploadedZipRepository;
    private final RepeatedSerialFinder repeatedSerialFinder;

    @Inject
    PartRecordImporter(
            UnitOfWork unitOfWork,
            PartCommissioner partCommissioner,
            PartAssignmentChecker partAssignmentChecker,
            PartRecordWriter partRecordWriter,
            UploadedZipRepository uploadedZipRepository,
            RepeatedSerialFinder repeatedSerialFinder) {
        this.unitOfWork = unitOfWork;
        this.partCommissioner = partCommissioner;
        this.partAssignmentChecker = partAssignmentChecker;
        this.partRecordWriter = partRecordWriter;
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
        PartRecordFile file = PartRecordFile.read(bytes);
        IssuedItem first = firstItem(file).orElseThrow(() -> new UnreadableTableException("part.file-codes"));
        return assignment(first)
                .map(one -> file.readAs(one.specification().specification()))
                .orElse(file)
                .table();
    }

    @Override
    public List<ImportField> fields(ImportTable table, ImportOptions options) {
        PartRecordFile file = new PartRecordFile(table);
        return file.fields(firstItem(file)
                .flatMap(this::assignment)
                .map(one -> one.specification().specification()));
    }

    private Map<String, Code> codes(PartRecordFile file) {
        return partCommissioner.read(
                unitOfWork.user().organisation(),
                file.rows().stream().map(file::code).toList());
    }

    /** It decides the file's part number. */
    private Optional<IssuedItem> firstItem(PartRecordFile file) {
        List<Code> codes = file.rows().stream()
                .map(file::code)
                .map(codes(file)::get)
                .filter(Objects::nonNull)
                .toList();
        Map<Code, IssuedItem> located =
                partCommissioner.locate(unitOfWork.user().organisation(), codes);
        return codes.stream()
                .flatMap(code -> Stream.ofNullable(located.get(code)))
                .findFirst();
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
        check.askAbout(ColumnHeaderDictionary.HEAT);
        ImportTable table = check.file().table();
        List<List<String>> rows = check.file().rows().map(FieldRow::texts).toList();
        PartRecordFile file = PartRecordFile.of(table.withRows(rows)
                .withHeader(IntStream.range(0, table.header().size())
                        .mapToObj(check.file()::fieldOf)
                        .toList()));
        Optional<IssuedItem> first = firstItem(file);
        Optional<PartRegistrationContext> assignment = first.flatMap(this::assignment);
        if (assignment.isEmpty() && check.isInJob()) {
            throw new UnreadableTableException("part.not-authorised-now");
        }
        first.ifPresent(item -> check.setFact(PRODUCT, item.productId()));
        Map<String, Code> codes = codes(file);
        PartRecordFileValidator.Result result = new PartRecordFileValidator(
                        file,
                        assignment,
                        codes,
                        partCommissioner.locate(unitOfWork.user().organisation(), codes.values()),
                        UploadedZip.of(
                                uploadedZipRepository,
                                unitOfWork,
                                check.options().text(UploadedZip.OPTION)))
                .check();
        boolean withDeviations = check.options().isSet(WITH_DEVIATIONS);
        List<PartRecordFileValidator.Good> meant = result.good().stream()
                .filter(row -> !check.hasFault(row.line()))
                .toList();
        // a restarted job finds its own records
        List<PartRecordFileValidator.Good> good = check.isInJob() ? meant : unregistered(meant, check);
        List<PartRecordFileValidator.Good> taken =
                good.stream().filter(row -> withDeviations || !row.deviates()).toList();
        (check.options().isSet(ImportOptions.LEAVE_OUT) ? taken : good)
                .forEach(row -> check.row(row.line(), RowEffect.ADD, () -> describe(row.record())));
        result.faults().stream()
                .filter(fault -> !withDeviations || !PartRecordFaultCode.isDeviation(fault))
                .forEach(fault -> report(fault, check));
        note(good, check);
        return assignment
                .map(one -> writer(
                        one,
                        taken.stream().map(PartRecordFileValidator.Good::record).toList(),
                        check))
                .orElse(Writer.NOTHING);
    }

    private List<PartRecordFileValidator.Good> unregistered(
            List<PartRecordFileValidator.Good> rows, ImportFileCheck check) {
        Predicate<PartMeasurementRecord> registered = unitOfWork.inTransaction(() -> registered(
                rows.stream().map(PartRecordFileValidator.Good::record).toList()));
        rows.stream()
                .filter(row -> registered.test(row.record()))
                .forEach(row -> check.fault(PartRecordFaultCode.REGISTERED_ALREADY.fault(
                        row.line(), "code", row.record().subject(), "")));
        return rows.stream().filter(row -> !check.hasFault(row.line())).toList();
    }

    private Predicate<PartMeasurementRecord> registered(List<PartMeasurementRecord> records) {
        Map<String, BitSet> known = new HashMap<>();
        partRecordWriter
                .registered(records)
                .forEach(span ->
                        known.computeIfAbsent(span.ref(), ref -> new BitSet()).set(span.first(), span.last() + 1));
        return record -> known.getOrDefault(record.ref(), new BitSet()).get(record.first());
    }

    private static void report(FieldFault fault, ImportFileCheck check) {
        check.fault(fault);
        if (PartRecordFaultCode.UNKNOWN_CHARACTERISTIC.isCodeOf(fault)) {
            check.markUnclear(check.file().columnOf(fault));
        }
    }

    private void note(List<PartRecordFileValidator.Good> good, ImportFileCheck check) {
        long deviating =
                good.stream().filter(PartRecordFileValidator.Good::deviates).count();
        if (deviating > 0) {
            check.note(LocalisableMessage.of(
                    SUMMARY, check.rowCount(), good.size() - deviating, deviating, check.rowCount() - good.size()));
        }
        unitOfWork
                .inTransaction(() -> repeatedSerialFinder.notes(check.fact(PRODUCT), good))
                .forEach(check::note);
    }

    private static ImportRowChange describe(PartMeasurementRecord record) {
        return ImportRowChange.of(
                        BilingualText.by(language -> ItemNumberRange.forPeople(record.subject(), Texts.in(language))))
                .with("serial", record.serial())
                .with("lot", record.lot())
                .with("certificate", record.certificate())
                .withAll(Map.of(), shown(record.measured()));
    }

    /** The values with their units, by name. */
    static Map<String, String> shown(MeasuredValues measured) {
        return measured.values().entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        one -> (one.getValue().text() + " "
                                        + SpecificationCharacteristic.asDrawn(
                                                one.getValue().unit()))
                                .strip()));
    }

    private Writer writer(
            PartRegistrationContext assignment, List<PartMeasurementRecord> records, ImportFileCheck check) {
        Optional<PlaceInput> where = ImportPlaceOption.in(check.options());
        unitOfWork
                .inTransaction(() -> partCommissioner.uncovered(assignment.role(), where))
                .ifPresent(
                        uncovered -> check.faultOfCommit(FieldFault.of("", "part.region", uncovered.allowedCodes())));
        return run -> {
            for (int from = 0; from < records.size(); from += PartCommissioner.ENTRIES_MAX) {
                List<PartMeasurementRecord> some =
                        records.subList(from, Math.min(records.size(), from + PartCommissioner.ENTRIES_MAX));
                unitOfWork.inTransaction(() -> {
                    partRecordWriter.alone();
                    return run.portion(() -> write(assignment, some, where));
                });
                run.progress(from + some.size());
            }
            return SaveResult.Stored.NOTHING;
        };
    }

    private SaveResult write(
            PartRegistrationContext assignment, List<PartMeasurementRecord> records, Optional<PlaceInput> where) {
        List<PartMeasurementRecord> left =
                records.stream().filter(registered(records).negate()).toList();
        return left.isEmpty()
                ? SaveResult.Stored.NOTHING
                : partRecordWriter
                        .write(unitOfWork.user(), assignment, left, where)
                        .map(written -> new SaveResult.Stored(List.of(), left.size(), 0, List.of(written.row())))
                        .orElse(SaveResult.Stored.NOTHING);
    }
}
