package com.jitrace.app.supply.assembly;

import com.jitrace.app.extension.PackFinding;
import com.jitrace.app.goods.lot.MaterialMeasureUnit;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.recording.AssemblyItemAndPartsState;
import com.jitrace.app.goods.recording.AssemblyRecorder;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.goods.unit.UnitLabelRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.hold.BlockedPartFinder;
import com.jitrace.app.supply.hold.PartHoldRepository;
import com.jitrace.app.supply.part.TracingMode;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.PartQueries;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.BilingualText;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.spi.Finding;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds parts into items, takes them out, counts them into stock and scraps them. Parts that do not fit the bill of material or that this
 * organisation does not hold are refused before anything is sent; the validators check again.
 */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.SUPPLIER, Role.CLERK})
public class AssemblyService {
    /** Most codes in one assembly. */
    public static final int CODES_MAX = 10_000;

    /** Most lots in one assembly. */
    public static final int LOTS_MAX = 500;

    /**
     * The scanned codes.
     *
     * @param item code of the item that is built
     * @param parts codes of the parts
     * @param counted pieces without codes, by the label or the id of their lot
     */
    public record Scanned(String item, List<String> parts, List<AssemblyRecorder.Amount> counted) {
        public Scanned {
            parts = parts.stream().filter(code -> !code.isBlank()).toList();
            counted = List.copyOf(counted);
        }

        private boolean tooMuch() {
            return parts.size() > CODES_MAX || counted.size() > LOTS_MAX;
        }
    }

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final AssemblyBenchFactReader assemblyBenchFactReader;
    private final LotPiecePicker lotPiecePicker;
    private final AssemblyMovementRecorder assemblyMovementRecorder;
    private final UncodedStockValidator uncodedStockValidator;
    private final ReadModelQueries readModelQueries;
    private final AssemblyStepRepository assemblyStepRepository;
    private final BillOfMaterialRepository billOfMaterialRepository;
    private final BlockedPartFinder.Factory blockedPartsFactory;
    private final PartHoldRepository partHoldRepository;
    private final PartQueries partQueries;

    @Inject
    AssemblyService(
            UnitOfWork unitOfWork,
            Databases databases,
            AssemblyBenchFactReader assemblyBenchFactReader,
            LotPiecePicker lotPiecePicker,
            AssemblyMovementRecorder assemblyMovementRecorder,
            UncodedStockValidator uncodedStockValidator,
            ReadModelQueries readModelQueries,
            AssemblyStepRepository assemblyStepRepository,
            BillOfMaterialRepository billOfMaterialRepository,
            BlockedPartFinder.Factory blockedPartsFactory,
            PartHoldRepository partHoldRepository,
            PartQueries partQueries) {
        this.readModelQueries = readModelQueries;
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.assemblyBenchFactReader = assemblyBenchFactReader;
        this.lotPiecePicker = lotPiecePicker;
        this.assemblyMovementRecorder = assemblyMovementRecorder;
        this.uncodedStockValidator = uncodedStockValidator;
        this.assemblyStepRepository = assemblyStepRepository;
        this.billOfMaterialRepository = billOfMaterialRepository;
        this.blockedPartsFactory = blockedPartsFactory;
        this.partHoldRepository = partHoldRepository;
        this.partQueries = partQueries;
    }

    /** Compares the scanned parts with the bill of material; writes nothing. */
    public AsBuiltComparison compare(Scanned scanned, boolean whole) {
        if (scanned.tooMuch()) {
            return new AsBuiltComparison(List.of(), List.of(new MovementRefusal("", "capture.too-many-items")));
        }
        LotPiecePicker.Picked picked = pickedFromStock(scanned);
        return compare(look(picked), picked, whole, Optional.empty());
    }

    private LotPiecePicker.Picked pickedFromStock(Scanned typed) {
        Scanned scanned = typed.parts().stream()
                        .anyMatch(text -> UnitLabelRepository.numberIn(text).isPresent())
                ? unitOfWork.inTransaction(() -> lotPiecePicker.withBoxesAsLots(typed))
                : typed;
        Map<ProductId, Long> needed = scanned.counted().isEmpty() ? Map.of() : neededByLot(scanned);
        return picked(scanned, own -> lotPiecePicker.fromStock(own, scanned, needed));
    }

