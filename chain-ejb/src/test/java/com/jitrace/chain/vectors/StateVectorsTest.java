package com.jitrace.chain.vectors;

import static com.jitrace.chain.vectors.VectorFile.hexes;
import static com.jitrace.chain.vectors.VectorFile.list;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.Json;
import com.jitrace.chain.ledger.StateOverlay;
import com.jitrace.chain.merkle.DomainSeparationTag;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.ItemMerkleTree;
import com.jitrace.chain.merkle.MerkleLogTree;
import com.jitrace.chain.merkle.StateMerkleTree;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Both state trees and histories, compared with docs/spec/vectors. */
class StateVectorsTest {
    private static final String ISSUED = "{\"h\":\"\",\"n\":0,\"s\":\"issued\"}";

    private final Map<StateMerkleTree.Place, StateMerkleTree.Node> nodes = new HashMap<>();

    private Optional<StateMerkleTree.Node> node(StateMerkleTree.Place place) {
        return Optional.ofNullable(nodes.get(place));
    }

    @Test
    void presenceAndAbsenceInTheUpperTree() throws Exception {
        List<CanonicalJson> writes = new ArrayList<>();
        List<String> keys = List.of(
                "licence.L1",
                "party.B1",
                "party." + FixedChain.BRAND,
                "batch." + FixedChain.REF,
                "operators",
                "party.B1");
        for (int i = 0; i < keys.size(); i++) {
            CanonicalJson value = i == 0
                    ? CanonicalJson.EMPTY
                            .with("brand", "B1")
                            .with("granted", 1000)
                            .with("issued", 0)
                            .with("until", 1_893_456_000_000L)
                    : CanonicalJson.EMPTY.with("key", "k" + i).with("kind", "brand");
            value = i == 1 ? value.with("key", "k1") : value;
            nodes.putAll(StateMerkleTree.write(
                    this::node, new TreeMap<>(Map.of(StateOverlay.path(keys.get(i)), StateOverlay.valueHash(value)))));
            writes.add(CanonicalJson.EMPTY
                    .with("key", keys.get(i))
                    .with("value", value)
                    .with("path", StateOverlay.path(keys.get(i)).hex())
                    .with("valueHash", StateOverlay.valueHash(value).hex())
                    .with("root", StateMerkleTree.root(this::node).hex()));
        }
        // roots after one and two keys, computed by the independent implementation in Python
        assertThat(writes.get(0).text("root"))
                .isEqualTo("2161279455af336c2e14154ff6ccf064ccd899c36ccb642ce951007b37ad233b");
        assertThat(writes.get(1).text("root"))
                .isEqualTo("308ae207a9ede7f4faf366c060f40a40a7ee59bea03e79e8c2f50736d72a9bde");
        List<CanonicalJson> absent = IntStream.range(0, 8)
                .mapToObj(i -> proof("party." + FixedChain.id("stranger " + i)))
                .toList();
        VectorFile.holds(
                "state",
                CanonicalJson.EMPTY
                        .with("writes", list(writes))
                        .with(
                                "present",
                                list(keys.subList(0, 5).stream()
                                        .map(this::proof)
                                        .toList()))
                        .with("absent", list(absent)));
    }

    private CanonicalJson proof(String key) {
        StateMerkleTree.Path path = StateMerkleTree.path(this::node, StateOverlay.path(key));
        CanonicalJson proof = CanonicalJson.EMPTY.with("key", key).with("siblings", hexes(path.siblings()));
        return path.end()
                .map(end -> proof.with(
                        "end",
                        CanonicalJson.EMPTY
                                .with("path", end.path().hex())
                                .with("valueHash", end.valueHash().hex())))
                .orElse(proof);
    }

