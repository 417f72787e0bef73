package com.jitrace.app.goods.packing;

import com.jitrace.app.goods.adoption.LabelLinkService;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.goods.fileimport.MovementImportOutcomeReporter;
import com.jitrace.app.goods.fileimport.ReleaseColumns;
import com.jitrace.app.goods.fileimport.RowGtinAndLotValidator;
import com.jitrace.app.goods.fileimport.RowLotValidator;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.recording.ImportPlaceOption;
import com.jitrace.app.goods.unit.UnitLabelRepository;
import com.jitrace.app.goods.unit.UnitNumber;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.importing.ImportRowChange;
import com.jitrace.app.organisation.importing.ImportRowChange.RowEffect;
import com.jitrace.app.organisation.importing.Importer;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.ImportField;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.ImportTableLimits;
import com.jitrace.app.table.MappedTable.FieldRow;
import com.jitrace.app.table.SaveResult;
import com.jitrace.app.table.UnreadableTableException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Imports a line's file of items, cases and pallets. A job records all of it or nothing. */
@ApplicationScoped
public class PackingLineImporter implements Importer {
    public static final String KIND = "packing";
    // the facts of a check
    public static final String ITEMS = "items";
    public static final String CASES = "cases";
    public static final String PALLETS = "pallets";
    static final int ROWS_MAX = 100_000;

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final PackingRuleChecker packingRuleChecker;
    private final MovementService movementService;
    private final LotRepository lotRepository;
    private final UnitLabelRepository unitLabelRepository;
    private final PackingLockRepository packingLockRepository;
    private final LabelLinkService labelLinkService;

