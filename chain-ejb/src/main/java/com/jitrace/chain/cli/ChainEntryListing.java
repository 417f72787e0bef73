package com.jitrace.chain.cli;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.gateway.CertifiedBlock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The entries of some blocks as lines of JSON. Those whose loss can harm somebody are listed; the others are counted by author and type. */
public final class ChainEntryListing {
    private static final Set<String> LISTED =
            Set.of("recall", "lift", "revoke", "key-revoke", "issue", "cancel", "stolen", "veto");
    private final List<CanonicalJson> listed = new ArrayList<>();
    private final Map<String, CanonicalJson> counted = new LinkedHashMap<>();

    /** In ascending order. */
    public void add(CertifiedBlock block) {
        for (CertifiedBlock.Batch batch : block.batches()) {
            for (Statement statement : batch.statements()) {
                CanonicalJson line = CanonicalJson.EMPTY
                        .with("author", batch.author())
                        .with("count", 1)
                        .with("time", block.time())
                        .with("type", statement.type());
                if (LISTED.contains(statement.type())) {
                    listed.add(line.with("body", statement.body()));
                } else {
                    counted.merge(
                            batch.author() + statement.type(),
                            line,
                            (before, latest) -> latest.with("count", before.whole("count") + 1));
                }
            }
        }
    }

    public List<String> lines() {
        return Stream.concat(listed.stream(), counted.values().stream())
                .map(CanonicalJson::toString)
                .toList();
    }

    boolean changesValidators() {
        return counted.values().stream().anyMatch(line -> line.text("type").equals("validators"));
    }
}
