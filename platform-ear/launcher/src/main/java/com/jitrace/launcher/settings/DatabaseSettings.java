package com.jitrace.launcher.settings;

import com.jitrace.launcher.settings.LauncherSettings.DatabaseChoice;
import com.jitrace.launcher.settings.LauncherSettings.DatabaseChoice.External;
import com.jitrace.launcher.settings.LauncherSettings.Login;
import com.jitrace.launcher.trouble.StartFailedException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the settings of the database servers: JITRACE_DB_URL and its companions for the first, JITRACE_DB_2_URL and so on for further ones. */
public final class DatabaseSettings {
    private static final int SERVERS_MAX = 64;
    private static final Pattern NUMBERED = Pattern.compile("JITRACE_DB_([1-9][0-9]?)_(.+)");

    private final UnaryOperator<String> lookUp;
    private final Path root;

    DatabaseSettings(UnaryOperator<String> lookUp, Path root) {
        this.lookUp = lookUp;
        this.root = root;
    }

    public static String name(int server, String setting) {
        return "JITRACE_DB_" + (server == External.FIRST ? "" : server + "_") + setting;
    }

    /** For a further server's setting, the same one of the first server; any other name stays as it is. */
    static String withoutNumber(String name) {
        Matcher parts = NUMBERED.matcher(name);
        int server = parts.matches() ? Integer.parseInt(parts.group(1)) : 0;
        return server > External.FIRST && server <= SERVERS_MAX ? name(External.FIRST, parts.group(2)) : name;
    }

    DatabaseChoice first() {
        return url(External.FIRST).isEmpty() ? new DatabaseChoice.Embedded() : external(External.FIRST);
    }

    List<External> further() {
        Map<String, Integer> numbers = new HashMap<>(Map.of(url(External.FIRST), External.FIRST));
        List<External> further = new ArrayList<>();
        for (int server = External.FIRST + 1; server <= SERVERS_MAX; server++) {
            if (!url(server).isEmpty()) {
                Integer same = numbers.put(url(server), server);
                if (same != null) {
                    throw new StartFailedException(name(server, "URL") + " and " + name(same, "URL")
                            + " name the same server: correct one of them");
                }
                further.add(external(server));
            }
        }
        return List.copyOf(further);
    }

    private String url(int server) {
        return lookUp.apply(name(server, "URL"));
    }

    private External external(int server) {
        return new External(
                server,
                url(server),
                new Login(needed(server, "ADMIN_USER"), needed(server, "ADMIN_PASSWORD")),
                new Login(needed(server, "USER"), needed(server, "PASSWORD")),
                Optional.of(lookUp.apply(name(server, "CA")))
                        .filter(file -> !file.isEmpty())
                        .map(root::resolve));
    }

    private String needed(int server, String setting) {
        String value = lookUp.apply(name(server, setting));
        if (value.isEmpty()) {
            throw new StartFailedException(name(server, setting) + " is missing: with " + name(server, "URL")
                    + " the logins of the administrator and of the pool are needed too");
        }
        return value;
    }
}
