package com.jitrace.app.web.console.route;

import com.jitrace.app.exchange.epcis.capture.OpenEventService;
import com.jitrace.app.exchange.route.order.OrderPackingService;
import com.jitrace.app.insight.stock.OrganisationWorkloadQueries;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.Todo;
import com.jitrace.app.web.console.layout.TodoSource;
import com.jitrace.app.web.security.PageAccess;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;

/** Lists failing routes, documents that need a person, and orders to pack on the home page. */
@Dependent
class RouteTodoSource implements TodoSource {
    private final RoutesPage routes;
    private final OrderPackingService orderPackingService;
    private final OrganisationWorkloadQueries organisationWorkloadQueries;
    private final ConsolePageContext consolePageContext;
    private final OpenEventService openEventService;

    @Inject
    RouteTodoSource(
            RoutesPage routes,
            OrderPackingService orderPackingService,
            OrganisationWorkloadQueries organisationWorkloadQueries,
            ConsolePageContext consolePageContext,
            OpenEventService openEventService) {
        this.openEventService = openEventService;
        this.routes = routes;
        this.orderPackingService = orderPackingService;
        this.organisationWorkloadQueries = organisationWorkloadQueries;
        this.consolePageContext = consolePageContext;
    }

    @Override
    public List<Todo> forPerson(SignedInUser who) {
        List<Todo> all = new ArrayList<>();
        if (PageAccess.allows("/console/routes.xhtml", who)) {
            routes.routes().stream()
                    .filter(route -> routes.stateOf(route).equals("bad"))
                    .forEach(route -> all.add(new Todo(
                            consolePageContext.say("notice.exchange.failed", route.name()),
                            "/console/routes.xhtml?id=" + route.id(),
                            true)));
            routes.routes().stream()
                    .filter(route -> routes.failedOf(route) > 0)
                    .forEach(route -> all.add(new Todo(
                            consolePageContext.say("routes.failed-documents", route.name(), routes.failedOf(route)),
                            "/console/routes.xhtml?tab=failed&id=" + route.id())));
        }
        long documents = PageAccess.allows("/console/captures.xhtml", who) ? openEventService.countTasks() : 0;
        if (documents > 0) {
            all.add(new Todo(consolePageContext.say("captures.task", documents), "/console/captures.xhtml", true));
        }
        long open = PageAccess.allows("/console/orders.xhtml", who)
                        && organisationWorkloadQueries.profile().orders()
                ? orderPackingService.countOpen()
                : 0;
        if (open > 0) {
            all.add(new Todo(consolePageContext.say("orders.waiting", open), "/console/orders.xhtml"));
        }
        return all;
    }
}
