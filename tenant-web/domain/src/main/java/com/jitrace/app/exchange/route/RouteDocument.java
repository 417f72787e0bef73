package com.jitrace.app.exchange.route;

/**
 * A file or document as it has come.
 *
 * @param id of its receipt
 * @param arrival a hash that is the same when a run is repeated, and another when the sender tries again
 * @param content a delivery or an order as JSON, the id of a staged table, or ""
 */
public record RouteDocument(String id, String name, String arrival, String content) {
    private static final int NAME_CHARACTERS_MAX = 200;

    public RouteDocument {
        name = IntegrationRouteFault.cut(name, NAME_CHARACTERS_MAX);
    }

    public boolean isFile() {
        return !content.startsWith("{");
    }
}
