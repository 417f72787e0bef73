package com.jitrace.app.supply.trace;

import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.hold.PartHold;
import com.jitrace.app.supply.hold.PartHoldRepository;
import com.jitrace.app.supply.source.PartSource;
import com.jitrace.app.supply.source.PartSourceReader;
import com.jitrace.app.sync.readmodel.InstalledPartRange;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.PartQueries;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.chain.entry.ItemReference;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Lists the held parts one by one, so that a storekeeper finds them by their labels. Pieces without labels are left out; their hold names their lot. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK, Role.AUDITOR})
public class HeldPartService {
    public static final int PARTS_MAX = 100_000;
    private static final Set<String> NOT_IN_STORE =
            Set.of("", ItemState.ISSUED, ItemState.CANCELLED, ItemState.DESTROYED);

    /**
     * @param item like 7F3KQ/12
     * @param builtInto the item that contains it, or ""
     */
    public record HeldPart(
            String item, String product, Optional<PartSource> source, ItemStateCounts standing, String builtInto) {}

    private final UnitOfWork unitOfWork;
    private final ReadModelQueries readModelQueries;
    private final PartHoldRepository partHoldRepository;
    private final PartQueries partQueries;
    private final PartSourceReader sources;
    private final ProductNameService productNameService;
    private final TraceStartResolver starts;

    @Inject
    HeldPartService(
            UnitOfWork unitOfWork,
            ReadModelQueries readModelQueries,
            PartHoldRepository partHoldRepository,
            PartQueries partQueries,
            PartSourceReader sources,
            ProductNameService productNameService,
            TraceStartResolver starts) {
        this.readModelQueries = readModelQueries;
        this.partHoldRepository = partHoldRepository;
        this.partQueries = partQueries;
        this.unitOfWork = unitOfWork;
        this.sources = sources;
        this.productNameService = productNameService;
        this.starts = starts;
    }

    /** The query's text may be whatever starts a trace: a label, a serial number or a lot. */
    public ListRows<HeldPart> page(ListQuery query) {
        ItemSet held = sources.withLabels(unitOfWork.inTransaction(this::held));
        ItemSet wanted = query.text().isBlank()
                ? held
                : starts.find(unitOfWork.user().organisation(), query.text())
                        .map(origin -> held.and(origin.pieces()))
                        .orElse(ItemSet.NONE);
        List<ItemReference> items = wanted.stretches().stream()
                .flatMap(some -> IntStream.rangeClosed(some.first(), some.last())
                        .mapToObj(index -> new ItemReference(some.ref().value(), index)))
                .limit(PARTS_MAX)
                .toList();
        return ListRows.of(items, query).map(this::read);
    }

    private HeldPart read(ItemReference item) {
        IndexSpan one = new IndexSpan(item.index(), item.index());
        String product = productNameService.find(new BatchRef(item.batch())).orElse("");
        Optional<PartSource> source =
                sources.read(new BatchRef(item.batch()), one).stream().findFirst();
        return unitOfWork.inTransaction(() -> {
            ItemState state = readModelQueries.state(new BatchRef(item.batch()), item.index());
            return new HeldPart(
                    item.toString(),
                    product,
                    source,
                    ItemStateCounts.of(state, 1),
                    state.status().equals(ItemState.CONSUMED) ? around(item) : "");
        });
    }

    private ItemSet held() {
        return ItemSet.of(
                partHoldRepository.allInForce().stream().flatMap(this::items).toList());
    }

    private Stream<ItemNumberRange> items(PartHold.Target hold) {
        if (hold.scope().equals(PartHold.LOT)) {
            return partQueries.itemsOf(hold.target()).stream()
                    .map(row -> ItemNumberRange.of(row.ref(), row.run().span()));
        }
        return ItemStateRun.within(
                        readModelQueries.runs(new BatchRef(hold.target()), hold.first(), hold.last()),
                        hold.first(),
                        hold.last())
                .stream()
                .filter(run -> !NOT_IN_STORE.contains(run.state().status()))
                .map(run -> ItemNumberRange.of(new BatchRef(hold.target()), run.span()));
    }

    /** The item that this one is built into, like 7F3KQ/12; or "". */
    private String around(ItemReference item) {
        return partQueries
                .usesOf(new BatchRef(item.batch()), new IndexSpan(item.index(), item.index()), Trace.NODES_MAX)
                .stream()
                .filter(InstalledPartRange::inside)
                .map(use -> use.parentRef() + "/" + use.parentIndex())
                .findFirst()
                .orElse("");
    }
}
