package com.jitrace.chain.node;

import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.EquivocationStatement;
import com.jitrace.chain.entry.MalformedStatementException;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.validator.Equivocation;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Evidence that a validator signed two roots for one size, at most one for each key. Stored as the body of the {@code evidence} entry that brings
 * it onto the chain, under the SHA-256 of the vkey in hex.
 */
final class EquivocationStore {
    private static final System.Logger LOG = System.getLogger(EquivocationStore.class.getName());

    private final EquivocationEvidenceStorage store;
    private final Map<String, Equivocation> known = new ConcurrentHashMap<>();

    EquivocationStore(EquivocationEvidenceStorage store) {
        this.store = store;
        try {
            store.kept().forEach(this::read);
        } catch (IOException e) {
            LOG.log(Level.ERROR, "evidence that was kept cannot be read", e);
        }
    }

    private void read(String name, byte[] content) {
        try {
            CanonicalJson body = CanonicalJson.parse(content);
            VerificationKey vkey = VerificationKey.parse(body.text("vkey"))
                    .orElseThrow(() -> MalformedStatementException.form("vkey"));
            known.put(vkey.text(), new Equivocation(vkey, note(body, "first"), note(body, "second")));
        } catch (MalformedStatementException | IllegalStateException e) {
            LOG.log(Level.ERROR, "what was kept as " + name + " is no evidence: " + e.getMessage());
        }
    }

    private static String note(CanonicalJson body, String exhibit) {
        return body.get(exhibit)
                .filter(CanonicalJson.class::isInstance)
                .map(o -> ((CanonicalJson) o).text("note"))
                .orElseThrow(() -> MalformedStatementException.form(exhibit));
    }

    /**
     * Stores new evidence. A failed write is only logged: if the disk is broken, the next block cannot be written either, and that halts the node.
     */
    void add(Equivocation lie) {
        String vkey = lie.vkey().text();
        if (known.putIfAbsent(vkey, lie) != null) {
            return;
        }
        LOG.log(Level.ERROR, "{0} signed two roots for one size", lie.vkey().name());
        try {
            store.keep(
                    Hash.over(vkey.getBytes(StandardCharsets.UTF_8)).hex(),
                    new EquivocationStatement(vkey, exhibit(lie.first()), exhibit(lie.second()))
                            .body()
                            .canonical());
        } catch (IOException e) {
            LOG.log(Level.ERROR, "the evidence against " + lie.vkey().name() + " is not kept", e);
        }
    }

    private static EquivocationStatement.Exhibit exhibit(String note) {
        return new EquivocationStatement.Exhibit(note, Optional.empty());
    }

    List<Equivocation> all() {
        return List.copyOf(known.values());
    }
}
