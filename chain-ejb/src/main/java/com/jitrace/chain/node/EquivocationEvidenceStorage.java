package com.jitrace.chain.node;

import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/** Keeps evidence of equivocation over restarts. A validator that equivocated once may never do so again, so the evidence must not be lost. */
public interface EquivocationEvidenceStorage {
    /** The stored contents by name. */
    Map<String, byte[]> kept() throws IOException;

    /**
     * Stores the content durably; does nothing if the name exists already.
     *
     * @param name a file name without suffix
     */
    void keep(String name, byte[] content) throws IOException;

    /** A store in memory, which is lost when the process ends. */
    static EquivocationEvidenceStorage memory() {
        Map<String, byte[]> kept = new TreeMap<>();
        return new EquivocationEvidenceStorage() {
            @Override
            public Map<String, byte[]> kept() {
                return kept;
            }

            @Override
            public void keep(String name, byte[] content) {
                kept.putIfAbsent(name, content);
            }
        };
    }
}
