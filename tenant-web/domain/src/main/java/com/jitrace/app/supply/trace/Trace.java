package com.jitrace.app.supply.trace;

import java.util.List;

/**
 * A trace as one organisation may see it.
 *
 * @param more whether stops were left out because the page is full; a trace from one of the last stops continues
 * @param deeper whether something follows after the deepest level
 */
public record Trace(String title, List<TraceNode> nodes, boolean more, boolean deeper) {
    /** Most stops on a page. */
    public static final int NODES_MAX = 200;

    public Trace {
        nodes = List.copyOf(nodes);
    }
}
