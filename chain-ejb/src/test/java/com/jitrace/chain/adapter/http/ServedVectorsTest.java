package com.jitrace.chain.adapter.http;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Json;
import com.jitrace.chain.gateway.EntryProof;
import com.jitrace.chain.gateway.StateProof;
import com.jitrace.chain.ledger.LedgerState;
import com.jitrace.chain.ledger.StateOverlay;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.ItemMerkleTree;
import com.jitrace.chain.merkle.MerkleLogTree;
import com.jitrace.chain.merkle.StateMerkleTree;
import com.jitrace.chain.vectors.FixedChain;
import com.jitrace.chain.vectors.VectorFile;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Compares served state bundles and a tlog-proof with the bytes in docs/spec/vectors. */
class ServedVectorsTest {
    private final FixedChain chain = new FixedChain();
    private final LedgerState state = chain.state.state();

    private EntryProof proof(int index) {
        List<Hash> hashes = chain.leaves.stream().map(MerkleLogTree::leafHash).toList();
        return new EntryProof(
                index,
                chain.leaves.get(index),
                MerkleLogTree.inclusion(hashes, index),
                chain.certificate().note());
    }

    private CanonicalJson bundle(String key, Optional<StateProof.ItemPath> item) {
        Optional<CanonicalJson> value = state.value(key);
        StateMerkleTree.Path path = StateMerkleTree.path(state, StateOverlay.path(key));
        Optional<StateProof.OtherLeaf> end = value.isPresent()
                ? Optional.empty()
                : path.end().map(e -> new StateProof.OtherLeaf(e.path(), e.valueHash()));
        return ChainApiJson.state(
                new StateProof(key, value, path.siblings(), end, item, proof(chain.leaves.size() - 1)));
    }

    private CanonicalJson item(int index) {
        ItemMerkleTree.Path path = ItemMerkleTree.path(state, FixedChain.REF, FixedChain.COUNT, index);
        Optional<CanonicalJson> value = Optional.of(path.value())
                .filter(v -> !v.isEmpty())
                .map(v -> CanonicalJson.parse(v.getBytes(StandardCharsets.UTF_8)));
        return bundle(
                "batch." + FixedChain.REF,
                Optional.of(new StateProof.ItemPath(FixedChain.REF, index, value, path.siblings())));
    }

    @Test
    void bundlesAndAProof() throws Exception {
        List<Json> bundles = List.of(
                item(3),
                item(99),
                bundle("party." + FixedChain.BRAND, Optional.empty()),
                bundle("party." + FixedChain.id("nobody"), Optional.empty()),
                bundle("batch.ZZZZZ", Optional.empty()));
        VectorFile.holds(
                "served",
                CanonicalJson.EMPTY
                        .with("bundles", VectorFile.list(bundles))
                        .with("entry", VectorFile.text(chain.leaves.get(1)))
                        .with("tlogProof", proof(1).text()));
    }
}
