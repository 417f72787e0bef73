package com.jitrace.app.exchange.route;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.grantor.AccessGrantor;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFault;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Lets an organisation's administrators make and change routes. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER})
public class IntegrationRouteService {
    static final int ROUTES_MAX = 20;

    public sealed interface Outcome {}

    public record Saved(String id) implements Outcome {}

    public record NotSaved(List<FieldFault> faults) implements Outcome {
        static NotSaved because(String field, String key, Object... arguments) {
            return new NotSaved(List.of(FieldFault.of(field, key, arguments)));
        }
    }

    private final UnitOfWork unitOfWork;
    private final IntegrationRouteControlService integrationRouteControlService;
    private final RouteFormValidator routeFormValidator;
    private final RouteApiKeyService routeApiKeyService;
    private final RouteSecretStore routeSecretStore;
    private final IntegrationRouteRepository integrationRouteRepository;

    @Inject
    IntegrationRouteService(
            UnitOfWork unitOfWork,
            IntegrationRouteControlService integrationRouteControlService,
            RouteFormValidator routeFormValidator,
            RouteApiKeyService routeApiKeyService,
            RouteSecretStore routeSecretStore,
            IntegrationRouteRepository integrationRouteRepository) {
        this.unitOfWork = unitOfWork;
        this.integrationRouteControlService = integrationRouteControlService;
        this.routeFormValidator = routeFormValidator;
        this.routeApiKeyService = routeApiKeyService;
        this.routeSecretStore = routeSecretStore;
        this.integrationRouteRepository = integrationRouteRepository;
    }

    /** @param id "" for a new route. Connector, place and table of a route stay, because its progress is theirs */
    public Outcome save(String id, IntegrationRouteForm form) {
        List<IntegrationRoute> all = integrationRouteControlService.all();
        RequestOrigin.requireRecentFactor();
        Optional<IntegrationRoute> stored =
                all.stream().filter(route -> route.id().equals(id)).findFirst();
        if (stored.isEmpty() && !id.isEmpty()) {
            return NotSaved.because("id", "routes.gone");
        }
        if (stored.isEmpty() && all.size() >= ROUTES_MAX) {
            return NotSaved.because("", "routes.form.too-many", ROUTES_MAX);
        }
        return integrationRouteControlService.kinds().stream()
                .filter(kind -> kind.connector().equals(form.connector())
                        && kind.place().name().equals(form.place()))
                .findFirst()
                .map(kind -> saveAs(kind, stored, form))
                .orElseGet(() -> NotSaved.because("connector", "routes.form.kind"));
    }

    private Outcome saveAs(IntegrationRouteKind kind, Optional<IntegrationRoute> stored, IntegrationRouteForm typed) {
        IntegrationRouteForm form = routeFormValidator.complete(
                kind,
                typed,
                stored.map(route -> routeSecretStore
                                .open(unitOfWork.user().organisation(), route)
                                .settings())
                        .orElse(Map.of()));
        if (stored.filter(route -> !route.connector().equals(kind.connector())
                        || route.place() != kind.place()
                        || !route.setting("table").equals(form.setting("table")))
                .isPresent()) {
            return NotSaved.because("connector", "routes.form.fixed");
        }
        List<FieldFault> faults = routeFormValidator.faults(kind, form);
        if (!faults.isEmpty()) {
            return new NotSaved(faults);
        }
        AccessGrantor grantor = routeApiKeyService.grantor();
        Optional<String> key = routeApiKeyService.choose(kind, form);
        if (key.isEmpty()) {
            return NotSaved.because(
                    "key", form.key().isEmpty() ? "routes.form.no-new-key" : "routes.form.key", kind.scope());
        }
        String id = stored.map(IntegrationRoute::id).orElseGet(unitOfWork::newId);
        return unitOfWork.inTransaction(() -> {
            routeSecretStore.save(id, kind, form.with(key.get(), form.settings()));
            integrationRouteRepository.setGrantor(id, grantor);
            integrationRouteControlService.noteSaved(id, form.name());
            return new Saved(id);
        });
    }
}
