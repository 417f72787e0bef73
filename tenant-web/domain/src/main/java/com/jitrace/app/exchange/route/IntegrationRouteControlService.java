package com.jitrace.app.exchange.route;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.account.TeamService;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Lets an organisation's administrators watch and steer its routes. A change returns false for a route that the organisation does not have. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER})
public class IntegrationRouteControlService {

    private static final Duration FAILURE_IS_TASK_FOR = Duration.ofDays(30);

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final TeamService teamService;
    private final RouteKindRegistry routeKindRegistry;
    private final DueRouteTask dueRouteTask;
    private final SecurityLog log;
    private final RouteReceiptRepository routeReceiptRepository;
    private final IntegrationRouteRepository integrationRouteRepository;

    @Inject
    IntegrationRouteControlService(
            UnitOfWork unitOfWork,
            Databases databases,
            TeamService teamService,
            RouteKindRegistry routeKindRegistry,
            DueRouteTask dueRouteTask,
            SecurityLog log,
            RouteReceiptRepository routeReceiptRepository,
            IntegrationRouteRepository integrationRouteRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.teamService = teamService;
        this.routeKindRegistry = routeKindRegistry;
        this.dueRouteTask = dueRouteTask;
        this.log = log;
        this.routeReceiptRepository = routeReceiptRepository;
        this.integrationRouteRepository = integrationRouteRepository;
    }

    public boolean isOffered() {
        return teamService.mayLead();
    }

    public List<IntegrationRouteKind> kinds() {
        SignedInUser who = teamService.leader();
        return routeKindRegistry.all().stream().filter(kind -> kind.isFor(who)).toList();
    }

    /** By name, without their secrets. */
    public List<IntegrationRoute> all() {
        return asAdministrator(integrationRouteRepository::all);
    }

    public Optional<IntegrationRoute> find(String id) {
        return asAdministrator(() -> integrationRouteRepository.find(id));
    }

    /** Where the other system finds the route: a folder below the data folder, a path of this site, or its own address. */
    public String address(IntegrationRoute route) {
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
                () -> routeReceiptRepository.countFailed(unitOfWork.now() - FAILURE_IS_TASK_FOR.toMillis()));
    }

    public boolean dismissFailed(String id) {
        return change(id, route -> routeReceiptRepository.dismissFailed(id));
    }

    /** Also ends a pause. */
    public boolean runNow(String id) {
        return change(id, route -> {
            integrationRouteRepository.pause(id, false);
            dueRouteTask.wake(id);
        });
    }

    public boolean pause(String id) {
        return change(id, route -> integrationRouteRepository.pause(id, true));
    }

    /** Lets the next run try a document again; false unless the receipt {@linkplain RouteReceipt#canBeRetried can be retried}. */
    public boolean retry(String receiptId) {
        return asAdministrator(() -> {
            Optional<RouteReceipt> receipt =
                    routeReceiptRepository.find(receiptId).filter(RouteReceipt::canBeRetried);
            receipt.ifPresent(one -> {
                dueRouteTask.wake(one.routeId());
                routeReceiptRepository.queue(receiptId);
            });
            return receipt.isPresent();
        });
    }

    /** With its receipts and orders; what it has recorded stays. */
    public boolean delete(String id) {
        return change(id, route -> {
            integrationRouteRepository.delete(id);
            log.recordInTransaction(unitOfWork.user(), SecurityEvent.Kind.ROUTE_DELETED, route.name());
        });
    }

    void noteSaved(String id, String name) {
        log.recordInTransaction(unitOfWork.user(), SecurityEvent.Kind.ROUTE_SAVED, name);
        dueRouteTask.wake(id);
    }

    private boolean change(String id, Consumer<IntegrationRoute> change) {
        return asAdministrator(() -> {
            Optional<IntegrationRoute> route = integrationRouteRepository.find(id);
            route.ifPresent(one -> change.accept(one));
            return route.isPresent();
        });
    }

    private <T> T asAdministrator(Supplier<T> work) {
        return databases.inTransaction(teamService.leader().organisation(), work);
    }

    /** The newest first. */
    public ListRows<RouteReceipt> receipts(String routeId, boolean failedOnly, ListQuery query) {

        return asAdministrator(() -> routeReceiptRepository.pageIds(routeId, query, failedOnly))
                .load(ids -> asAdministrator(() -> routeReceiptRepository.findInOrder(ids)));
    }
}