    @Inject
    PackingLineImporter(
            UnitOfWork unitOfWork,
            Databases databases,
            PackingRuleChecker packingRuleChecker,
            MovementService movementService,
            LotRepository lotRepository,
            UnitLabelRepository unitLabelRepository,
            PackingLockRepository packingLockRepository,
            LabelLinkService labelLinkService) {
        this.labelLinkService = labelLinkService;
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.packingRuleChecker = packingRuleChecker;
        this.movementService = movementService;
        this.lotRepository = lotRepository;
        this.unitLabelRepository = unitLabelRepository;
        this.packingLockRepository = packingLockRepository;
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Set<Role> roles() {
        return Set.of(Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER);
    }

    @Override
    public ImportTable read(byte[] bytes, ImportOptions options) throws UnreadableTableException {
        return ImportTableLimits.of(ROWS_MAX, PackingLineFile.FIELDS).read(bytes, options.charset());
    }

    @Override
    public List<ImportField> fields(ImportTable table, ImportOptions options) {
        return PackingLineFile.fields(table.header());
    }

    @Override
    public boolean needsJob() {
        return true;
    }

    @Override
    public Writer check(ImportFileCheck check) throws UnreadableTableException {
        Map<String, Code> codes = packingRuleChecker.read(check.file()
                .rows()
                .flatMap(row -> PackingLineFile.LABELS.stream().map(row::text))
                .filter(text -> !text.isEmpty())
                .toList());
        Map<Code, IssuedItem> own = packingRuleChecker.ownItems(List.copyOf(codes.values()));
        PackingLineFile file = new PackingLineFile(check, codes, own);
        List<PackedItem> items = file.items();
        if (items.isEmpty() && check.isGood()) {
            throw new UnreadableTableException("movements.nothing");
        }
        Set<String> cases = items.stream().map(item -> item.inCase().value()).collect(Collectors.toSet());
        Map<String, String> before = unitOfWork.inTransaction(() -> unitLabelRepository.units(cases));
        List<LabelLinkService.Links> links = labelLinkService.check(file.furtherLabels(items), check);
        RowLotValidator stated = new RowLotValidator(unitOfWork, lotRepository);
        items.forEach(item -> Optional.ofNullable(own.get(item.code()))
                .flatMap(issued -> stated.add(issued.productId(), item.release()))
                .ifPresent(fault -> check.fault(fault.inLine(item.line()))));
        items.forEach(item -> Optional.ofNullable(own.get(item.code()))
                .flatMap(issued -> RowGtinAndLotValidator.otherGtin(file.row(item), issued))
                .ifPresent(check::fault));
        PackingRuleChecker.Plan plan = packingRuleChecker.ofItems(
                items.stream().filter(item -> !check.hasFault(item.line())).toList(),
                own,
                ImportPlaceOption.in(check.options()));
        report(file, items, plan, check);
        check.setFact(CASES, cases.size());
        return run -> {
            List<Runnable> ownLinks = storeLinksOfOtherBrands(links);
            return movementService.record(
                    plan.steps(),
                    write -> run.whole(() -> {
                        Optional<String> taken = takenMeanwhile(cases, before);
                        if (taken.isPresent()) {
                            return SaveResult.NotStored.of(PackingLineFile.CASE, "line.number-in-use", taken.get());
                        }
                        stated.store();
                        ownLinks.forEach(Runnable::run);
                        return MovementImportOutcomeReporter.outcome(write.get());
                    }));
        };
    }

    /**
     * Returns the writers of the other links, for the transaction of the steps. A contract manufacturer's links are in its brand's database, and go
     * first: if the steps then fail, the same file can be sent again.
     */
    private List<Runnable> storeLinksOfOtherBrands(List<LabelLinkService.Links> links) {
        List<Runnable> own = new ArrayList<>();
        for (LabelLinkService.Links ofBrand : links) {
            Runnable writer = labelLinkService.writer(ofBrand);
            if (ofBrand.brand().equals(unitOfWork.user().organisation())) {
                own.add(writer);
            } else {
                databases.inTransaction(ofBrand.brand(), () -> {
                    writer.run();
                    return true;
                });
            }
        }
        return own;
    }

    private static void report(
            PackingLineFile file, List<PackedItem> items, PackingRuleChecker.Plan plan, ImportFileCheck check) {
        plan.refusals()
                .forEach((line, refusal) ->
                        check.fault(FieldFault.worded(fieldOf(refusal), refusal.publicCode(), refusal::sentence)
                                .inLine(line)));
        items.forEach(item -> check.row(
                item.line(),
                RowEffect.ADD,
                () -> ReleaseColumns.describe(
                        labels(file, file.row(item))
                                .with(PackingLineFile.CASE, item.inCase().value())
                                .with(
                                        PackingLineFile.PALLET,
                                        item.pallet().map(UnitNumber::value).orElse("")),
                        item.release())));
        check.addFindings(plan.steps().findings());
        check.setFact(ITEMS, items.size());
        check.setFact(
                PALLETS,
                items.stream()
                        .flatMap(item -> item.pallet().stream())
                        .distinct()
                        .count());
    }

    private static ImportRowChange labels(PackingLineFile file, FieldRow row) {
        String itemField = file.itemField(row);
        ImportRowChange change = ImportRowChange.of(ScannedLabelText.shown(row.text(itemField), Code::inFives));
        for (String field : PackingLineFile.LABELS) {
            if (!field.equals(itemField) && !row.text(field).isEmpty()) {
                change = change.with(field, ScannedLabelText.shown(row.text(field), Code::inFives));
            }
        }
        return change;
    }

    private static String fieldOf(MovementRefusal refusal) {
        return switch (refusal.code()) {
            case "line.number-in-use" -> PackingLineFile.CASE;
            case "line.other-lot" -> ReleaseColumns.LOT;
            default ->
                refusal.blocked().filter(one -> !one.goods().isItems()).isPresent()
                        ? PackingLineFile.PALLET
                        : PackingLineFile.CODE;
        };
    }

    /** A file that was sent twice has two jobs, which pass their checks side by side. They take turns by locking one row, and the second stops here. */
    private Optional<String> takenMeanwhile(Set<String> cases, Map<String, String> before) {
        packingLockRepository.takeTurn();
        return unitLabelRepository.units(cases).keySet().stream()
                .filter(number -> !before.containsKey(number))
                .findFirst();
    }
}
