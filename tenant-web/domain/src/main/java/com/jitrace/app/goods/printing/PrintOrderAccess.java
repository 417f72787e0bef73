package com.jitrace.app.goods.printing;

import com.jitrace.app.goods.printing.PrintOrderQueries.Filter;
import com.jitrace.app.goods.printing.PrintOrderQueries.Listed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.partner.PartnershipService;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The print orders that the signed-in user can reach: a brand's own, and the approved ones that name the organisation as printer while its partnership lasts. */
@ApplicationScoped
class PrintOrderAccess {

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final EventPublisher eventPublisher;
    private final PartnershipService partnershipService;
    private final PrintOrderRepository printOrderRepository;
    private final PrintOrderQueries printOrderQueries;

    @Inject
    PrintOrderAccess(
            UnitOfWork unitOfWork,
            Databases databases,
            OrganisationDirectory organisationDirectory,
            EventPublisher eventPublisher,
            PartnershipService partnershipService,
            PrintOrderRepository printOrderRepository,
            PrintOrderQueries printOrderQueries) {
        this.partnershipService = partnershipService;
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.eventPublisher = eventPublisher;
        this.printOrderRepository = printOrderRepository;
        this.printOrderQueries = printOrderQueries;
    }

    SignedInUser user() {
        return unitOfWork.user();
    }

    /** Newest first. */
    List<PrintOrder> list(Filter filter, int rowsMax) {
        return newestFirst(filter, rowsMax).limit(rowsMax).map(this::order).toList();
    }

    ListRows<PrintOrder> page(ListQuery query) {
        return ListRows.byTime(
                        newestFirst(new Filter.Containing(query.text()), Long.MAX_VALUE)
                                .toList(),
                        query)
                .map(this::order);
    }

    private PrintOrder order(Listed listed) {
        return at(listed.brand(), () -> printOrderQueries.get(listed.brand(), listed.id()));
    }

    private Stream<Listed> newestFirst(Filter filter, long rowsPerBrandMax) {
        return partnershipService.lasting(user().organisation()).stream()
                .filter(this::actsAs)
                .flatMap(
                        party -> databases
                                .readOnly(
                                        party.tenant(),
                                        () -> printOrderQueries.newestOf(party, filter, rowsPerBrandMax))
                                .stream())
                .sorted(Comparator.comparingLong(Listed::orderedAt).reversed().thenComparing(Listed::id));
    }

    private boolean actsAs(Party party) {
        SignedInUser who = user();
        return party.tenant().equals(who.organisation())
                ? who.has(Role.BRAND_ADMIN) || who.has(Role.BRAND_USER)
                : (who.has(Role.DISTRIBUTOR) || who.has(Role.SUPPLIER))
                        && !organisationDirectory.hasEnded(party.tenant());
    }

    /** Those of the orders that were placed together with this one whose files the user can download now. */
    List<PrintOrder> readyWith(String id) {
        return list(new Filter.DownloadableWith(id), CodeOrderImporter.ROWS_MAX).stream()
                .filter(order -> order.state() == PrintOrder.PrintState.READY && order.isPrintedBy(user()))
                .toList();
    }

    Optional<PrintOrder> find(String id) {
        return list(new Filter.WithId(id), 1).stream().findFirst();
    }

    boolean isOwn(PrintOrder order) {
        return order.brand().equals(user().organisation());
    }

    /** Runs a step with the locked order, in a transaction on its brand's database. */
    <T> PrintOrderStepResult<T> change(
            String id, BiFunction<PrintOrderEntity, PrintOrder, PrintOrderStepResult<T>> step) {
        return find(id).map(order -> at(order.brand(), () -> {
                    PrintOrderEntity stored = printOrderRepository.lock(order.id());
                    return step.apply(stored, current(order));
                }))
                .orElseGet(PrintOrderStepResult.Unknown::new);
    }

    /** The same for a step of the brand, because a printer can be a brand too. */
    <T> PrintOrderStepResult<T> changeOwn(
            String id, BiFunction<PrintOrderEntity, PrintOrder, PrintOrderStepResult<T>> step) {
        return change(
                id, (stored, order) -> isOwn(order) ? step.apply(stored, order) : new PrintOrderStepResult.Unknown<>());
    }

    <T> T at(OrganisationId brand, Supplier<T> work) {
        return databases.inTransaction(brand, work);
    }

    /** The order with the changes of the caller's transaction. */
    PrintOrder current(PrintOrder order) {
        return printOrderQueries.get(order.brand(), order.id());
    }

    long now() {
        return unitOfWork.now();
    }

    /** Publishes a step, and returns the order as it is now. */
    PrintOrderStepResult<PrintOrder> publish(PrintOrder order, PrintOrder.PrintState state) {
        eventPublisher.publish(new PrintOrderChangedEvent(
                unitOfWork.newId(), order.id(), order.ref().value(), order.printer(), state));
        return PrintOrderStepResult.done(current(order));
    }
}
