package com.jitrace.app.supply.trace;

import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.source.PartSource;
import com.jitrace.app.supply.source.PartSourceReader;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.chain.entry.ItemReference;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Lists the held parts one by one, so that a storekeeper finds them by their labels. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK, Role.AUDITOR})
public class HeldPartService {
    public static final int PARTS_MAX = 100_000;

    /**
     * @param item like 7F3KQ/12
     * @param builtInto the item that contains it, or ""
     */
    public record HeldPart(
            String item, String product, Optional<PartSource> source, ItemStateCounts standing, String builtInto) {}

    private final UnitOfWork unitOfWork;
    private final HeldPartQueries queries;
    private final PartSourceReader sources;
    private final ProductNameService productNameService;
    private final TraceStartResolver starts;

    @Inject
    HeldPartService(
            UnitOfWork unitOfWork,
            HeldPartQueries queries,
            PartSourceReader sources,
            ProductNameService productNameService,
            TraceStartResolver starts) {
        this.queries = queries;
        this.unitOfWork = unitOfWork;
        this.sources = sources;
        this.productNameService = productNameService;
        this.starts = starts;
    }

    /** The query's text may be whatever starts a trace: a label, a serial number or a lot. */
    public ListRows<HeldPart> page(ListQuery query) {
        ItemSet held = unitOfWork.inTransaction(queries::held);
        ItemSet wanted = query.text().isBlank()
                ? held
                : starts.find(unitOfWork.user().organisation(), query.text())
                        .map(origin -> held.and(origin.pieces()))
                        .orElse(ItemSet.NONE);
        List<ItemReference> items = wanted.stretches().stream()
                .flatMap(some -> IntStream.rangeClosed(
                                some.span().first(), some.span().last())
                        .mapToObj(index -> new ItemReference(some.ref(), index)))
                .limit(PARTS_MAX)
                .toList();
        return ListRows.of(items, query).map(this::read);
    }

    private HeldPart read(ItemReference item) {
        ItemStateRun.Span one = new ItemStateRun.Span(item.index(), item.index());
        String product = productNameService.find(item.batch()).orElse("");
        Optional<PartSource> source = sources.read(item.batch(), one).stream().findFirst();
        return unitOfWork.inTransaction(() -> {
            ItemState state = queries.state(item);
            return new HeldPart(
                    item.toString(),
                    product,
                    source,
                    ItemStateCounts.of(state, 1),
                    state.status().equals(ItemState.CONSUMED) ? queries.around(item) : "");
        });
    }
}
