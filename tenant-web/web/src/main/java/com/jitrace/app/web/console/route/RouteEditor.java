package com.jitrace.app.web.console.route;

import com.jitrace.app.exchange.route.IntegrationRoute;
import com.jitrace.app.exchange.route.RouteApiKeyService;
import com.jitrace.app.exchange.route.RouteField;
import com.jitrace.app.exchange.route.RouteForm;
import com.jitrace.app.exchange.route.RouteKind;
import com.jitrace.app.exchange.route.RouteService;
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
public class RouteEditor {

    private final RoutesPage page;
    private final RouteService routeService;
    private final RouteApiKeyService routeApiKeyService;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;

    @Inject
    RouteEditor(
            RoutesPage page,
            RouteService routeService,
            RouteApiKeyService routeApiKeyService,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.page = page;
        this.routeService = routeService;
        this.routeApiKeyService = routeApiKeyService;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    /** One kind of each connector. */
    public List<RouteKind> connectors() {
        return page.kinds().stream()
                .filter(kind -> placesOf(kind).getFirst().equals(kind))
                .toList();
    }

    public List<RouteKind> placesOf(RouteKind connector) {
        return page.kinds().stream()
                .filter(kind -> kind.connector().equals(connector.connector()))
                .toList();
    }

    public String idOf(RouteKind kind) {
        return kind.connector() + "-" + kind.place();
    }

    /** That of the route to change, or the one chosen for a new route. */
    public @Nullable RouteKind kind() {
        String id =
                stored().map(route -> route.connector() + "-" + route.place()).orElse(pageAddress.text("kind"));
        return page.kinds().stream()
                .filter(kind -> idOf(kind).equals(id))
                .findFirst()
                .orElse(null);
    }

    public String words(BilingualText words) {
        return words.in(consolePageContext.text().language());
    }

    public String labelOf(RouteField field) {
        boolean optional = !field.required() && field.choices().isEmpty();
        return optional ? consolePageContext.say("routes.optional", field.label()) : words(field.label());
    }

    public String hintOf(RouteField field) {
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
                String.valueOf(RouteForm.USUAL_MINUTES));
    }

    public String key() {
        return typedOr("route-key", IntegrationRoute::key, "");
    }

    /** A stored secret is never among the route's settings here; a typed one stays in a refused form. */
    public String valueOf(RouteField field) {
        return typedOr("setting-" + field.id(), route -> route.setting(field.id()), "");
    }

    public @Nullable String save() {
        RouteKind kind = kind();
        if (kind == null) {
            return consolePageContext.refuse(consolePageContext.say("routes.form.kind"));
        }
        RouteForm form = new RouteForm(
                name(),
                kind.connector(),
                kind.place().name(),
                key(),
                minutes().matches("[0-9]{1,9}") ? Integer.parseInt(minutes()) : 0,
                kind.fields().stream()
                        .collect(Collectors.toMap(RouteField::id, this::valueOf, (first, second) -> first)));
        return switch (routeService.save(pageAddress.text("id"), form)) {
            case RouteService.Saved saved -> consolePageContext.go("routes?id=" + saved.id(), "routes.saved");
            case RouteService.NotSaved not -> {
                not.faults().forEach(fault -> consolePageContext.refuse(sentence(kind, fault)));
                yield null;
            }
        };
    }

    private String sentence(RouteKind kind, FieldFault fault) {
        return kind.fields().stream()
                        .filter(field -> field.id().equals(fault.field()))
                        .map(field -> words(field.label()) + ": ")
                        .findFirst()
                        .orElse("")
                + fault.in(consolePageContext.text());
    }

    private Optional<IntegrationRoute> stored() {
        return Optional.ofNullable(page.chosen());
    }

    /** Only from a sent form, so that a link cannot fill in another server. */
    private String typedOr(String parameter, Function<IntegrationRoute, String> ofStored, String usual) {
        return FacesContext.getCurrentInstance().isPostback()
                ? pageAddress.text(parameter)
                : stored().map(ofStored).orElse(usual);
    }
}
