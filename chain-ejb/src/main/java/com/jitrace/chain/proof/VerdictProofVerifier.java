package com.jitrace.chain.proof;

import static com.jitrace.chain.proof.ProofFailedException.require;
import static com.jitrace.chain.proof.ProofJsonReader.child;
import static com.jitrace.chain.proof.ProofJsonReader.children;
import static com.jitrace.chain.proof.ProofJsonReader.path;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.jitrace.chain.entry.BlockHeader;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.merkle.DomainSeparationTag;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.ItemMerkleTree;
import com.jitrace.chain.merkle.MerkleLogTree;
import com.jitrace.chain.merkle.StateMerkleTree;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks the answer about a code by the steps of docs/spec/proof.md, as verifier.js does. Each failure begins with the name of its step. */
public final class VerdictProofVerifier {
    private static final int UNIT_LEVELS_MAX = 16;
    private static final Map<String, Set<String>> VERDICTS = Map.of(
            "released",
            Set.of("MATCH", "OPEN", "OPENED", "MISMATCH", "REPEATED"),
            "sold",
            Set.of("SOLD", "MISMATCH"),
            "owned",
            Set.of("SOLD", "YOURS", "MISMATCH"),
            "consumed",
            Set.of("MISMATCH"),
            "issued",
            Set.of("NOT_RELEASED"),
            "cancelled",
            Set.of("CANCELLED"),
            "destroyed",
            Set.of("CANCELLED"),
            "recalled",
            Set.of("RECALLED"),
            "stolen",
            Set.of("STOLEN"));

    /** @param asOf the oldest block that the proof relies on; empty for a mistyped code */
    public record Proved(String status, Optional<BlockHeader> asOf, CanonicalJson answer) {}

    private final CheckpointSigners signers;
    private final CanonicalJson answer;
    private final CanonicalJson proof;
    private final Map<String, CanonicalJson> values = new HashMap<>();
    private final List<BlockHeader> blocks = new ArrayList<>();

    private VerdictProofVerifier(CheckpointSigners signers, CanonicalJson answer) {
        this.signers = signers;
        this.answer = answer;
        this.proof = child(answer, "proof");
    }

    public static Proved check(CheckpointSigners signers, CanonicalJson answer, PrintedItemLabel label) {
        VerdictProofVerifier check = new VerdictProofVerifier(signers, answer);
        String status = check.status(check.withBoundCode(label));
        PublishedFactVerifier.check(signers, answer);
        return new Proved(status, check.blocks.stream().min(Comparator.comparingLong(BlockHeader::time)), answer);
    }

    /** An adopted serial stands for the code of the item to which the product's brand has bound it. */
    private PrintedItemLabel withBoundCode(PrintedItemLabel label) {
        require(answer.get("possibleRecalls").isEmpty(), "serial: it can be guessed, so it proves nothing");
        if (proof.get("serial").isEmpty()) {
            return label;
        }
        CanonicalJson serial = child(proof, "serial");
        CanonicalJson batch = child(child(proof, "state"), "value");
        CanonicalJson item = child(child(proof, "state"), "item");
        CanonicalJson anchor = signers.included(children(proof, "entries").stream()
                .filter(entry -> entry.whole("index") == serial.whole("entry"))
                .findFirst()
                .orElseThrow(() -> new ProofFailedException("serial: its entry is missing")));
        ByteArrayOutputStream leaf = new ByteArrayOutputStream();
        leaf.writeBytes("jitrace/v1/serial\n".getBytes(UTF_8));
        leaf.writeBytes(ProofJsonReader.salt(serial.text("salt")));
        leaf.writeBytes((item.text("ref") + "/" + item.whole("index") + " " + serial.text("name")).getBytes(UTF_8));
        CanonicalJson body = child(anchor, "body");
        require(
                !Set.of("MISTYPED", "UNKNOWN").contains(answer.text("state"))
                        && anchor.text("t").equals("lot")
                        && body.text("product").equals(batch.text("product"))
                        && MerkleLogTree.includes(
                                Hash.hex(body.text("lotCommit")),
                                batch.whole("count"),
                                item.whole("index"),
                                MerkleLogTree.leafHash(leaf.toByteArray()),
                                path(serial, "path")),
                "serial: it is not bound to this item");
        boolean isAsked = List.of(label.printed(), "(01)" + label.gtin() + "(21)" + label.printed())
                .contains(serial.text("name"));
        return isAsked ? new PrintedItemLabel(label.gtin(), answer.text("code")) : label;
    }

