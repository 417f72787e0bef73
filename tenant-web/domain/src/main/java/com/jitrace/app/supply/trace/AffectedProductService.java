package com.jitrace.app.supply.trace;

import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Names the customer and the order of each product that a fault concerns. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK, Role.AUDITOR})
public class AffectedProductService {
    private static final Comparator<AffectedProducts.Row> BY_CUSTOMER = Comparator.comparing(
                    (AffectedProducts.Row row) -> row.delivery().customer().isEmpty())
            .thenComparing(row -> row.delivery().customer())
            .thenComparing(row -> row.items().ref())
            .thenComparingInt(row -> row.items().first());

    private final UnitOfWork unitOfWork;
    private final WhereUsedFinder whereUsedFinder;
    private final ProductDeliveryFinder productDeliveryFinder;
    private final ProductNameService productNameService;
    private final ReadModelQueries readModelQueries;

    @Inject
    AffectedProductService(
            UnitOfWork unitOfWork,
            WhereUsedFinder whereUsedFinder,
            ProductDeliveryFinder productDeliveryFinder,
            ProductNameService productNameService,
            ReadModelQueries readModelQueries) {
        this.unitOfWork = unitOfWork;
        this.whereUsedFinder = whereUsedFinder;
        this.productDeliveryFinder = productDeliveryFinder;
        this.productNameService = productNameService;
        this.readModelQueries = readModelQueries;
    }

    /** The outermost items that contain some of the goods, and those of the goods themselves that went to a customer. */
    public AffectedProducts list(TraceOrigin origin) {
        WhereUsedFinder.Found found = whereUsedFinder.of(unitOfWork.user().organisation(), origin);
        ItemSet containers = new TraceOrigin("", "", found.items().stretches()).pieces();
        ItemSet all = containers.or(origin.pieces());
        List<AffectedProducts.Row> rows = all.refs().stream()
                .flatMap(ref -> rows(ref, all.indices(ref), containers.indices(ref)).stream())
                .sorted(BY_CUSTOMER)
                .toList();
        return new AffectedProducts(
                rows.subList(0, Math.min(rows.size(), AffectedProducts.ROWS_MAX)),
                found.cut() || rows.size() > AffectedProducts.ROWS_MAX);
    }

    private List<AffectedProducts.Row> rows(BatchRef ref, BitSet items, BitSet containers) {
        Map<String, BitSet> byStatus = unitOfWork.inTransaction(() -> outermostByStatus(ref, items));
        if (byStatus.isEmpty()) {
            return List.of();
        }
        List<ProductDeliveryFinder.DeliveredItems> groups = new ArrayList<>(productDeliveryFinder.find(ref, items));
        BitSet unshipped = (BitSet) containers.clone();
        groups.forEach(group -> unshipped.andNot(group.items()));
        groups.add(new ProductDeliveryFinder.DeliveredItems(unshipped, ProductDelivery.NONE));
        String product = productNameService.find(ref).orElse("");
        List<AffectedProducts.Row> rows = new ArrayList<>();
        for (ProductDeliveryFinder.DeliveredItems group : groups) {
            byStatus.forEach((status, inStatus) -> {
                BitSet both = (BitSet) group.items().clone();
                both.and(inStatus);
                TraceOrigin.of(ItemSet.of(ref, both))
                        .items()
                        .forEach(some -> rows.add(new AffectedProducts.Row(
                                some, product, status, group.delivery(), !containers.get(some.first()))));
            });
        }
        return rows;
    }

    /** The runs that the organisation may see and that are not built in. They can have other items too. */
    private Map<String, BitSet> outermostByStatus(BatchRef ref, BitSet items) {
        Map<String, BitSet> byStatus = new TreeMap<>();
        readModelQueries.standings(ref, items, (first, last, status, custodian, addressee) -> {
            if (!status.isEmpty() && !status.equals(ItemState.CONSUMED)) {
                byStatus.computeIfAbsent(status, any -> new BitSet()).set(first, last + 1);
            }
        });
        return byStatus;
    }
}
