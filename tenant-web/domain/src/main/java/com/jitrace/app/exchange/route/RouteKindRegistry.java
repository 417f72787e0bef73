package com.jitrace.app.exchange.route;

import com.jitrace.app.exchange.route.IntegrationRouteField.Input;
import com.jitrace.app.exchange.route.IntegrationRouteKind.Work;
import com.jitrace.app.extension.ConnectorDescription;
import com.jitrace.app.extension.InstalledConnectorRegistry;
import com.jitrace.app.goods.movement.step.ImportableMovementKind;
import com.jitrace.app.text.BilingualText;
import com.jitrace.spi.connector.FileConnector;
import com.jitrace.spi.connector.HookConnector;
import com.jitrace.spi.connector.PollConnector;
import com.jitrace.spi.connector.ShopConnector;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The kinds of route: those of the installed connectors, and tables and EPCIS, which the platform reads and writes itself. */
@ApplicationScoped
public class RouteKindRegistry {
    private static final IntegrationRouteField ADDRESS = IntegrationRouteField.mandatory("address", Input.LINE);
    private static final IntegrationRouteField ON_FAULT =
            IntegrationRouteField.choice("on-fault", List.of("nothing", "rest"));

    private final List<IntegrationRouteKind> kinds = new ArrayList<>();

    @Inject
    RouteKindRegistry(InstalledConnectorRegistry installedConnectorRegistry) {
        List<RouteTransportKind> in =
                List.of(RouteTransportKind.FOLDER, RouteTransportKind.SFTP, RouteTransportKind.HOOK);
        List<RouteTransportKind> out = List.of(RouteTransportKind.FOLDER, RouteTransportKind.SFTP);
        addOwn(
                "tables-in",
                Work.TABLES_IN,
                in,
                IntegrationRouteField.choice("act", ImportableMovementKind.allWritten()),
                ON_FAULT,
                IntegrationRouteField.optional("ignore", Input.LINE),
                IntegrationRouteField.optional("step", Input.LINE),
                IntegrationRouteField.optional("charset", Input.LINE));
        addOwn(
                "tables-out",
                Work.TABLES_OUT,
                out,
                IntegrationRouteField.choice("table", List.of("movements", "stock")),
                IntegrationRouteField.choice("format", List.of("csv", "xlsx")));
        addOwn("epcis-in", Work.EPCIS_IN, in, ON_FAULT);
        addOwn("epcis-out", Work.EPCIS_OUT, out, IntegrationRouteField.choice("format", List.of("json", "xml")));
        for (ConnectorDescription connector : installedConnectorRegistry.all()) {
            Stream.of(RouteTransportKind.values())
                    .filter(place -> serves(connector, place))
                    .forEach(place -> add(connector, place));
        }
    }

    List<IntegrationRouteKind> all() {
        return List.copyOf(kinds);
    }

    /** @throws IntegrationRouteException if the operator has removed its connector */
    public IntegrationRouteKind of(IntegrationRoute route) {
        return kinds.stream()
                .filter(kind -> kind.connector().equals(route.connector()) && kind.place() == route.place())
                .findFirst()
                .orElseThrow(() -> new IntegrationRouteException("routes.no-connector", route.connector()));
    }

    private static boolean serves(ConnectorDescription connector, RouteTransportKind place) {
        return switch (place) {
            case FOLDER, SFTP -> connector.is(FileConnector.class);
            case HTTP -> connector.is(PollConnector.class);
            case HOOK -> connector.is(FileConnector.class) || connector.is(HookConnector.class);
        };
    }

    private void addOwn(String id, Work work, List<RouteTransportKind> places, IntegrationRouteField... own) {
        for (RouteTransportKind place : places) {
            kinds.add(new IntegrationRouteKind(
                    id,
                    place,
                    BilingualText.of("routes.name." + id),
                    BilingualText.of("routes.help." + id),
                    work,
                    Stream.concat(fieldsOf(place).stream(), Stream.of(own)).toList()));
        }
    }

    private void add(ConnectorDescription connector, RouteTransportKind place) {
        boolean shop = connector.is(ShopConnector.class);
        List<IntegrationRouteField> fields = new ArrayList<>();
        if (place == RouteTransportKind.HTTP || shop) {
            fields.add(ADDRESS);
        }
        connector
                .settings()
                .forEach(one -> fields.add(new IntegrationRouteField(
                        one.id(),
                        connector.text(one.id()),
                        one.secret() ? Input.SECRET : Input.LINE,
                        one.required(),
                        List.of())));
        if (place != RouteTransportKind.HOOK || !connector.is(HookConnector.class)) {
            fields.addAll(fieldsOf(place));
        } else if (connector.is(PollConnector.class) && shop) {
            fields.addAll(fieldsOf(RouteTransportKind.HTTP));
        }
        fields.addAll(
                shop
                        ? List.of(IntegrationRouteField.optional("products", Input.PAIRS))
                        : List.of(
                                IntegrationRouteField.optional("region", Input.LINE),
                                IntegrationRouteField.optional("partners", Input.PAIRS)));
        kinds.add(new IntegrationRouteKind(
                connector.id(),
                place,
                connector.text("name"),
                connector.text("help"),
                shop ? Work.ORDERS : Work.DELIVERIES,
                List.copyOf(fields)));
    }

    private static List<IntegrationRouteField> fieldsOf(RouteTransportKind place) {
        return switch (place) {
            case FOLDER -> List.of();
            case SFTP ->
                List.of(
                        IntegrationRouteField.mandatory("sftp-address", Input.LINE),
                        IntegrationRouteField.optional("sftp-host-key", Input.LINE),
                        IntegrationRouteField.optional("sftp-password", Input.SECRET),
                        IntegrationRouteField.optional("sftp-private-key", Input.SECRET_LINES));
            case HTTP -> List.of(IntegrationRouteField.optional("since", Input.LINE));
            case HOOK -> List.of(IntegrationRouteField.mandatory("hook-secret", Input.SECRET));
        };
    }
}
