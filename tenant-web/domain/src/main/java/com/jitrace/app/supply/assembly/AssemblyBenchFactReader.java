package com.jitrace.app.supply.assembly;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedBatch;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.recording.AssemblyItemAndPartsState;
import com.jitrace.app.goods.recording.AssemblyRecorder;
import com.jitrace.app.goods.selection.AccessCheckedCodeResolver;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.readmodel.InstalledPartRange;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.PartQueries;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.chain.entry.ItemReference;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads what this organisation knows of the item, the parts and the lots on a bench. */
@ApplicationScoped
class AssemblyBenchFactReader {
    private static final int INSIDE_ROWS_MAX = 10_000;

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final AccessCheckedCodeResolver accessCheckedCodeResolver;
    private final CodeLookup codeLookup;
    private final ReadModelQueries readModelQueries;
    private final UncodedStockReader uncodedStockReader;
    private final PartQueries partQueries;

    @Inject
    AssemblyBenchFactReader(
            UnitOfWork unitOfWork,
            Databases databases,
            AccessCheckedCodeResolver accessCheckedCodeResolver,
            CodeLookup codeLookup,
            ReadModelQueries readModelQueries,
            UncodedStockReader uncodedStockReader,
            PartQueries partQueries) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.accessCheckedCodeResolver = accessCheckedCodeResolver;
        this.codeLookup = codeLookup;
        this.readModelQueries = readModelQueries;
        this.uncodedStockReader = uncodedStockReader;
        this.partQueries = partQueries;
    }

    /** What this organisation knows of these codes and lots; writes nothing. */
    AssemblyItemAndPartsState look(String item, List<String> parts, List<AssemblyRecorder.Amount> counted) {
        return look(item, parts, counted, List.of());
    }

    /** @param picked parts that nobody has scanned; their numbers stand for their codes */
    AssemblyItemAndPartsState look(
            String item, List<String> parts, List<AssemblyRecorder.Amount> counted, List<ItemReference> picked) {
        OrganisationId self = unitOfWork.user().organisation();
        List<MovementRefusal> unread = new ArrayList<>();
        List<Code> codes = new ArrayList<>();
        Map<String, Code> read = accessCheckedCodeResolver.read(
                self, Stream.concat(parts.stream(), Stream.of(item)).toList());
        for (String text : parts) {
            Optional.ofNullable(read.get(text))
                    .ifPresentOrElse(
                            codes::add, () -> unread.add(new MovementRefusal(text.trim(), "capture.mistyped")));
        }
        Optional<Code> named = Optional.ofNullable(read.get(item));
        if (named.isEmpty()) {
            unread.add(new MovementRefusal(item.trim(), "capture.mistyped"));
        }
        List<MovementRefusal> refusals = new ArrayList<>(accessCheckedCodeResolver.explained(self, unread));
        List<Code> all = new ArrayList<>(codes);
        named.ifPresent(all::add);
        Map<Code, IssuedItem> located = accessCheckedCodeResolver.locate(self, all);
        Set<Code> once = new HashSet<>();
        all.stream()
                .filter(code -> once.add(code) && !located.containsKey(code))
                .forEach(code -> refusals.add(new MovementRefusal(code.value(), "capture.unknown-code")));
        Map<ItemReference, NamedPart> onBench = new LinkedHashMap<>();
        codes.stream()
                .flatMap(code -> Stream.ofNullable(located.get(code)))
                .forEach(part -> onBench.put(new ItemReference(part.ref().value(), part.index()), withLabel(part)));
        picked.forEach(part -> onBench.putIfAbsent(
                part,
                new NamedPart(
                        part.toString(),
                        codeLookup.findBatch(new BatchRef(part.batch())).orElseThrow(),
                        part.index())));
        Optional<NamedPart> built = named.map(located::get).map(this::withLabel);
        Set<PartyId> own = Set.copyOf(uncodedStockReader.ownParties(self));
        AssemblyItemAndPartsState bench = databases.inTransaction(
                self,
                () -> new AssemblyItemAndPartsState(
                        built.map(found -> piece(own, found)),
                        onBench.values().stream().map(part -> piece(own, part)).toList(),
                        counted.stream()
                                .map(some -> uncodedStockReader.counted(own, some))
                                .toList(),
                        Map.of(),
                        refusals));
        return bench.item().map(piece -> bench.withInside(inside(self, piece))).orElse(bench);
    }

    /** Pieces inside an item: serialised ones by their batch, counted ones by their product. */
    private record Inside(Map<BatchRef, Long> byRef, Map<ProductId, Long> byProduct) {}

    /** Pieces that are in an item already, by product, as far as this organisation may see them. */
    private Map<ProductId, Long> inside(OrganisationId self, AssemblyItemAndPartsState.Piece item) {
        Inside known = databases.inTransaction(self, () -> {
            Map<BatchRef, Long> byRef = new TreeMap<>();
            Map<ProductId, Long> byProduct = new TreeMap<>();

            partQueries.partsOf(item.ref(), item.index(), INSIDE_ROWS_MAX).stream()
                    .filter(InstalledPartRange::inside)
                    .forEach(use -> byRef.merge(use.ref(), (long) use.count(), Long::sum));
            partQueries
                    .countedIn(item.name())
                    .forEach((lot, pieces) ->
                            partQueries.lot(lot).ifPresent(one -> byProduct.merge(one.productId(), pieces, Long::sum)));
            return new Inside(byRef, byProduct);
        });
        Map<ProductId, Long> inside = new TreeMap<>(known.byProduct());
        // the product of a batch is in the database of its brand, which needs a transaction of its own
        known.byRef()
                .forEach((ref, pieces) -> codeLookup
                        .findBatch(ref)
                        .ifPresent(first -> inside.merge(first.productId(), pieces, Long::sum)));
        return inside;
    }

    private record NamedPart(String name, IssuedBatch batch, int index) {}

    private NamedPart withLabel(IssuedItem item) {
        return new NamedPart(codeLookup.label(item.code()), item.batch(), item.index());
    }

    private AssemblyItemAndPartsState.Piece piece(Set<PartyId> own, NamedPart part) {
        IssuedBatch batch = part.batch();
        ItemState state = readModelQueries.state(batch.ref(), part.index());
        boolean held = own.contains(state.custodian()) && state.addressee().isEmpty();
        return new AssemblyItemAndPartsState.Piece(
                part.name(), batch.ref(), part.index(), batch.productId(), batch.brand(), state, held);
    }

    List<UncodedStockReader.Balance> balances() {
        return uncodedStockReader.balances();
    }

    String name(String id) {
        return uncodedStockReader.name(id);
    }
}
