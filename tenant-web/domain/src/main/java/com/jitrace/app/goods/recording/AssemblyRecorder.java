package com.jitrace.app.goods.recording;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.code.LabelText;
import com.jitrace.app.goods.lot.Lots;
import com.jitrace.app.goods.lot.ProductionLot;
import com.jitrace.app.goods.outcome.Recorded;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.goods.selection.BrandShare;
import com.jitrace.app.goods.selection.ResolvedSelection;
import com.jitrace.app.goods.selection.Selection;
import com.jitrace.app.goods.selection.SelectionResolver;
import com.jitrace.app.goods.selection.VisibleCodes;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.partner.Partners;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.readmodel.CertifiedLot;
import com.jitrace.app.sync.readmodel.CountedStock;
import com.jitrace.app.sync.readmodel.Genealogy;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.PartUse;
import com.jitrace.app.sync.readmodel.ReadModel;
import com.jitrace.chain.entry.Assemble;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.Building;
import com.jitrace.chain.entry.Commission;
import com.jitrace.chain.entry.Destroy;
import com.jitrace.chain.entry.Details;
import com.jitrace.chain.entry.Disassemble;
import com.jitrace.chain.entry.Goods;
import com.jitrace.chain.entry.ItemName;
import com.jitrace.chain.entry.Ranges;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.entry.Stock;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.hibernate.Session;

/**
 * Reads the items for an assembly, and records what is built in, taken out, counted or scrapped. Its callers check permissions and bills of
 * material.
 */
@ApplicationScoped
public class AssemblyRecorder {
    /** A number of pieces of a lot. The lot is named by its id or, for an own lot, by its label. */
    public record Amount(String lot, long quantity) {}

    /**
     * A number of pieces that come in, go out or are handed over.
     *
     * @param to party id, exactly if they are handed over
     */
    public record Flow(Stock.Flow way, long quantity, Optional<String> to) {}

    /**
     * An assembly or disassembly: the item, and the parts and counted pieces that go into it or come out of it.
     *
     * @param alongside runs in the transaction that records it
     */
    public record Work(
            AssemblySnapshot.Piece item,
            List<AssemblySnapshot.Piece> parts,
            List<Amount> counted,
            Consumer<Session> alongside) {}

    private static final int INSIDE_ROWS_MAX = 10_000;
    /** A placeholder for the authorisation check: counted pieces have no codes, and the check does not read these goods. */
    private static final Goods NO_CODES = Goods.unit("0".repeat(32));

    private final UnitOfWork unitOfWork;
    private final Organisations organisations;
    private final VisibleCodes visibleCodes;
    private final Recording recording;
    private final Partners partners;
    private final ReadModel model;
    private final SelectionResolver resolver;
    private final CodeLookup codeLookup;
    private final Lots lots;

    @Inject
    AssemblyRecorder(
            UnitOfWork unitOfWork,
            Organisations organisations,
            VisibleCodes visibleCodes,
            Recording recording,
            Partners partners,
            ReadModel model,
            SelectionResolver resolver,
            CodeLookup codeLookup,
            Lots lots) {
        this.unitOfWork = unitOfWork;
        this.organisations = organisations;
        this.visibleCodes = visibleCodes;
        this.recording = recording;
        this.partners = partners;
        this.model = model;
        this.resolver = resolver;
        this.codeLookup = codeLookup;
        this.lots = lots;
    }

    /** What this organisation knows of these codes and lots; writes nothing. */
    public AssemblySnapshot look(String item, List<String> parts, List<Amount> counted) {
        OrganisationId self = unitOfWork.user().organisation();
        List<Refusal> refusals = new ArrayList<>();
        List<Code> codes = new ArrayList<>();
        for (String text : parts) {
            LabelText.code(text)
                    .ifPresentOrElse(codes::add, () -> refusals.add(new Refusal(text.trim(), "capture.mistyped")));
        }
        Optional<Code> named = LabelText.code(item);
        if (named.isEmpty()) {
            refusals.add(new Refusal(item.trim(), "capture.mistyped"));
        }
        List<Code> all = new ArrayList<>(codes);
        named.ifPresent(all::add);
        Map<Code, IssuedItem> located = visibleCodes.locate(self, all);
        Set<Code> once = new HashSet<>();
        all.stream()
                .filter(code -> once.add(code) && !located.containsKey(code))
                .forEach(code -> refusals.add(new Refusal(code.value(), "capture.unknown-code")));
        Set<String> own = new HashSet<>();
        organisations.parties(self).forEach(party -> own.add(party.id()));
        AssemblySnapshot bench = unitOfWork.inDatabaseOf(
                self,
                session -> new AssemblySnapshot(
                        named.map(located::get).map(found -> piece(session, own, found)),
                        codes.stream()
                                .distinct()
                                .filter(located::containsKey)
                                .map(code -> piece(session, own, known(located, code)))
                                .toList(),
                        counted.stream()
                                .map(some -> counted(session, own, some))
                                .toList(),
                        Map.of(),
                        refusals));
        return bench.item().map(piece -> bench.withInside(inside(self, piece))).orElse(bench);
    }

