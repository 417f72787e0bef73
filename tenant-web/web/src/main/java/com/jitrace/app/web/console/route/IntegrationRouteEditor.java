package com.jitrace.app.web.console.route;

import com.jitrace.app.exchange.route.IntegrationRoute;
import com.jitrace.app.exchange.route.IntegrationRouteField;
import com.jitrace.app.exchange.route.IntegrationRouteForm;
import com.jitrace.app.exchange.route.IntegrationRouteKind;
import com.jitrace.app.exchange.route.IntegrationRouteService;
import com.jitrace.app.exchange.route.RouteApiKeyService;
import com.jitrace.app.organisation.account.ApiKeyService;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.context.FacesContext;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The form of a route. Its fields depend on the connector, so they are read from the request by name. */
@Named
@RequestScoped
public class IntegrationRouteEditor {

    private final IntegrationRoutesPage integrationRoutesPage;
    private final IntegrationRouteService integrationRouteService;
    private final RouteApiKeyService routeApiKeyService;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;

    @Inject
    IntegrationRouteEditor(
            IntegrationRoutesPage integrationRoutesPage,
            IntegrationRouteService integrationRouteService,
            RouteApiKeyService routeApiKeyService,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.integrationRoutesPage = integrationRoutesPage;
        this.integrationRouteService = integrationRouteService;
        this.routeApiKeyService = routeApiKeyService;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    /** One kind of each connector. */
    public List<IntegrationRouteKind> connectors() {
        return integrationRoutesPage.kinds().stream()
                .filter(kind -> placesOf(kind).getFirst().equals(kind))
                .toList();
    }

    public List<IntegrationRouteKind> placesOf(IntegrationRouteKind connector) {
        return integrationRoutesPage.kinds().stream()
                .filter(kind -> kind.connector().equals(connector.connector()))
                .toList();
    }

    public String idOf(IntegrationRouteKind kind) {
        return kind.connector() + "-" + kind.place();
    }

    /** That of the route to change, or the one chosen for a new route. */
    public @Nullable IntegrationRouteKind kind() {
        String id =
                stored().map(route -> route.connector() + "-" + route.place()).orElse(pageAddress.text("kind"));
        return integrationRoutesPage.kinds().stream()
                .filter(kind -> idOf(kind).equals(id))
                .findFirst()
                .orElse(null);
    }

    public String words(BilingualText words) {
        return words.in(consolePageContext.text().language());
    }

    public String labelOf(IntegrationRouteField field) {
        boolean optional = !field.required() && field.choices().isEmpty();
        return optional ? consolePageContext.say("routes.optional", field.label()) : words(field.label());
    }

    public String hintOf(IntegrationRouteField field) {
        String key = field.isSecret() && stored().isPresent() ? "routes.secret-kept" : "routes.hint." + field.id();
        return consolePageContext.text().has(key) ? consolePageContext.say(key) : "";
    }

    public List<ApiKeyService.Key> keys() {
        return Optional.ofNullable(kind()).map(routeApiKeyService::usable).orElse(List.of());
    }

    public String name() {
        return typedOr("route-name", IntegrationRoute::name, "");
    }

    public String minutes() {
        return typedOr(
                "route-minutes",
                route -> String.valueOf(route.everyMinutes()),
                String.valueOf(IntegrationRouteForm.USUAL_MINUTES));
    }

    public String key() {
        return typedOr("route-key", IntegrationRoute::key, "");
    }

    /** A stored secret is never among the route's settings here; a typed one stays in a refused form. */
    public String valueOf(IntegrationRouteField field) {
        return typedOr("setting-" + field.id(), route -> route.setting(field.id()), "");
    }

    public @Nullable String save() {
        IntegrationRouteKind kind = kind();
        if (kind == null) {
            return consolePageContext.refuse(consolePageContext.say("routes.form.kind"));
        }
        IntegrationRouteForm form = new IntegrationRouteForm(
                name(),
                kind.connector(),
                kind.place().name(),
                key(),
                minutes().matches("[0-9]{1,9}") ? Integer.parseInt(minutes()) : 0,
                kind.fields().stream()
                        .collect(Collectors.toMap(IntegrationRouteField::id, this::valueOf, (first, second) -> first)));
        return switch (integrationRouteService.save(pageAddress.text("id"), form)) {
            case IntegrationRouteService.Saved saved ->
                consolePageContext.go("routes?id=" + saved.id(), "routes.saved");
            case IntegrationRouteService.NotSaved not -> {
                not.faults().forEach(fault -> consolePageContext.refuse(sentence(kind, fault)));
                yield null;
            }
        };
    }

    private String sentence(IntegrationRouteKind kind, FieldFault fault) {
        return kind.fields().stream()
                        .filter(field -> field.id().equals(fault.field()))
                        .map(field -> words(field.label()) + ": ")
                        .findFirst()
                        .orElse("")
                + fault.in(consolePageContext.text());
    }

    private Optional<IntegrationRoute> stored() {
        return Optional.ofNullable(integrationRoutesPage.chosen());
    }

    /** Only from a sent form, so that a link cannot fill in another server. */
    private String typedOr(String parameter, Function<IntegrationRoute, String> ofStored, String usual) {
        return FacesContext.getCurrentInstance().isPostback()
                ? pageAddress.text(parameter)
                : stored().map(ofStored).orElse(usual);
    }
}
