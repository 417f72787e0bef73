package com.jitrace.app.goods.printing;

import com.jitrace.app.goods.selection.Pieces;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.sync.readmodel.ItemState;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Shows print orders to their brand and their printer. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class ReadingPrints {
    private static final int ROWS_MAX = 50;

    /**
     * What the chain says of an order's wasted codes.
     *
     * @param unused only issued, so they can still be cancelled
     * @param inUse released although they are reported as wasted
     */
    public record WasteBalance(int cancelled, int unused, Pieces inUse) {}

    private final PrintOrderBook book;
    private final CodeStates states;
    private final Organisations organisations;
    private final PrintOrderRepository printOrderRepository;
    private final PrintOrderQueries printOrderQueries;

    @Inject
    ReadingPrints(
            PrintOrderBook book,
            CodeStates states,
            Organisations organisations,
            PrintOrderRepository printOrderRepository,
            PrintOrderQueries printOrderQueries) {
        this.book = book;
        this.states = states;
        this.organisations = organisations;
        this.printOrderRepository = printOrderRepository;
        this.printOrderQueries = printOrderQueries;
    }

    public List<PrintOrder> ofBatch(String ref) {
        return book.list(new PrintOrderQueries.Filter.OfBatch(ref), ROWS_MAX);
    }

    public Optional<PrintOrder> find(String id) {
        return book.find(id);
    }

    /** How many archives {@link HandingOverPrints#downloadAll} would give. */
    public int readyWith(String id) {
        return book.readyWith(id).size();
    }

    /** The brand's orders whose reports wait for an administrator. */
    @Allowed(Role.BRAND_ADMIN)
    public List<PrintOrder> toAccept() {
        OrganisationId brand = book.user().organisation();
        return book.at(brand, () -> printOrderQueries.withReportsToAccept(brand));
    }

    public String brandName(PrintOrder order) {
        return organisations.find(order.brand()).orElseThrow().name();
    }

    /** A label with a sample code, as SVG. */
    public Optional<String> preview(String id) {
        return book.find(id).map(order -> book.at(order.brand(), () -> printOrderRepository.preview(order.id())));
    }

    /** Empty without a report, and for the printer, who must not learn which codes are on the market. */
    public Optional<WasteBalance> balance(PrintOrder order) {
        return order.report()
                .filter(report -> book.isOwn(order))
                .map(report -> book.at(order.brand(), () -> {
                    Pieces cancelled = states.having(order.ref(), order.span(), ItemState.CANCELLED)
                            .and(report.wasted());
                    Pieces unused = states.having(order.ref(), order.span(), ItemState.ISSUED)
                            .and(report.wasted());
                    return new WasteBalance(
                            cancelled.count(),
                            unused.count(),
                            report.wasted().without(cancelled).without(unused));
                }));
    }

    public ListRows<PrintOrder> page(ListQuery query) {
        return book.page(query);
    }
}