    /** Pieces inside an item: serialised ones by their batch, counted ones by their product. */
    private record Inside(Map<String, Long> byRef, Map<String, Long> byProduct) {}

    /** Pieces that are in an item already, by product, as far as this organisation may see them. */
    private Map<String, Long> inside(OrganisationId self, AssemblySnapshot.Piece item) {
        Inside known = unitOfWork.inDatabaseOf(self, session -> {
            Map<String, Long> byRef = new TreeMap<>();
            Map<String, Long> byProduct = new TreeMap<>();
            Genealogy genealogy = new Genealogy(session);
            genealogy.partsOf(item.ref(), item.index(), INSIDE_ROWS_MAX).stream()
                    .filter(PartUse::inside)
                    .forEach(use -> byRef.merge(use.ref(), (long) use.count(), Long::sum));
            genealogy
                    .countedIn(item.name())
                    .forEach((lot, pieces) ->
                            genealogy.lot(lot).ifPresent(one -> byProduct.merge(one.productId(), pieces, Long::sum)));
            return new Inside(byRef, byProduct);
        });
        Map<String, Long> inside = new TreeMap<>(known.byProduct());
        // the product of a batch is in the database of its brand, which needs a transaction of its own
        known.byRef()
                .forEach((ref, pieces) -> codeLookup
                        .locateFirst(ref)
                        .ifPresent(first -> inside.merge(first.productId(), pieces, Long::sum)));
        return inside;
    }

    private static IssuedItem known(Map<Code, IssuedItem> located, Code code) {
        return java.util.Objects.requireNonNull(located.get(code));
    }

    private AssemblySnapshot.Piece piece(Session session, Set<String> own, IssuedItem item) {
        ItemState state = model.state(session, item.ref(), item.index());
        boolean held = own.contains(state.custodian()) && state.addressee().isEmpty();
        boolean recalled = !model.recalls(session, item.productId(), item.ref(), item.index(), state)
                .isEmpty();
        return new AssemblySnapshot.Piece(
                item.code().value(), item.ref(), item.index(), item.productId(), item.brand(), state, held, recalled);
    }

    private AssemblySnapshot.Counted counted(Session session, Set<String> own, Amount some) {
        Genealogy genealogy = new Genealogy(session);
        String lot = some.lot().matches("[0-9a-f]{32}")
                ? some.lot()
                : lots.labelled(session, some.lot().trim()).stream()
                        .findFirst()
                        .map(ProductionLot::id)
                        .orElse(some.lot());
        long there = own.stream()
                .flatMap(party -> genealogy.stock(lot, party).stream())
                .mapToLong(CountedStock::qty)
                .sum();
        return new AssemblySnapshot.Counted(
                lot, genealogy.lot(lot).map(CertifiedLot::productId).orElse(""), some.quantity(), there);
    }

    /** Builds parts into the item. */
    public Recorded assemble(Work work, Optional<PlaceInput> where) {
        return build("assemble", work, where, (item, parts, details) -> new Assemble(item, parts, details));
    }

    /** Takes parts out of the item; the holder of the item then holds them. */
    public Recorded disassemble(Work work, Optional<PlaceInput> where) {
        return build("disassemble", work, where, (item, parts, details) -> new Disassemble(item, parts, details));
    }

    @FunctionalInterface
    private interface Making {
        Building of(ItemName item, Building.Parts parts, Details details);
    }

    private Recorded build(String act, Work work, Optional<PlaceInput> where, Making making) {
        SignedIn who = unitOfWork.user();
        OrganisationId brand = work.item().brand();
        if (!work.parts().stream().allMatch(part -> part.brand().equals(brand))) {
            return refused("capture.one-brand");
        }
        Party party = organisations.findParty(who.organisation(), brand).orElseThrow();
        Set<String> products = new TreeSet<>(Set.of(work.item().productId()));
        work.parts().forEach(part -> products.add(part.productId()));
        List<BatchItems> items = items(work.parts());
        BrandShare share = new BrandShare(
                party,
                brand.equals(who.organisation()),
                Goods.items(
                        work.item().ref(),
                        Ranges.of(work.item().index(), work.item().index())),
                products,
                work.parts().size());
        ItemName name = new ItemName(work.item().ref(), work.item().index());
        List<Building.Quantity> stock = work.counted().stream()
                .sorted(Comparator.comparing(Amount::lot))
                .map(some -> new Building.Quantity(some.lot(), some.quantity()))
                .toList();
        return unitOfWork.inDatabaseOf(
                who.organisation(),
                session -> recording.write(session, who, recording.now(act, where), List.of(share), (one, details) -> {
                    work.alongside().accept(session);
                    Statement built = making.of(name, new Building.Parts(items, stock), details);
                    return work.item().state().status().equals(ItemState.ISSUED)
                            ? List.of(new Commission(one.goods(), Optional.empty(), details), built)
                            : List.of(built);
                }));
    }

