package com.jitrace.app.goods.fileimport;

import com.jitrace.app.extension.PackDescription;
import com.jitrace.app.extension.PackStepService;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.media.UploadedZip;
import com.jitrace.app.goods.media.UploadedZipRepository;
import com.jitrace.app.goods.movement.MovementRoles;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.ValidatedSteps;
import com.jitrace.app.goods.movement.step.ImportableMovementKind;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.movement.step.MovementStep;
import com.jitrace.app.goods.selection.AccessCheckedCodeResolver;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.importing.Importer;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.ColumnChoices;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.HeadingRowFilter;
import com.jitrace.app.table.ImportField;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.MappedTable;
import com.jitrace.app.table.MeasurementUnitsRow;
import com.jitrace.app.table.UnreadableTableException;
import com.jitrace.app.table.VoidedRowMark;
import com.jitrace.app.text.DateTimeInput;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Imports a file of movements of one act: its cells are checked first, and then its goods by the rules for movements. */
@ApplicationScoped
public class MovementImporter implements Importer {
    public static final String KIND = "movements";
    /** The option with a written {@link ImportableMovementKind}. */
    public static final String ACT = "act";

    /** The option with the name or label of the business step of rows that name none. */
    public static final String STEP = "step";

    private static final int STEP_HASH_DIGITS = 16;
    private static final String ZONE = "zone";
    private static final Pattern BATCH_REF = Pattern.compile("[0-9A-Z]{5}");

    private final UnitOfWork unitOfWork;
    private final AccessCheckedCodeResolver accessCheckedCodeResolver;
    private final ShipmentAddresseeFinder shipmentAddresseeFinder;
    private final MovementService movementService;
    private final LotRepository lotRepository;
    private final PackStepService packStepService;
    private final RowGtinAndLotValidator rowGtinAndLotValidator;
    private final UploadedZipRepository uploadedZipRepository;
    private final MovementRoles movementRoles;

    @Inject
    MovementImporter(
            UnitOfWork unitOfWork,
            AccessCheckedCodeResolver accessCheckedCodeResolver,
            ShipmentAddresseeFinder shipmentAddresseeFinder,
            MovementService movementService,
            LotRepository lotRepository,
            PackStepService packStepService,
            RowGtinAndLotValidator rowGtinAndLotValidator,
            UploadedZipRepository uploadedZipRepository,
            MovementRoles movementRoles) {
        this.unitOfWork = unitOfWork;
        this.accessCheckedCodeResolver = accessCheckedCodeResolver;
        this.shipmentAddresseeFinder = shipmentAddresseeFinder;
        this.movementService = movementService;
        this.lotRepository = lotRepository;
        this.packStepService = packStepService;
        this.rowGtinAndLotValidator = rowGtinAndLotValidator;
        this.uploadedZipRepository = uploadedZipRepository;
        this.movementRoles = movementRoles;
    }

    /** @param zone of the times that name none; without it, such a time is a fault */
    public static ImportOptions options(String act, Optional<ZoneId> zone) {
        return ImportOptions.of(ACT, act).with(ZONE, zone.map(ZoneId::getId).orElse(""));
    }

    static ImportableMovementKind act(ImportOptions options) {
        return ImportableMovementKind.read(options.text(ACT)).orElseThrow();
    }