    @Test
    void rangesInItemTrees() throws Exception {
        String pallet = CanonicalJson.EMPTY
                .with("h", "00".repeat(32))
                .with("n", 2)
                .with("s", "released")
                .with("u", "0f".repeat(16))
                .toString();
        CanonicalJson large =
                tree(10_000_000, List.of("1000-10999"), pallet, List.of(0, 999, 1000, 5000, 10_999, 9_999_999));
        // roots computed by the independent implementation in Python
        assertThat(large.text("issuedRoot"))
                .isEqualTo("99d78fd1b72d419a9e9e1078b2822f379002666753a3524cae952ba9de431d6d");
        assertThat(large.text("root")).isEqualTo("288d212143ebbd2aca8d291f3d882e8b53dc2476f2ef5a0f17af4eb06f5ebff6");
        VectorFile.holds(
                "items",
                CanonicalJson.EMPTY.with(
                        "trees",
                        list(List.of(
                                tree(1, List.of("0"), pallet, List.of(0)),
                                tree(2, List.of("1"), pallet, List.of(0, 1)),
                                tree(100, List.of("3-5,7,90-99", "0-99", "50"), pallet, List.of(0, 5, 6, 50, 99)),
                                large))));
    }

    private static CanonicalJson tree(int count, List<String> ranges, String value, List<Integer> indices) {
        Map<ItemMerkleTree.Place, ItemMerkleTree.Node> nodes = new HashMap<>();
        ItemMerkleTree.Written written = ItemMerkleTree.fresh("T", count, ISSUED);
        nodes.putAll(written.nodes());
        CanonicalJson tree = CanonicalJson.EMPTY
                .with("count", count)
                .with("issued", ISSUED)
                .with("issuedRoot", written.root().hex());
        List<CanonicalJson> writes = new ArrayList<>();
        for (int i = 0; i < ranges.size(); i++) {
            String written1 = value.replace("\"n\":2", "\"n\":" + (2 + i));
            ItemMerkleTree.Spans spans = new ItemMerkleTree.Spans();
            IndexRanges.parse(ranges.get(i)).ranges().forEach(r -> spans.add(r.first(), r.last(), written1));
            written = ItemMerkleTree.write(place -> at(nodes, place), "T", count, spans);
            nodes.putAll(written.nodes());
            writes.add(CanonicalJson.EMPTY
                    .with("ranges", ranges.get(i))
                    .with("value", written1)
                    .with("root", written.root().hex()));
        }
        List<CanonicalJson> proofs = indices.stream()
                .map(i -> ItemMerkleTree.path(place -> at(nodes, place), "T", count, i))
                .map(p -> CanonicalJson.EMPTY.with("value", p.value()).with("siblings", hexes(p.siblings())))
                .toList();
        List<CanonicalJson> placed = IntStream.range(0, proofs.size())
                .mapToObj(i -> proofs.get(i).with("index", indices.get(i)))
                .toList();
        return tree.with("writes", list(writes))
                .with("root", written.root().hex())
                .with("proofs", list(placed));
    }

    private static ItemMerkleTree.Node at(
            Map<ItemMerkleTree.Place, ItemMerkleTree.Node> nodes, ItemMerkleTree.Place place) {
        return Objects.requireNonNull(nodes.get(place), place::toString);
    }

    @Test
    void histories() throws Exception {
        List<String> entries =
                List.of("{\"body\":{},\"i\":0,\"n\":\"" + "0".repeat(32) + "\",\"t\":\"one\"}", "two", "three");
        Hash h = Hash.ZERO;
        List<Hash> histories = new ArrayList<>();
        for (String entry : entries) {
            h = Hash.tagged(
                    DomainSeparationTag.HIST,
                    h.bytes(),
                    MerkleLogTree.leafHash(FixedChain.ascii(entry)).bytes());
            histories.add(h);
        }
        FixedChain chain = new FixedChain();
        String item =
                chain.state.state().item(FixedChain.REF, FixedChain.COUNT, 3).toString();
        VectorFile.holds(
                "histories",
                CanonicalJson.EMPTY
                        .with("entries", Json.texts(entries))
                        .with("histories", hexes(histories))
                        .with(
                                "item",
                                CanonicalJson.EMPTY
                                        .with("item", FixedChain.REF + "/3")
                                        .with("value", item)
                                        .with("entries", Json.texts(List.of(entry(chain, 3), entry(chain, 4))))));
    }

    /** The only entry of a batch of the fixed chain: batch 3 released item 3, batch 4 shipped it. */
    private static String entry(FixedChain chain, int batch) {
        return VectorFile.text(chain.batches.get(batch).entries().get(0));
    }
}