    private static List<BatchItems> items(List<AssemblySnapshot.Piece> parts) {
        Map<String, TreeSet<Integer>> indices = new TreeMap<>();
        parts.forEach(part ->
                indices.computeIfAbsent(part.ref(), ref -> new TreeSet<>()).add(part.index()));
        return indices.entrySet().stream()
                .map(e -> new BatchItems(
                        e.getKey(),
                        Ranges.ofIndices(e.getValue().stream()
                                .mapToInt(Integer::intValue)
                                .toArray())))
                .toList();
    }

    /** Records that items were destroyed. */
    public Recorded scrap(Selection selection, Optional<PlaceInput> where, Consumer<Session> alongside) {
        SignedIn who = unitOfWork.user();
        ResolvedSelection resolved = resolver.resolve(who.organisation(), selection);
        if (!resolved.refusals().isEmpty()) {
            return new Recorded.NotRecorded(resolved.refusals());
        }
        if (selection instanceof Selection.OfUnit) {
            return refused("capture.no-unit");
        }
        return unitOfWork.inDatabaseOf(who.organisation(), session -> {
            Recorded recorded = recording.write(
                    session,
                    who,
                    recording.now("destroy", where),
                    resolved.shares(),
                    (share, details) -> List.of(new Destroy(share.goods(), details)));
            if (recorded instanceof Recorded.Waiting) {
                alongside.accept(session);
            }
            return recorded;
        });
    }

    /**
     * Records counted pieces that come in, go out or are handed over.
     *
     * @param brand the owner of the product whose lot it is
     */
    public Recorded count(OrganisationId brand, Flow flow, String lot, Optional<PlaceInput> where) {
        Optional<Party> party = organisations.findParty(unitOfWork.user().organisation(), brand);
        return party.isEmpty()
                ? refused("capture.not-a-partner")
                : count(party.get(), flow, Set.of(), where, (session, details) -> List.of(stock(lot, flow, details)));
    }

    /** The same for a lot of an own product, named by its printed label; a label that is not known yet opens a new lot. */
    public Recorded countLabelled(String product, String label, Flow flow, Optional<PlaceInput> where) {
        OrganisationId self = unitOfWork.user().organisation();
        Party party = organisations.findParty(self, self).orElseThrow();
        return count(party, flow, Set.of(product), where, (session, details) -> {
            Lots.Named named = lots.named(session, product, label);
            List<Statement> all = new ArrayList<>();
            named.opening().ifPresent(all::add);
            all.add(stock(named.id(), flow, details));
            return all;
        });
    }

    /**
     * Counted pieces that this organisation holds.
     *
     * @param lot id on the chain
     * @param label as printed, or "" when this organisation does not know it
     */
    public record Balance(String lot, String label, String productId, long quantity) {}

    public List<Balance> balances() {
        OrganisationId self = unitOfWork.user().organisation();
        List<String> own = organisations.parties(self).stream().map(Party::id).toList();
        return unitOfWork.inDatabaseOf(self, session -> {
            Genealogy genealogy = new Genealogy(session);
            return own.stream()
                    .flatMap(party -> genealogy.stockAt(party).stream())
                    .map(some -> new Balance(
                            some.lot(),
                            lots.label(session, some.lot()).orElse(""),
                            genealogy
                                    .lot(some.lot())
                                    .map(CertifiedLot::productId)
                                    .orElse(""),
                            some.qty()))
                    .toList();
        });
    }

    private static Stock stock(String lot, Flow flow, Details details) {
        return new Stock(lot, flow.way(), flow.quantity(), flow.to(), details);
    }

    @FunctionalInterface
    private interface Counting {
        List<Statement> statements(Session session, Details details);
    }

    private Recorded count(
            Party party, Flow flow, Set<String> products, Optional<PlaceInput> where, Counting counting) {
        if (flow.to().filter(to -> !partners.mayShip(party, to)).isPresent()) {
            return refused("partners.not-for-shipping");
        }
        SignedIn who = unitOfWork.user();
        return unitOfWork.inDatabaseOf(who.organisation(), session -> {
            BrandShare share =
                    new BrandShare(party, party.tenant().equals(who.organisation()), NO_CODES, products, (int)
                            Math.min(flow.quantity(), Integer.MAX_VALUE));
            return recording.write(
                    session,
                    who,
                    recording.now("stock", where),
                    List.of(share),
                    (one, details) -> counting.statements(session, details));
        });
    }

    private static Recorded refused(String code) {
        return new Recorded.NotRecorded(List.of(new Refusal("", code)));
    }
}
