package com.jitrace.chain.wiring;

import com.jitrace.chain.adapter.http.ChainReadAccess;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The settings that a node needs before it starts.
 *
 * @param home data folder; the chain is in {@code home/chain}, the operators' seeds of a demo chain in {@code home/operators}
 * @param origin first line of every checkpoint, used only when a chain is created
 * @param create whether to create a chain if there is none
 * @param operators number of operators' keys for a new chain; more than half of them must sign
 * @param seen height that the application's database has seen as certified: the node signs nothing up to it. 0 if none is known
 */
public record NodeSettings(Path home, String origin, boolean create, int operators, long seen) {
    private static final String ORIGIN = "jitrace.local/demo";
    private static final int OPERATORS_MAX = 9;

    public NodeSettings {
        if (operators < 1 || operators > OPERATORS_MAX) {
            throw new IllegalArgumentException(
                    "JITRACE_CHAIN_OPERATORS is 1 to " + OPERATORS_MAX + ", not: " + operators);
        }
    }

    /** Settings for a chain with one operator. */
    public NodeSettings(Path home, String origin, boolean create) {
        this(home, origin, create, 1);
    }

    /** Settings without a database that knows the chain. */
    public NodeSettings(Path home, String origin, boolean create, int operators) {
        this(home, origin, create, operators, 0);
    }

    /** Opens the chain in this folder, or creates one with one operator. */
    public static NodeSettings at(Path home) {
        return new NodeSettings(home, ORIGIN, true);
    }

    /**
     * Reads JITRACE_HOME, JITRACE_CHAIN_ORIGIN, JITRACE_CHAIN_CREATE, JITRACE_CHAIN_OPERATORS and JITRACE_CHAIN_SEEN. System properties (jitrace.home …) take
     * precedence over the environment.
     */
    public static NodeSettings read(Properties properties, Map<String, String> environment) {
        return new NodeSettings(
                Path.of(value(properties, environment, "JITRACE_HOME", "work")),
                value(properties, environment, "JITRACE_CHAIN_ORIGIN", ORIGIN),
                Boolean.parseBoolean(value(properties, environment, "JITRACE_CHAIN_CREATE", "true")),
                Integer.parseInt(value(properties, environment, "JITRACE_CHAIN_OPERATORS", "2")),
                Long.parseLong(value(properties, environment, "JITRACE_CHAIN_SEEN", "0")));
    }

    /** Reads JITRACE_CHAIN_CLOSED. The chain is closed unless it is false, because an open one shows every brand's sales to anybody. */
    public static ChainReadAccess readAccess(Properties properties, Map<String, String> environment) {
        return switch (value(properties, environment, "JITRACE_CHAIN_CLOSED", "true")) {
            case "false" -> ChainReadAccess.ANYBODY;
            case "true" -> new AdmittedAuditors(read(properties, environment).home(), Clock.systemUTC());
            default -> throw new IllegalArgumentException("JITRACE_CHAIN_CLOSED is true or false");
        };
    }

    private static String value(Properties properties, Map<String, String> environment, String name, String otherwise) {
        String property = name.toLowerCase(Locale.ROOT).replace('_', '.');
        return properties.getProperty(property, environment.getOrDefault(name, otherwise));
    }

    /**
     * The data folders of several validators on this machine: this one, then {@code validators/2}, {@code validators/3}, … inside it.
     *
     * @param count number of validators, including this one
     */
    public List<Path> homesBeside(int count) {
        return Stream.concat(
                        Stream.of(home),
                        IntStream.rangeClosed(2, count)
                                .mapToObj(i -> home.resolve("validators").resolve(String.valueOf(i))))
                .toList();
    }

    public Path chainFolder() {
        return home.resolve("chain");
    }

    public Path operatorsFolder() {
        return home.resolve("operators");
    }
}
