package com.jitrace.app.exchange.route.transport;

import com.jitrace.app.exchange.route.IntegrationRoute;
import com.jitrace.app.exchange.route.IntegrationRouteException;
import com.jitrace.app.exchange.route.RouteFolders;
import com.jitrace.app.exchange.route.RouteTransportKind;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.outbound.OutboundException;
import com.jitrace.app.outbound.OutboundGuard;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Opens the folders of a route for the time of one piece of work. */
@ApplicationScoped
public class IntegrationRouteFolderOpener {
    @FunctionalInterface
    public interface FileWork<T> {
        T run(RouteFiles files) throws IOException;
    }

    /** By route. Servers lock out clients that often leave before they sign in, so a host key's type is searched for only once. */
    private final Map<String, String> hostKeyTypes = new ConcurrentHashMap<>();

    private final RouteFolders folders;
    private final OutboundGuard guard;
    private final CurrentUser user;

    @Inject
    IntegrationRouteFolderOpener(RouteFolders folders, OutboundGuard guard, CurrentUser user) {
        this.folders = folders;
        this.guard = guard;
        this.user = user;
    }

    public <T> T open(IntegrationRoute route, FileWork<T> work) {
        try {
            if (route.place() == RouteTransportKind.FOLDER) {
                return work.run(new RouteFiles(
                        Files.createDirectories(folders.of(user.required().organisation(), route.id()))));
            }
            try (SftpConnection connection = new SftpConnection(route, hostKeyTypes.getOrDefault(route.id(), ""))) {
                RouteFiles files = new RouteFiles(connection.connect(guard));
                hostKeyTypes.put(route.id(), connection.keyType());
                return work.run(files);
            }
        } catch (OutboundException e) {
            throw new IntegrationRouteException(e.reason().textKey());
        } catch (IOException | UncheckedIOException e) {
            throw new IntegrationRouteException(
                    "routes.files-failed",
                    e.getClass().getSimpleName() + ": "
                            + String.valueOf(e.getMessage())
                                    .replace(folders.root().toString(), "exchange"));
        }
    }
}
