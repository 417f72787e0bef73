package com.jitrace.chain.simulation;

import com.jitrace.chain.checkpoint.CheckpointCertificate;
import com.jitrace.chain.checkpoint.CheckpointText;
import java.util.HashMap;
import java.util.Map;

/** Remembers every signed text and checks that the node never signs two roots for one size. */
final class Witness {
    private final Map<Long, CheckpointText> signed = new HashMap<>();
    private long signatures;
    private long appended;

    void signed(String note) {
        CheckpointText text = CheckpointCertificate.parse(note)
                .orElseThrow(() -> new BrokenPromise(Promise.C6, "signed what is no note: " + note))
                .checkpoint();
        signatures++;
        CheckpointText before = signed.putIfAbsent(text.size(), text);
        BrokenPromise.unless(
                before == null || before.equals(text),
                Promise.C6,
                "two roots for size " + text.size() + ": " + before + " and " + text);
    }

    void appended() {
        appended++;
    }

    long signatures() {
        return signatures;
    }

    /** Number of blocks that were ever appended. */
    long blocks() {
        return appended;
    }
}
