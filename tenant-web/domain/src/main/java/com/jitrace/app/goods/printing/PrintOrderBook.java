package com.jitrace.app.goods.printing;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.event.Events;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.partner.Partnerships;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hibernate.Session;

/** The print orders that the signed-in user can reach: a brand's own, and the approved ones that name the organisation as printer while its partnership lasts. */
@ApplicationScoped
class PrintOrderBook {
    private record Listed(OrganisationId brand, String id, long orderedAt) {}

    private final UnitOfWork unitOfWork;
    private final Organisations organisations;
    private final Events events;
    private final Partnerships partnerships;
    private final Session session;
    private final PrintOrderRepository.Factory printOrderRepositoryFactory;

    @Inject
    PrintOrderBook(
            UnitOfWork unitOfWork,
            Organisations organisations,
            Events events,
            Partnerships partnerships,
            Session session,
            PrintOrderRepository.Factory printOrderRepositoryFactory) {
        this.partnerships = partnerships;
        this.unitOfWork = unitOfWork;
        this.organisations = organisations;
        this.events = events;
        this.session = session;
        this.printOrderRepositoryFactory = printOrderRepositoryFactory;
    }

    SignedIn user() {
        return unitOfWork.user();
    }

    /** Newest first. */
    List<PrintOrder> list(Sql condition, int offset, int rowsMax) {
        return newestFirst(condition, (long) offset + rowsMax)
                .skip(offset)
                .limit(rowsMax)
                .map(this::order)
                .toList();
    }

    ListRows<PrintOrder> page(ListQuery query) {
        return ListRows.byTime(
                        newestFirst(SqlList.containing(query.text(), "ref, lot"), Long.MAX_VALUE)
                                .toList(),
                        query)
                .map(this::order);
    }

    private PrintOrder order(Listed listed) {
        return at(listed.brand(), rows -> rows.get(listed.id()));
    }

    private Stream<Listed> newestFirst(Sql condition, long rowsPerBrandMax) {
        return partnerships.lasting(user().organisation()).stream()
                .filter(this::actsAs)
                .flatMap(party -> listed(party, condition, rowsPerBrandMax).stream())
                .sorted(Comparator.comparingLong(Listed::orderedAt).reversed().thenComparing(Listed::id));
    }

    private boolean actsAs(Party party) {
        SignedIn who = user();
        return party.tenant().equals(who.organisation())
                ? who.has(Role.BRAND_ADMIN) || who.has(Role.BRAND_USER)
                : (who.has(Role.DISTRIBUTOR) || who.has(Role.SUPPLIER)) && !organisations.hasEnded(party.tenant());
    }

    private List<Listed> listed(Party party, Sql condition, long rowsMax) {
        Sql visible = condition.andIf(
                !party.tenant().equals(party.organisation()),
                "printer = ? AND job_id <> '' AND printer IN (?)",
                party.id(),
                PrintOrderRepository.authorisedParties(unitOfWork.now()));
        return unitOfWork.readDatabaseOf(
                party.tenant(),
                () -> Sql.of(
                                "SELECT id, ordered_at FROM print_order WHERE ? ORDER BY ordered_at DESC, id LIMIT ?",
                                visible,
                                rowsMax)
                        .list(
                                session,
                                row -> new Listed(party.tenant(), row.getString("id"), row.getLong("ordered_at"))));
    }

    /** Those of the orders that were placed together with this one whose files the user can download now. */
    List<PrintOrder> readyWith(String id) {
        return list(
                        Sql.of(
                                "download_open = 1 AND approval_id = (SELECT x.approval_id FROM print_order x WHERE x.id = ?)",
                                Sql.ascii(id)),
                        0,
                        CodeOrderImporter.ROWS_MAX)
                .stream()
                .filter(order -> order.state() == PrintOrder.PrintState.READY && order.isPrintedBy(user()))
                .toList();
    }

    Optional<PrintOrder> find(String id) {
        return list(Sql.of("id = ?", Sql.ascii(id)), 0, 1).stream().findFirst();
    }

    boolean isOwn(PrintOrder order) {
        return order.brand().equals(user().organisation());
    }

    /** Runs a step with the locked order, in a transaction on its brand's database. */
    <T> PrintOutcome<T> change(String id, BiFunction<PrintOrderRepository, PrintOrder, PrintOutcome<T>> step) {
        return find(id).map(order -> at(order.brand(), rows -> step.apply(rows, rows.lock(order.id()))))
                .orElseGet(PrintOutcome.Unknown::new);
    }

    /** The same for a step of the brand, because a printer can be a brand too. */
    <T> PrintOutcome<T> changeOwn(String id, BiFunction<PrintOrderRepository, PrintOrder, PrintOutcome<T>> step) {
        return change(id, (rows, order) -> isOwn(order) ? step.apply(rows, order) : new PrintOutcome.Unknown<>());
    }

    <T> T at(OrganisationId brand, Function<PrintOrderRepository, T> work) {
        return unitOfWork.inDatabaseOf(
                brand, () -> work.apply(printOrderRepositoryFactory.create(brand, unitOfWork.now())));
    }

    /** Publishes a step, and returns the order as it is now. */
    PrintOutcome<PrintOrder> publish(PrintOrderRepository rows, PrintOrder order, PrintOrder.PrintState state) {
        events.publish(new PrintOrderChanged(unitOfWork.newId(), order.id(), order.ref(), order.printer(), state));
        return PrintOutcome.done(rows.get(order.id()));
    }
}