    /** For each line of the bill that is traced by lot, the pieces that are neither in the item nor scanned singly. */
    private Map<ProductId, Long> neededByLot(Scanned scanned) {
        AssemblyItemAndPartsState bench = assemblyBenchFactReader.look(scanned.item(), scanned.parts(), List.of());
        return bench.item().stream()
                .flatMap(item -> bill(item).lines().stream())
                .filter(line -> line.tracing() == TracingMode.LOT)
                .collect(Collectors.toMap(
                        BillOfMaterialView.Line::part,
                        line -> line.quantity()
                                - bench.inside().getOrDefault(line.part(), 0L)
                                - bench.parts().stream()
                                        .filter(part -> part.productId().equals(line.part()))
                                        .count()));
    }

    /** The part numbers of which only coded pieces lie on the bench. Scanning them tells more than their lot's number would. */
    private static Set<ProductId> withCodes(AssemblyItemAndPartsState bench, BillOfMaterialView bill) {
        return bill.lines().stream()
                .filter(line -> line.unit() == MaterialMeasureUnit.PIECE)
                .map(BillOfMaterialView.Line::part)
                .filter(part -> bench.parts().stream()
                                .anyMatch(piece -> piece.productId().equals(part))
                        && bench.counted().stream()
                                .noneMatch(some -> some.productId().equals(part)))
                .collect(Collectors.toSet());
    }

    private LotPiecePicker.Picked picked(Scanned scanned, Function<Set<PartyId>, LotPiecePicker.Picked> pick) {
        if (scanned.counted().isEmpty()) {
            return new LotPiecePicker.Picked(scanned, List.of(), Set.of(), List.of());
        }
        Set<PartyId> own = lotPiecePicker.ownParties(unitOfWork.user().organisation());
        return unitOfWork.inTransaction(() -> pick.apply(own));
    }

    private AssemblyItemAndPartsState look(LotPiecePicker.Picked picked) {
        return assemblyBenchFactReader.look(
                picked.scanned().item(),
                picked.scanned().parts(),
                picked.scanned().counted(),
                picked.pieces());
    }

    private AsBuiltComparison compare(
            AssemblyItemAndPartsState bench, LotPiecePicker.Picked picked, boolean whole, Optional<PlaceInput> where) {
        return bench.item()
                .filter(item -> (item.held() && !item.state().status().equals(ItemState.SOLD))
                        || item.brand().equals(unitOfWork.user().organisation()))
                .map(item -> {
                    BillOfMaterialView bill = bill(item);
                    List<MovementRefusal> byCode = bill.lines().stream()
                            .filter(line -> line.tracing() == TracingMode.PIECE
                                    && picked.products().contains(line.part()))
                            .map(line -> new MovementRefusal(line.part().value(), "assembly.not-counted"))
                            .toList();
                    AsBuiltComparison built = withHistory(
                                    AsBuiltComparison.of(
                                            bill.withCodesFor(picked.products()).withCodesFor(withCodes(bench, bill)),
                                            bench,
                                            whole),
                                    bench,
                                    item,
                                    where)
                            .and(byCode)
                            .and(picked.refusals())
                            .and(
                                    item.brand().equals(unitOfWork.user().organisation())
                                            ? List.of()
                                            : heldByBuilder(bench));
                    return isMadeNow(item)
                            ? built.without("assembly.item-not-commissioned")
                            : built.without(AsBuiltComparison.SOLD);
                })
                .orElseGet(() -> AsBuiltComparison.withoutBill(bench));
    }

    private AsBuiltComparison withHistory(
            AsBuiltComparison built,
            AssemblyItemAndPartsState bench,
            AssemblyItemAndPartsState.Piece item,
            Optional<PlaceInput> where) {
        String region = where.map(PlaceInput::region).orElse("");
        return databases.inTransaction(
                item.brand(),
                () -> built.and(new PartRefusalWording(
                                        blockedPartsFactory.create(readModelQueries), unitOfWork.now(), region)
                                .of(bench))
                        .withUsed(new PartEarlierUse(partQueries, bench).used()));
    }

