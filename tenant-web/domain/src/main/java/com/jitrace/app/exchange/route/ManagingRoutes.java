package com.jitrace.app.exchange.route;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.account.Team;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.hibernate.Session;

/** Lets an organisation's administrators watch and steer its routes. A change returns false for a route that the organisation does not have. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER})
public class ManagingRoutes {
    public static final int RECEIPTS_LISTED_MAX = 50;

    private static final Duration FAILURE_IS_TASK_FOR = Duration.ofDays(30);

    private final UnitOfWork unitOfWork;
    private final Team team;
    private final RouteKinds kinds;
    private final DueRoutes due;
    private final SecurityLog log;

    @Inject
    ManagingRoutes(UnitOfWork unitOfWork, Team team, RouteKinds kinds, DueRoutes due, SecurityLog log) {
        this.unitOfWork = unitOfWork;
        this.team = team;
        this.kinds = kinds;
        this.due = due;
        this.log = log;
    }

    public boolean isOffered() {
        return team.mayLead();
    }

    public List<RouteKind> kinds() {
        SignedIn who = team.leader();
        return kinds.all().stream().filter(kind -> kind.isFor(who)).toList();
    }

    /** By name, without their secrets. */
    public List<Route> all() {
        return asAdministrator(session -> new RouteRepository(session).all());
    }

    public Optional<Route> find(String id) {
        return asAdministrator(session -> new RouteRepository(session).find(id));
    }

    /** The newest first. */
    public List<RouteReceipt> receipts(String routeId, boolean failedOnly, int offset) {
        return asAdministrator(session -> new RouteReceiptRepository(session)
                .list(Sql.of("route_id = ?", Sql.ascii(routeId)).andIf(failedOnly, "state = 'FAILED'"), offset));
    }

    /** Where the other system finds the route: a folder below the data folder, a path of this site, or its own address. */
    public String address(Route route) {
        String path = unitOfWork.user().organisationId() + "/" + route.id();
        return switch (route.place()) {
            case FOLDER -> "exchange/" + path;
            case HOOK -> "/api/v1/hooks/" + path;
            case SFTP -> route.setting("sftp-address");
            case HTTP -> route.setting("address");
        };
    }

    /** The failed documents that nobody has dealt with, by route. */
    public Map<String, Long> countFailed() {
        return asAdministrator(
                session -> new RouteReceiptRepository(session).countFailed(unitOfWork.now() - FAILURE_IS_TASK_FOR.toMillis()));
    }

    public boolean dismissFailed(String id) {
        return change(id, (session, route) -> new RouteReceiptRepository(session).dismissFailed(id));
    }

    /** Also ends a pause. */
    public boolean runNow(String id) {
        return change(id, (session, route) -> {
            new RouteRepository(session).pause(id, false);
            due.wake(session, id);
        });
    }

    public boolean pause(String id) {
        return change(id, (session, route) -> new RouteRepository(session).pause(id, true));
    }

    /** Lets the next run try a document again; false unless the receipt {@linkplain RouteReceipt#canBeRetried can be retried}. */
    public boolean retry(String receiptId) {
        return asAdministrator(session -> {
            Optional<RouteReceipt> receipt =
                    new RouteReceiptRepository(session).find(receiptId).filter(RouteReceipt::canBeRetried);
            receipt.ifPresent(one -> {
                due.wake(session, one.routeId());
                new RouteReceiptRepository(session).queue(receiptId);
            });
            return receipt.isPresent();
        });
    }

    /** With its receipts and orders; what it has recorded stays. */
    public boolean delete(String id) {
        return change(id, (session, route) -> {
            new RouteRepository(session).delete(id);
            log.record(session, unitOfWork.user(), SecurityEvent.Kind.ROUTE_DELETED, route.name());
        });
    }

    void noteSaved(Session session, String id, String name) {
        log.record(session, unitOfWork.user(), SecurityEvent.Kind.ROUTE_SAVED, name);
        due.wake(session, id);
    }

    private boolean change(String id, BiConsumer<Session, Route> change) {
        return asAdministrator(session -> {
            Optional<Route> route = new RouteRepository(session).find(id);
            route.ifPresent(one -> change.accept(session, one));
            return route.isPresent();
        });
    }

    private <T> T asAdministrator(Function<Session, T> work) {
        return unitOfWork.inDatabaseOf(team.leader().organisation(), work);
    }

    public ListRows<RouteReceipt> receipts(String routeId, boolean failedOnly, ListQuery query) {
        SqlList list = new SqlList(
                        "id",
                        Sql.of(
                                "route_receipt WHERE ?",
                                Sql.of(
                                                "route_id = ? AND ?",
                                                Sql.ascii(routeId),
                                                SqlList.containing(query.text(), "name"))
                                        .andIf(failedOnly, "state = 'FAILED'")),
                        "changed_at DESC, id DESC")
                .sortable("document", "name")
                .sortable("state", "state")
                .sortable("when", "changed_at");
        return asAdministrator(session -> list.keys(session, query))
                .load(ids -> asAdministrator(session -> new RouteReceiptRepository(session).where(SqlList.inOrder("id", ids))));
    }
}
