package com.jitrace.app.exchange.route;

import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.grantor.AccessGrantor;
import java.util.List;
import java.util.Map;

/**
 * A standing connection to another system.
 *
 * @param settings with the secrets only after {@link RouteSecretStore#open}
 * @param key the id of the API key in whose name it works
 */
public record IntegrationRoute(
        String id,
        String name,
        String connector,
        RouteTransportKind place,
        Map<String, String> settings,
        String key,
        AccessGrantor grantor,
        int everyMinutes,
        RunState state) {
    /**
     * Times are milliseconds since 1970.
     *
     * @param progress where the next run goes on; "" at first
     * @param failures of the last runs in a row
     * @param faults why the last run failed
     */
    public record RunState(
            boolean paused,
            String progress,
            long ranAt,
            long dueAt,
            long leaseUntil,
            int failures,
            List<IntegrationRouteFault> faults) {}

    public String setting(String field) {
        return settings.getOrDefault(field, "");
    }

    /** A hook polls too if it has a first day, to find what the sender failed to deliver. */
    public boolean polls() {
        return place == RouteTransportKind.HTTP
                || (place == RouteTransportKind.HOOK && !setting("since").isEmpty());
    }

    /** What a setting with lines like {@code 10042 = Harbour Wines} makes of a value; itself if no line has it. */
    public String translate(String field, String value) {
        return setting(field)
                .lines()
                .map(line -> line.split("=", 2))
                .filter(pair -> pair.length == 2 && pair[0].strip().equalsIgnoreCase(value))
                .map(pair -> pair[1].strip())
                .findFirst()
                .orElse(value);
    }

    /** The id of the receipt for a file or a document. */
    public String receiptId(String document) {
        return SecretTokens.sha256(id + "/" + document);
    }

    /** The settings may hold secrets. */
    @Override
    public String toString() {
        return "route " + id;
    }
}