    /** A brand's own item is recorded as made with its first parts. */
    private boolean isMadeNow(AssemblyItemAndPartsState.Piece item) {
        return item.state().status().equals(ItemState.ISSUED)
                && item.brand().equals(unitOfWork.user().organisation());
    }

    /** Parts and lots that a contract manufacturer holds back itself; its brand does not know of them. */
    private List<MovementRefusal> heldByBuilder(AssemblyItemAndPartsState bench) {
        return unitOfWork.inTransaction(() -> {
            List<MovementRefusal> held = new ArrayList<>();
            bench.parts().stream()
                    .filter(part -> !partHoldRepository
                            .on(part.state().lot(), part.ref(), part.index(), part.index())
                            .isEmpty())
                    .forEach(part -> held.add(new MovementRefusal(part.code(), "assembly.on-hold")));
            bench.counted().stream()
                    .filter(some -> !partHoldRepository
                            .on(some.lot(), BatchRef.NONE, 0, 0)
                            .isEmpty())
                    .forEach(some -> held.add(new MovementRefusal(some.lot(), "assembly.on-hold")));
            return held;
        });
    }

    /** The bill comes from the brand's database, also when another organisation builds the product. */
    private BillOfMaterialView bill(AssemblyItemAndPartsState.Piece item) {
        return databases
                .inTransaction(item.brand(), () -> billOfMaterialRepository.of(item.productId()))
                .orElse(new BillOfMaterialView(item.productId(), 0, List.of()));
    }

    /**
     * Builds the parts in.
     *
     * @param whole whether the item must then be complete; otherwise more parts can follow later
     */
    public RecordingResult assemble(Scanned scanned, boolean whole, Optional<PlaceInput> where) {
        if (scanned.tooMuch()) {
            return refused(new MovementRefusal("", "capture.too-many-items"));
        }
        LotPiecePicker.Picked picked = pickedFromStock(scanned);
        AssemblyItemAndPartsState bench = look(picked);
        AsBuiltComparison built = compare(bench, picked, whole, where);
        RecordingResult recorded = built.refusals().isEmpty() && bench.item().isPresent()
                ? assemblyMovementRecorder.build(
                        AuthorisableAct.ASSEMBLE,
                        work(
                                bench,
                                step(
                                        AssemblyBenchStep.Kind.MADE,
                                        "",
                                        bench.item().filter(this::isMadeNow).stream()
                                                .toList())),
                        where)
                : new RecordingResult.NotRecorded(built.refusals());
        return recorded instanceof RecordingResult.Waiting waiting
                ? waiting.with(Stream.concat(
                                waiting.findings().stream(),
                                built.used().stream()
                                        .map(part -> new PackFinding(
                                                "",
                                                Finding.Severity.WARN,
                                                "assembly.used",
                                                BilingualText.of("assembly.used", part))))
                        .toList())
                : recorded;
    }

    /** Takes parts out, for rework or for use elsewhere. The validators check that each part is in the item. */
    public RecordingResult takeOut(Scanned scanned, Optional<PlaceInput> where) {
        if (scanned.tooMuch()) {
            return refused(new MovementRefusal("", "capture.too-many-items"));
        }
        AssemblyItemAndPartsState alone = assemblyBenchFactReader.look(scanned.item(), List.of(), List.of());
        if (alone.item().isEmpty()) {
            return new RecordingResult.NotRecorded(alone.refusals());
        }
        LotPiecePicker.Picked picked = picked(
                scanned,
                own -> lotPiecePicker.fromItem(
                        scanned, alone.item().get(), alone.inside().keySet()));
        AssemblyItemAndPartsState bench = look(picked);
        List<MovementRefusal> refusals = new ArrayList<>(bench.refusals());
        refusals.addAll(picked.refusals());
        bench.counted().stream()
                .filter(some -> some.quantity() == 0)
                .forEach(some -> refusals.add(new MovementRefusal(some.lot(), UncodedStockReader.UNREADABLE)));
        bench.item().flatMap(this::againstRework).ifPresent(refusals::add);
        bench.parts().stream()
                .filter(part -> part.state().status().equals(ItemState.RELEASED) && part.held())
                .forEach(part -> refusals.add(new MovementRefusal(part.code(), "assembly.not-inside")));
        if (bench.parts().isEmpty() && bench.counted().isEmpty() && refusals.isEmpty()) {
            refusals.add(new MovementRefusal("", "assembly.no-parts"));
        }
        return refusals.isEmpty() && bench.item().isPresent()
                ? assemblyMovementRecorder.build(
                        AuthorisableAct.DISASSEMBLE,
                        work(
                                bench,
                                step(
                                        AssemblyBenchStep.Kind.REWORKED,
                                        "",
                                        bench.item().stream().toList())),
                        where)
                : new RecordingResult.NotRecorded(refusals);
    }

