package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.chain.gateway.ChainGateway;
import jakarta.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;

/** The log as the public interface of the chain shows it: one text for each signed batch, with its header and its entries. */
final class PublicLog {

    private final List<String> batches = new ArrayList<>();
    private final List<JsonObject> leaves = new ArrayList<>();

    private PublicLog() {}

    static long height() {
        return TestApplication.running().the(ChainGateway.class).head().height();
    }

    /** The blocks after this height. */
    static PublicLog after(long height) {
        ChainGateway chain = TestApplication.running().the(ChainGateway.class);
        List<String> texts = LongStream.rangeClosed(height + 1, height())
                .boxed()
                .flatMap(at -> chain.blocks(at, 1).getFirst().leaves().stream())
                .map(leaf -> new String(leaf, StandardCharsets.UTF_8))
                .toList();
        PublicLog log = new PublicLog();
        for (String text : texts) {
            JsonObject leaf = JsonFactory.read(text);
            log.leaves.add(leaf);
            String type = leaf.getString("t");
            if (type.equals("batch")) {
                log.batches.add(text);
            } else if (!type.equals("block")) {
                int last = log.batches.size() - 1;
                log.batches.set(last, log.batches.get(last) + "\n" + text);
            }
        }
        return log;
    }

    boolean contains(String text) {
        return batches.stream().anyMatch(batch -> batch.contains(text));
    }

    /** Everything in the log that identifies a party: its id, its keys, the commitment to its name. */
    Set<String> marksOf(String party) {
        Set<String> marks = new TreeSet<>(List.of(party));
        for (JsonObject leaf : leaves) {
            JsonObject body = leaf.getJsonObject("body");
            if (leaf.getString("t").equals("party") && body.getString("party").equals(party)) {
                for (String name : List.of("key", "pub", "nameCommit")) {
                    assertThat(body.containsKey(name)).as(name + " in " + body).isTrue();
                    marks.add(body.getString(name));
                }
            }
        }
        assertThat(marks).as("the party stands in the log").hasSizeGreaterThan(1);
        return marks;
    }

    /** Checks that no batch identifies both parties, and returns how many identify one of them. */
    long apart(Set<String> first, Set<String> second) {
        assertThat(first).doesNotContainAnyElementsOf(second);
        long ofOne = 0;
        for (String batch : batches) {
            boolean ofFirst = first.stream().anyMatch(batch::contains);
            boolean ofSecond = second.stream().anyMatch(batch::contains);
            assertThat(ofFirst && ofSecond).as(batch).isFalse();
            ofOne += ofFirst || ofSecond ? 1 : 0;
        }
        return ofOne;
    }
}
