package com.jitrace.launcher.placement;

import com.jitrace.launcher.database.AdditionalDatabaseServer;
import com.jitrace.launcher.database.DatabaseAdminAccess;
import com.jitrace.launcher.home.DataFolder;
import com.jitrace.launcher.home.ScratchFolder;
import com.jitrace.launcher.settings.LauncherSettings;
import com.jitrace.launcher.settings.LauncherSettings.DatabaseChoice.External;
import com.jitrace.launcher.trouble.StartFailedException;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** {@code servers} and {@code move}. A refusal or a failure is a {@link StartFailedException} with one line that says why. */
public final class DatabasePlacementCommands {
    private interface Work {
        void run(DatabaseServerList servers) throws SQLException;
    }

    private DatabasePlacementCommands() {}

    /** Lists each server with its organisations. */
    public static void list(LauncherSettings settings, Consumer<String> say) {
        run(settings, servers -> {
            List<OrganisationPlacement> all = new PlacementTable(servers).all();
            Set<Integer> numbers = new TreeSet<>(servers.numbers());
            all.forEach(placement -> numbers.add(placement.server()));
            for (int server : numbers) {
                List<OrganisationPlacement> here =
                        all.stream().filter(one -> one.server() == server).toList();
                say.accept("server " + server + ", organisations: " + here.size() + ", " + state(servers, server));
                here.forEach(placement -> say.accept(line(placement)));
            }
        });
    }

    private static String state(DatabaseServerList servers, int server) {
        try {
            servers.connection(server);
            return "up at " + servers.access(server).url();
        } catch (StartFailedException e) {
            return "DOWN: " + e.getMessage();
        }
    }

    private static String line(OrganisationPlacement placement) {
        String move = switch (placement.stage()) {
            case SETTLED -> "";
            case COPYING -> " (paused, moving to server " + placement.otherServer() + ")";
            case COPIED -> " (paused, arriving from server " + placement.otherServer() + ")";
            case CLEANING -> " (a copy on server " + placement.otherServer() + " is still to be dropped)";
        };
        return "  " + placement.id() + "  " + (placement.name().isEmpty() ? "(not admitted)" : placement.name()) + move;
    }

    /** @param organisation its name or id */
    public static void move(LauncherSettings settings, String organisation, int server, Consumer<String> say) {
        run(settings, servers -> new OrganisationDatabaseMover(servers, say).move(organisation, server));
    }

    private static void run(LauncherSettings settings, Work work) {
        if (!(settings.database() instanceof External) && !DataFolder.inUse(settings.home())) {
            throw new StartFailedException("The embedded database does not run: start JiTrace first");
        }
        try (ScratchFolder scratch = ScratchFolder.create();
                DatabaseServerList servers = new DatabaseServerList(
                        DatabaseAdminAccess.ofRunning(settings, scratch.path()),
                        AdditionalDatabaseServer.all(settings, scratch.path()))) {
            work.run(servers);
        } catch (SQLException e) {
            throw new StartFailedException(
                    "A database server failed: " + DatabaseServerList.reason(e)
                            + ". Run the command again when it works",
                    e);
        }
    }
}