    private Optional<MovementRefusal> againstRework(AssemblyItemAndPartsState.Piece item) {
        boolean sold = item.state().status().equals(ItemState.SOLD);
        boolean possible = sold
                ? item.brand().equals(unitOfWork.user().organisation())
                : item.held() && item.state().status().equals(ItemState.RELEASED);
        return possible
                ? Optional.empty()
                : Optional.of(
                        new MovementRefusal(item.code(), sold ? AsBuiltComparison.SOLD : "assembly.item-not-here"));
    }

    private Runnable step(AssemblyBenchStep.Kind kind, String words, List<AssemblyItemAndPartsState.Piece> items) {
        AssemblyBenchStep step =
                new AssemblyBenchStep(kind, words.strip(), unitOfWork.user().displayName(), unitOfWork.now());
        return () -> items.forEach(item -> assemblyStepRepository.insert(step, item));
    }

    private static AssemblyRecorder.Work work(AssemblyItemAndPartsState bench, Runnable alongside) {
        List<AssemblyRecorder.Amount> counted = bench.counted().stream()
                .map(some -> new AssemblyRecorder.Amount(some.lot(), some.quantity()))
                .toList();
        return new AssemblyRecorder.Work(bench.item().orElseThrow(), bench.parts(), counted, alongside);
    }

    /** Records that items were scrapped, with a reason of up to 300 characters; this is final. */
    public RecordingResult scrap(List<String> codes, String reason, Optional<PlaceInput> where) {
        if (reason.length() > AssemblyBenchStep.WORDS_CHARACTERS_MAX) {
            return refused(new MovementRefusal("", "receiving.words"));
        }
        List<AssemblyItemAndPartsState.Piece> items = reason.isBlank() || codes.size() > CODES_MAX
                ? List.of()
                : assemblyBenchFactReader.look("", codes, List.of()).parts();
        return assemblyMovementRecorder.scrap(
                new GoodsSelection.Codes(codes), where, step(AssemblyBenchStep.Kind.SCRAPPED, reason, items));
    }

    /** Records counted pieces of a lot of an own product, named by its printed label: they come into stock, go out, or are handed over. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK})
    public RecordingResult count(
            ProductId product, String label, AssemblyRecorder.Flow flow, Optional<PlaceInput> where) {
        return uncodedStockValidator.ofOwnLot(product, label, flow, where);
    }

    /** The same for a lot of a brand for which this organisation works, by its id on the chain. */
    public RecordingResult count(
            OrganisationId brand, String lot, AssemblyRecorder.Flow flow, Optional<PlaceInput> where) {
        return uncodedStockValidator.ofLot(brand, lot, flow, where);
    }

    /** Counted pieces that this organisation holds. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.SUPPLIER, Role.CLERK, Role.AUDITOR})
    public List<UncodedStockReader.Balance> stock() {
        return assemblyBenchFactReader.balances();
    }

    /** What people call the lot or part number that a refusal names by its id. */
    public String name(String subject) {
        return assemblyBenchFactReader.name(subject);
    }

    private static RecordingResult refused(MovementRefusal refusal) {
        return new RecordingResult.NotRecorded(List.of(refusal));
    }
}
