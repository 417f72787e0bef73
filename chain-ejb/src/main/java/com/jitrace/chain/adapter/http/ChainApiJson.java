package com.jitrace.chain.adapter.http;

import com.jitrace.chain.block.BlockBody;
import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Json;
import com.jitrace.chain.epoch.EpochDocument;
import com.jitrace.chain.epoch.EpochDocuments;
import com.jitrace.chain.gateway.CertifiedBlock;
import com.jitrace.chain.gateway.StateProof;
import com.jitrace.chain.merkle.Hash;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** The JSON of the read interface, in canonical form. */
final class ChainApiJson {
    private ChainApiJson() {}

    static CanonicalJson validators(Genesis genesis) {
        return CanonicalJson.EMPTY
                .with("chainId", genesis.chainId())
                .with("origin", genesis.origin())
                .with("quorum", genesis.quorum())
                .with(
                        "validators",
                        new Json.Array(genesis.validators().stream()
                                .<Json>map(v -> CanonicalJson.EMPTY
                                        .with("name", v.name())
                                        .with("vkey", v.text()))
                                .toList()));
    }

    static CanonicalJson genesis(Genesis genesis) {
        return validators(genesis).with("genesis", CanonicalJson.parse(genesis.canonical()));
    }

    /** The documents as the operators signed them, ascending; empty before the first settlement. */
    static CanonicalJson epochs(EpochDocuments epochs) {
        return CanonicalJson.EMPTY.with(
                "epochs",
                new Json.Array(epochs.documents().stream()
                        .<Json>map(EpochDocument::json)
                        .toList()));
    }

    /**
     * {@code {"block","body","certificate","firstIndex","height"}}. A body has up to 4 MiB, so its base64 is put between the other fields as bytes:
     * as a text in a tree it would take the memory several times over.
     */
    static byte[] block(CertifiedBlock block) {
        byte[] last = block.leaves().get(block.leaves().size() - 1);
        byte[] before =
                CanonicalJson.EMPTY.with("block", CanonicalJson.parse(last)).canonical();
        byte[] body = Base64.getEncoder().encode(BlockBody.encode(block.leaves()));
        byte[] after = CanonicalJson.EMPTY
                .with("certificate", block.certificate())
                .with("firstIndex", block.firstIndex())
                .with("height", block.height())
                .canonical();
        byte[] name = ascii(",\"body\":\"");
        byte[] end = ascii("\",");
        return ByteBuffer.allocate(before.length + name.length + body.length + end.length + after.length - 2)
                .put(before, 0, before.length - 1)
                .put(name)
                .put(body)
                .put(end)
                .put(after, 1, after.length - 1)
                .array();
    }

    /** {@code {"blocks":[…],"next"}} from blocks in their form above. */
    static byte[] blocks(List<byte[]> blocks, long next) {
        byte[] begin = ascii("{\"blocks\":[");
        byte[] end = ascii("],\"next\":" + next + "}");
        int commas = Math.max(0, blocks.size() - 1);
        ByteBuffer out = ByteBuffer.allocate(
                begin.length + blocks.stream().mapToInt(b -> b.length).sum() + commas + end.length);
        out.put(begin);
        for (int i = 0; i < blocks.size(); i++) {
            if (i > 0) {
                out.put((byte) ',');
            }
            out.put(blocks.get(i));
        }
        return out.put(end).array();
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    static CanonicalJson state(StateProof proof) {
        CanonicalJson bundle = CanonicalJson.EMPTY
                .with("blockLeaf", new String(proof.blockProof().leaf(), StandardCharsets.UTF_8))
                .with("checkpoint", proof.blockProof().checkpoint())
                .with("inclusion", Hash.joined(proof.blockProof().path()))
                .with("index", proof.blockProof().index())
                .with("key", proof.key())
                .with("path", Hash.joined(proof.path()));
        CanonicalJson valued = proof.value().map(v -> bundle.with("value", v)).orElse(bundle);
        CanonicalJson ended = proof.terminal()
                .map(t -> valued.with(
                        "end",
                        CanonicalJson.EMPTY
                                .with("path", t.path().hex())
                                .with("valueHash", t.valueHash().hex())))
                .orElse(valued);
        return proof.item().map(i -> ended.with("item", item(i))).orElse(ended);
    }

    private static CanonicalJson item(StateProof.ItemPath item) {
        CanonicalJson shape = CanonicalJson.EMPTY
                .with("index", item.index())
                .with("path", Hash.joined(item.path()))
                .with("ref", item.ref());
        Optional<CanonicalJson> value = item.value();
        return value.map(v -> shape.with("value", v)).orElse(shape);
    }
}
