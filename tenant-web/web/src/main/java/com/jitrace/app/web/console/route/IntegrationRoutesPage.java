package com.jitrace.app.web.console.route;

import com.jitrace.app.exchange.route.IntegrationRoute;
import com.jitrace.app.exchange.route.IntegrationRouteControlService;
import com.jitrace.app.exchange.route.IntegrationRouteFault;
import com.jitrace.app.exchange.route.IntegrationRouteKind;
import com.jitrace.app.exchange.route.RouteReceipt;
import com.jitrace.app.exchange.route.RouteTransportKind;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.console.list.DatabasePagedListSource;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists the routes, and shows one of them with its receipts. */
@Named
@RequestScoped
public class IntegrationRoutesPage {
    private static final int FAULTS_SHOWN_MAX = 20;

    private @Nullable List<IntegrationRoute> routes;
    private @Nullable List<IntegrationRouteKind> kinds;
    private @Nullable Boolean offered;
    private @Nullable Map<String, Long> failed;
    private final IntegrationRouteControlService integrationRouteControlService;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;

    @Inject
    IntegrationRoutesPage(
            IntegrationRouteControlService integrationRouteControlService,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.integrationRouteControlService = integrationRouteControlService;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    public boolean isOffered() {
        if (offered == null) {
            offered = integrationRouteControlService.isOffered();
        }
        return offered;
    }

    public List<IntegrationRoute> routes() {
        if (routes == null) {
            routes = isOffered() ? integrationRouteControlService.all() : List.of();
        }
        return routes;
    }

    /** The one that the address names. */
    public @Nullable IntegrationRoute chosen() {
        return routes().stream()
                .filter(route -> route.id().equals(pageAddress.text("id")))
                .findFirst()
                .orElse(null);
    }

    public List<IntegrationRouteKind> kinds() {
        if (kinds == null) {
            kinds = isOffered() ? integrationRouteControlService.kinds() : List.of();
        }
        return kinds;
    }

    public String kindOf(IntegrationRoute route) {
        return kinds().stream()
                        .filter(kind -> kind.connector().equals(route.connector()))
                        .map(kind -> kind.name().in(consolePageContext.text().language()))
                        .findFirst()
                        .orElse(route.connector())
                + " · " + consolePageContext.say("routes.place." + route.place());
    }

    public String addressOf(IntegrationRoute route) {
        return (route.place() == RouteTransportKind.HOOK ? consolePageContext.site() : "")
                + integrationRouteControlService.address(route);
    }

    /** The end of a text's key. */
    public String stateOf(IntegrationRoute route) {
        if (route.state().paused()) {
            return "paused";
        }
        if (route.state().failures() > 0) {
            return "bad";
        }
        return route.state().ranAt() == 0 ? "new" : "ok";
    }

    public DatabasePagedListSource<RouteReceipt> receipts() {
        return query -> integrationRouteControlService.receipts(
                pageAddress.text("id"), pageAddress.text("tab").equals("failed"), query);
    }

    public String lookOf(RouteReceipt receipt) {
        return switch (receipt.outcome().state()) {
            case RECORDED, ACCEPTED, SENT -> "ok";
            case FAILED -> "bad";
            case QUEUED, PENDING, WAITING, SKIPPED -> "";
        };
    }

    public List<String> sentences(List<IntegrationRouteFault> faults) {
        Stream<String> more = faults.size() > FAULTS_SHOWN_MAX
                ? Stream.of(consolePageContext.say("routes.more-shown"))
                : Stream.empty();
        return Stream.concat(
                        faults.stream().limit(FAULTS_SHOWN_MAX).map(fault -> fault.in(consolePageContext.text())), more)
                .toList();
    }

    public String run(String id) {
        return back(integrationRouteControlService.runNow(id) ? "routes.started" : "routes.gone");
    }

    public String pause(String id) {
        return back(integrationRouteControlService.pause(id) ? "routes.paused" : "routes.gone");
    }

    public String retry(String receipt) {
        return back(integrationRouteControlService.retry(receipt) ? "routes.queued" : "routes.not-queued");
    }

    public long failedOf(IntegrationRoute route) {
        if (failed == null) {
            failed = integrationRouteControlService.countFailed();
        }
        return failed.getOrDefault(route.id(), 0L);
    }

    public String dismiss(String id) {
        return back(integrationRouteControlService.dismissFailed(id) ? "captures.dismissed" : "routes.gone");
    }

    public String delete() {
        return consolePageContext.go(
                "routes",
                integrationRouteControlService.delete(pageAddress.text("id")) ? "routes.deleted" : "routes.gone");
    }

    private String back(String key) {
        return consolePageContext.go("routes?id=" + pageAddress.encoded(pageAddress.text("id")), key);
    }
}