    static Optional<ZoneId> zone(ImportOptions options) {
        return DateTimeInput.zone(options.text(ZONE));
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
    public boolean allows(ImportOptions options) {
        return actsOf(unitOfWork).contains(options.text(ACT));
    }

    /** Those that the user's roles allow. */
    public List<String> actsOf(UnitOfWork unitOfWork) {
        return Stream.of(ImportableMovementKind.values())
                .filter(one -> one.isForPartner()
                        ? MovementRoles.allowForPartners(unitOfWork)
                        : movementRoles.allow(one.act()))
                .map(ImportableMovementKind::written)
                .toList();
    }

    @Override
    public Optional<String> recordedOnceAs(ImportOptions options) {
        // one list of codes can serve for several steps
        String step = options.text(ACT).equals(ImportableMovementKind.STEP.written()) ? options.text(STEP) : "";
        return Optional.of(options.text(ACT)
                + (step.isEmpty()
                        ? ""
                        : "/"
                                + Hash.over(step.getBytes(StandardCharsets.UTF_8))
                                        .hex()
                                        .substring(0, STEP_HASH_DIGITS)));
    }

    @Override
    public ImportTable read(byte[] bytes, ImportOptions options) throws UnreadableTableException {
        if (!allows(options)) {
            throw new UnreadableTableException("movements.no-act");
        }
        ImportTable sheet = MovementColumns.KIND.read(bytes, options.charset());
        ImportTable table = act(options) == ImportableMovementKind.STEP
                ? HeadingRowFilter.apply(MeasurementUnitsRow.intoHeader(sheet))
                : sheet;
        List<FieldFault> broken = new MappedTable(table, fields(table, options), ColumnChoices.NONE).faults();
        if (!broken.isEmpty()) {
            throw new UnreadableTableException(broken.getFirst());
        }
        return table;
    }

    @Override
    public List<ImportField> fields(ImportTable table, ImportOptions options) {
        return Stream.concat(
                        MovementColumns.of(act(options), table).stream(),
                        PackValueColumns.of(table, packStepService.packsForFiles(), act(options)).stream())
                .toList();
    }

    @Override
    public Set<VoidedRowMark> marks(MappedTable file, ImportOptions options) {
        return MovementColumns.marks(act(options));
    }

    @Override
    public Writer check(ImportFileCheck check) {
        OrganisationId self = unitOfWork.user().organisation();
        List<PackDescription> packs = packStepService.packsForFiles();
        List<MovementStep> read = PackValueColumns.withFiles(
                new StepValueReader(check, packs)
                        .read(new MovementImportCheck(
                                        check, unitOfWork.now(), issued(self), shipmentAddresseeFinder.of(self))
                                .steps()),
                check,
                packs,
                UploadedZip.of(
                        uploadedZipRepository, unitOfWork, check.options().text(UploadedZip.OPTION)));
        RowLotValidator stated = new RowLotValidator(unitOfWork, lotRepository);
        for (MovementStep step : read) {
            if (step.action() instanceof MovementAction.Release release
                    && step.goods() instanceof GoodsSelection.Found found) {
                stated.add(found.items().getFirst().productId(), release)
                        .ifPresent(fault -> check.fault(fault.withCode(MovementImportFaultCode.codeOf(fault.code()))
                                .inLine(step.row())));
            }
        }
        rowGtinAndLotValidator.checkLots(check, read);
        ValidatedSteps steps = movementService.check(MovementStep.innermostFirst(
                read.stream().filter(step -> !check.hasFault(step.row())).toList()));
        new MovementImportOutcomeReporter(check, shipmentAddresseeFinder.names(self)).add(steps);
        return run -> movementService.record(
                steps, write -> run.whole(() -> MovementImportOutcomeReporter.outcome(write.get())));
    }

    private MovementImportCheck.CodeTable issued(OrganisationId self) {
        return new MovementImportCheck.CodeTable() {
            @Override
            public Map<String, String> translate(List<String> texts) {
                return accessCheckedCodeResolver.translate(self, texts);
            }

            @Override
            public Set<String> ambiguous(List<String> texts) {
                return accessCheckedCodeResolver.ambiguous(self, texts);
            }

            @Override
            public Map<Code, IssuedItem> locate(List<Code> codes) {
                return accessCheckedCodeResolver.locate(self, codes);
            }

            @Override
            public List<Code> nearest(String mistyped) {
                return accessCheckedCodeResolver.nearest(self, mistyped);
            }

            @Override
            public boolean hasBatch(String text) {
                Matcher ref = BATCH_REF.matcher(text.toUpperCase(Locale.ROOT));
                return ref.lookingAt()
                        && accessCheckedCodeResolver
                                .findBatch(self, new BatchRef(ref.group()))
                                .isPresent();
            }
        };
    }
}
