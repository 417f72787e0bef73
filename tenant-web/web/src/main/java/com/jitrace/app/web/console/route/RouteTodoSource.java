package com.jitrace.app.web.console.route;

import com.jitrace.app.exchange.epcis.capture.PendingEpcisEventService;
import com.jitrace.app.exchange.route.order.ShopOrderPackingService;
import com.jitrace.app.insight.stock.OrganisationFeaturesInUseQueries;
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
    private final IntegrationRoutesPage integrationRoutesPage;
    private final ShopOrderPackingService shopOrderPackingService;
    private final OrganisationFeaturesInUseQueries organisationFeaturesInUseQueries;
    private final ConsolePageContext consolePageContext;
    private final PendingEpcisEventService pendingEpcisEventService;

    @Inject
    RouteTodoSource(
            IntegrationRoutesPage integrationRoutesPage,
            ShopOrderPackingService shopOrderPackingService,
            OrganisationFeaturesInUseQueries organisationFeaturesInUseQueries,
            ConsolePageContext consolePageContext,
            PendingEpcisEventService pendingEpcisEventService) {
        this.pendingEpcisEventService = pendingEpcisEventService;
        this.integrationRoutesPage = integrationRoutesPage;
        this.shopOrderPackingService = shopOrderPackingService;
        this.organisationFeaturesInUseQueries = organisationFeaturesInUseQueries;
        this.consolePageContext = consolePageContext;
    }

    @Override
    public List<Todo> forPerson(SignedInUser who) {
        List<Todo> all = new ArrayList<>();
        if (PageAccess.allows("/console/routes.xhtml", who)) {
            integrationRoutesPage.routes().stream()
                    .filter(route -> integrationRoutesPage.stateOf(route).equals("bad"))
                    .forEach(route -> all.add(new Todo(
                            consolePageContext.say("notice.exchange.failed", route.name()),
                            "/console/routes.xhtml?id=" + route.id(),
                            true)));
            integrationRoutesPage.routes().stream()
                    .filter(route -> integrationRoutesPage.failedOf(route) > 0)
                    .forEach(route -> all.add(new Todo(
                            consolePageContext.say(
                                    "routes.failed-documents", route.name(), integrationRoutesPage.failedOf(route)),
                            "/console/routes.xhtml?tab=failed&id=" + route.id())));
        }
        long documents = PageAccess.allows("/console/captures.xhtml", who) ? pendingEpcisEventService.countTasks() : 0;
        if (documents > 0) {
            all.add(new Todo(consolePageContext.say("captures.task", documents), "/console/captures.xhtml", true));
        }
        long open = PageAccess.allows("/console/orders.xhtml", who)
                        && organisationFeaturesInUseQueries.profile().orders()
                ? shopOrderPackingService.countOpen()
                : 0;
        if (open > 0) {
            all.add(new Todo(consolePageContext.say("orders.waiting", open), "/console/orders.xhtml"));
        }
        return all;
    }
}
