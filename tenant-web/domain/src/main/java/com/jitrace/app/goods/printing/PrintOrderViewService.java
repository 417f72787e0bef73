package com.jitrace.app.goods.printing;

import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.ItemState;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Shows print orders to their brand and their printer. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class PrintOrderViewService {
    private static final int ROWS_MAX = 50;

    /**
     * What the chain says of an order's wasted codes.
     *
     * @param unused only issued, so they can still be cancelled
     * @param inUse released although they are reported as wasted
     */
    public record WasteBalance(int cancelled, int unused, ItemSet inUse) {}

    private final PrintOrderAccess printOrderAccess;
    private final CodeStateSorter codeStateSorter;
    private final OrganisationDirectory organisationDirectory;
    private final PrintOrderRepository printOrderRepository;
    private final PrintOrderQueries printOrderQueries;

    @Inject
    PrintOrderViewService(
            PrintOrderAccess printOrderAccess,
            CodeStateSorter codeStateSorter,
            OrganisationDirectory organisationDirectory,
            PrintOrderRepository printOrderRepository,
            PrintOrderQueries printOrderQueries) {
        this.printOrderAccess = printOrderAccess;
        this.codeStateSorter = codeStateSorter;
        this.organisationDirectory = organisationDirectory;
        this.printOrderRepository = printOrderRepository;
        this.printOrderQueries = printOrderQueries;
    }

    public List<PrintOrder> ofBatch(BatchRef ref) {
        return printOrderAccess.list(new PrintOrderQueries.Filter.OfBatch(ref), ROWS_MAX);
    }

    public Optional<PrintOrder> find(String id) {
        return printOrderAccess.find(id);
    }

    /** How many archives {@link PrintFileDownloadService#downloadAll} would give. */
    public int readyWith(String id) {
        return printOrderAccess.readyWith(id).size();
    }

    /** The brand's orders whose reports wait for an administrator. */
    @Allowed(Role.BRAND_ADMIN)
    public List<PrintOrder> toAccept() {
        OrganisationId brand = printOrderAccess.user().organisation();
        return printOrderAccess.at(brand, () -> printOrderQueries.withReportsToAccept(brand));
    }

    public String brandName(PrintOrder order) {
        return organisationDirectory.find(order.brand()).orElseThrow().name();
    }

    /** A label with a sample code, as SVG. */
    public Optional<String> preview(String id) {
        return printOrderAccess
                .find(id)
                .map(order -> printOrderAccess.at(order.brand(), () -> printOrderRepository.preview(order.id())));
    }

    /** Empty without a report, and for the printer, who must not learn which codes are on the market. */
    public Optional<WasteBalance> balance(PrintOrder order) {
        return order.report()
                .filter(report -> printOrderAccess.isOwn(order))
                .map(report -> printOrderAccess.at(order.brand(), () -> {
                    ItemSet cancelled = codeStateSorter
                            .having(order.ref(), order.span(), ItemState.CANCELLED)
                            .and(report.wasted());
                    ItemSet unused = codeStateSorter
                            .having(order.ref(), order.span(), ItemState.ISSUED)
                            .and(report.wasted());
                    return new WasteBalance(
                            cancelled.count(),
                            unused.count(),
                            report.wasted().without(cancelled).without(unused));
                }));
    }

    public ListRows<PrintOrder> page(ListQuery query) {
        return printOrderAccess.page(query);
    }
}
