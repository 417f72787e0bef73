package com.jitrace.acceptance;

import com.jitrace.chain.wiring.MemberFolderCreator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Sets up a second web node as the manual says. */
final class WebNodes {
    static final String HOST = "127.0.0.1";

    private WebNodes() {}

    /** Joins the chain as a follower. The first of the others must be stopped if it was alone. */
    static void join(Path home, List<Path> others) throws IOException {
        MemberFolderCreator.Joined joined = MemberFolderCreator.join(home, others.getFirst());
        for (Path other : others) {
            MemberFolderCreator.tell(other, joined.vkey().name(), joined.order(), joined.peer());
        }
    }

    /** The settings of a node that shares the embedded database and the key of the one that runs in this folder. */
    static Map<String, String> sharing(Path first) throws IOException {
        return Map.of(
                "JITRACE_DB_URL",
                        Files.readString(first.resolve("run/database")).strip(),
                "JITRACE_DB_ADMIN_USER", "jitrace_admin",
                "JITRACE_DB_ADMIN_PASSWORD",
                        Files.readString(first.resolve("keys/database-administrator.password"))
                                .strip(),
                "JITRACE_DB_USER", "jitrace_app",
                "JITRACE_DB_PASSWORD",
                        Files.readString(first.resolve("keys/database-pool.password"))
                                .strip(),
                "JITRACE_KEK_FILE", first.resolve("keys/kek").toString(),
                "JITRACE_DEMO", "false");
    }

    /** The manual's settings for nginx. All requests come from one address, so scans and REST calls are spread by their ids. */
    static String proxySettings(int port, int first, int second) throws IOException {
        return "map $uri $spread { ~^/(api|01|c)/ $request_id; default console; }\n"
                + OperatorManual.AVAILABILITY
                        .blockWith("upstream")
                        .replace("443 ssl", HOST + ":" + port)
                        .replace("hash $remote_addr", "hash $spread")
                        .replace("web1.internal:8080", HOST + ":" + first)
                        .replace("web2.internal:8080", HOST + ":" + second);
    }

    /** Prints the lines of these nodes' logs that name a long wait. */
    static void printLongWaits(Path... homes) throws IOException {
        for (Path home : homes) {
            try (Stream<Path> logs = Files.list(home.resolve("log"))) {
                for (Path log : logs.filter(file -> file.toString().endsWith(".log"))
                        .sorted()
                        .toList()) {
                    Files.readAllLines(log).stream()
                            .filter(line -> line.contains("; it waits for "))
                            .forEach(line ->
                                    System.out.println(home.getFileName() + "/" + log.getFileName() + ": " + line));
                }
            }
        }
    }
}