    private String status(PrintedItemLabel label) {
        String verdict = answer.text("state");
        if (!label.isWellFormed()) {
            require(verdict.equals("MISTYPED"), "shown: the code is mistyped");
            return "mistyped";
        }
        require(
                answer.get("code").isEmpty() || answer.text("code").equals(label.code()),
                "code: the answer is about another one");
        CanonicalJson state = child(proof, "state");
        String key = "batch." + label.ref();
        require(state.optionalText("key").equals(Optional.of(key)), "state: there is no proof of " + key);
        bundle(state);
        if (verdict.equals("UNKNOWN")) {
            require(!values.containsKey(key), "code: no proof can show that an existing batch lacks a code");
            return "unknown";
        }
        CanonicalJson batch = value(key);
        CanonicalJson item = child(state, "item");
        issued(label, batch, item);
        children(proof, "more").forEach(this::bundle);
        require(
                value("party." + batch.text("brand")).text("name").equals(answer.text("brand")),
                "brand: the batch is of another one");
        sheet(value("product." + batch.text("product")));
        String status = flaggedStatus(batch, child(item, "value"));
        require(
                VERDICTS.getOrDefault(status, Set.of()).contains(verdict),
                "shown: the item is " + status + ", which does not prove " + verdict);
        new JourneyProofVerifier(signers, answer, this::value).check();
        return status;
    }

    private CanonicalJson value(String key) {
        return Optional.ofNullable(values.get(key))
                .orElseThrow(() -> new ProofFailedException("state: there is no proof of " + key));
    }

    private void bundle(CanonicalJson bundle) {
        BlockHeader block = BlockHeader.parse(
                signers.included(bundle.with("leaf", bundle.text("blockLeaf"))).canonical());
        require(
                bundle.whole("index")
                        == signers.signed(bundle.text("checkpoint")).size() - 1,
                "block: it is not the last of its checkpoint");
        signers.requireKnown(block);
        String name = bundle.text("key");
        Hash key = Hash.tagged(DomainSeparationTag.KEY, name.getBytes(UTF_8));
        Optional<CanonicalJson> value = bundle.get("value").map(present -> child(bundle, "value"));
        Optional<Hash> valueHash = value.map(one -> Hash.tagged(DomainSeparationTag.VAL, one.canonical()));
        CanonicalJson other = child(bundle, "end");
        Optional<StateMerkleTree.Leaf> end = bundle.get("end").isPresent()
                ? Optional.of(new StateMerkleTree.Leaf(Hash.hex(other.text("path")), Hash.hex(other.text("valueHash"))))
                : valueHash.map(hash -> new StateMerkleTree.Leaf(key, hash));
        require(
                StateMerkleTree.shows(
                        Hash.hex(block.state()), key, valueHash, new StateMerkleTree.Path(path(bundle, "path"), end)),
                "state: " + name + " does not lead to its block");
        value.ifPresent(one -> values.put(name, one));
        blocks.add(block);
    }

    private void issued(PrintedItemLabel label, CanonicalJson batch, CanonicalJson item) {
        int count = Math.toIntExact(batch.whole("count"));
        int index = Math.toIntExact(item.whole("index"));
        String gtin = answer.text("gtin");
        require(label.gtin().isEmpty() || label.gtin().equals(gtin), "code: the answer has another GTIN");
        Hash leaf = new PrintedItemLabel(gtin, label.code()).leaf(proof.text("salt"));
        require(
                MerkleLogTree.includes(Hash.hex(batch.text("root")), count, index, leaf, path(proof, "codePath")),
                "code: it is not in its batch");
        String name = label.ref() + "/" + index;
        require(
                item.text("ref").equals(label.ref())
                        && answer.text("item").equals(name)
                        && proof.text("item").equals(name),
                "code: it is item " + name);
        ItemMerkleTree.Path path = new ItemMerkleTree.Path(child(item, "value").toString(), path(item, "path"));
        require(
                ItemMerkleTree.shows(Hash.hex(batch.text("items")), count, index, path),
                "state: the item does not lead to its batch");
    }

    private void sheet(CanonicalJson product) {
        CanonicalJson sheet = ProofJsonReader.embedded(proof, "sheet");
        CanonicalJson shown = child(answer, "product");
        require(
                Hash.over(sheet.canonical()).hex().equals(product.text("sheet"))
                        && sheet.get("name").equals(shown.get("name"))
                        && sheet.get("description").equals(shown.get("description"))
                        && child(sheet, "attributes").equals(child(shown, "attributes")),
                "sheet: the product has other words");
    }

    private String flaggedStatus(CanonicalJson batch, CanonicalJson item) {
        List<CanonicalJson> around = new ArrayList<>(List.of(item, batch, value("product." + batch.text("product"))));
        item.optionalText("lot").ifPresent(lot -> around.add(value("lot." + lot)));
        Optional<String> unit = item.text("s").equals("consumed") ? Optional.empty() : item.optionalText("u");
        for (int level = 0; unit.isPresent(); level++) {
            // states of different blocks can put two units into each other
            require(level < UNIT_LEVELS_MAX, "state: the units contain each other");
            around.add(value("unit." + unit.get()));
            unit = around.getLast().optionalText("in");
        }
        if (around.stream().anyMatch(one -> one.texts("f").contains("recalled"))) {
            return "recalled";
        }
        return item.texts("f").contains("stolen") ? "stolen" : item.text("s");
    }
}
