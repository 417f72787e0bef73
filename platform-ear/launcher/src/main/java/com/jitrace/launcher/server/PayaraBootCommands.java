package com.jitrace.launcher.server;

import com.jitrace.launcher.settings.DatabaseSettings;
import com.jitrace.launcher.settings.LauncherSettings.DatabaseChoice.External;
import java.util.ArrayList;
import java.util.List;

/**
 * The configuration commands that Payara Micro runs at its start. They refer to the pool's login by environment variables, so that neither this
 * file nor the command line contains a secret. The data source is not an XA one: a transaction uses one database, and the server refuses a second
 * connection pool in it.
 */
final class PayaraBootCommands {
    private static final String LISTENER =
            "configs.config.server-config.network-config.network-listeners.network-listener.http-listener.";
    private static final String HTTP =
            "configs.config.server-config.network-config.protocols.protocol.http-listener.http.";
    private static final String COMPRESSED = "text/html,text/css,text/plain,text/xml,text/csv,text/javascript,"
            + "application/javascript,application/json,application/ld+json,application/problem+json,"
            + "application/linkset+json,application/xhtml+xml,application/manifest+json,application/wasm,"
            + "image/svg+xml";

    private PayaraBootCommands() {}

    /** The port opens last. Before that the server would answer 404 to everything, and a proxy would pass that on instead of asking another node. */
    static List<String> afterDeployment() {
        return List.of("set " + LISTENER + "enabled=true");
    }

    /** HTTP/2 stays enabled, because otherwise the body of a request that offers the upgrade never arrives. */
    static List<String> beforeBoot(String bind, int port, List<External> furtherServers) {
        List<String> commands = new ArrayList<>(List.of(
                "set " + LISTENER + "enabled=false",
                "set " + LISTENER + "address=" + bind,
                "set " + LISTENER + "port=" + port,
                "set " + HTTP + "compression=on",
                "set " + HTTP + "compressable-mime-type=" + COMPRESSED,
                "set " + HTTP + "compression-min-size-bytes=1024",
                "set " + HTTP + "server-header=false",
                // a lot or serial of GS1 may hold a slash
                "set " + HTTP + "encoded-slash-enabled=true",
                "set " + HTTP + "trace-enabled=false",
                "set " + HTTP + "comet-support-enabled=false"));
        commands.addAll(pool("jitrace", External.FIRST));
        furtherServers.forEach(server -> commands.addAll(pool("jitrace-" + server.number(), server.number())));
        return commands;
    }

    private static List<String> pool(String name, int server) {
        String property = "set resources.jdbc-connection-pool." + name + ".property.";
        return List.of(
                "create-jdbc-connection-pool --datasourceclassname=com.mysql.cj.jdbc.MysqlDataSource"
                        + " --restype=javax.sql.DataSource --steadypoolsize=8 --maxpoolsize=48 --poolresize=2 --wrapjdbcobjects=false"
                        + " --maxwait=10000 --isconnectvalidatereq=true --validateatmostonceperiod=1 --validationmethod=custom-validation"
                        + " --validationclassname=org.glassfish.api.jdbc.validation.JDBC40ConnectionValidation " + name,
                property + "user=${ENV=" + DatabaseSettings.name(server, "USER") + "}",
                property + "password=${ENV=" + DatabaseSettings.name(server, "PASSWORD") + "}",
                property + "url=${ENV=" + DatabaseSettings.name(server, "POOL_URL") + "}",
                "create-jdbc-resource --connectionpoolid=" + name + " jdbc/" + name);
    }
}
