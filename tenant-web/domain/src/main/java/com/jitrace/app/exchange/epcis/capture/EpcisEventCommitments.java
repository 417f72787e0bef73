package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.exchange.epcis.format.EpcisEventHash;
import com.jitrace.app.exchange.epcis.format.ValidatedEpcisEvent;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.MerkleLogTree;
import com.jitrace.chain.merkle.SaltedOpening;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** The salted commitments to the events of one capture (docs/spec/epcis.md). */
record EpcisEventCommitments(String seed) {
    byte[] salt(int index) {
        return Arrays.copyOf(
                Hash.over((seed + " " + index).getBytes(StandardCharsets.UTF_8)).bytes(), SaltedOpening.SALT_BYTES);
    }

    List<Hash> leaves(List<ValidatedEpcisEvent> events) {
        return IntStream.range(0, events.size())
                .mapToObj(index -> leaf(index, events.get(index)))
                .toList();
    }

    private Hash leaf(int index, ValidatedEpcisEvent event) {
        CanonicalJson value = CanonicalJson.EMPTY
                .with("body", EpcisEventHash.sha256(event.text()))
                .with("event", event.hash());
        return MerkleLogTree.leafHash(
                new SaltedOpening(salt(index), value.canonical()).commitment().bytes());
    }
}
