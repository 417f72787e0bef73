package com.jitrace.chain.proof;

import static com.jitrace.chain.proof.ProofFailedException.require;
import static com.jitrace.chain.proof.ProofJsonReader.child;
import static com.jitrace.chain.proof.ProofJsonReader.children;
import static com.jitrace.chain.proof.ProofJsonReader.textOrEmpty;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.merkle.Hash;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Checks the step values and files that an answer shows, once the item's state and journey are proved (docs/spec/proof.md). */
public final class PublishedFactVerifier {
    private static final Set<String> CHANGES_ITS_UNIT =
            Set.of("pack", "unpack", "ship", "sell", "cancel", "destroy", "claim", "assemble");
    private static final int UNIT_LEVELS_MAX = 5;

    private final CheckpointSigners signers;
    private final CanonicalJson proof;
    private final CanonicalJson item;
    private final NavigableMap<Long, CanonicalJson> entries = new TreeMap<>();
    private final Map<String, CanonicalJson> documents = new HashMap<>();

    private PublishedFactVerifier(CheckpointSigners signers, CanonicalJson proof) {
        this.signers = signers;
        this.proof = proof;
        this.item = child(child(proof, "state"), "item");
        children(proof, "entries").forEach(entry -> entries.put(entry.whole("index"), signers.included(entry)));
        for (String text : proof.texts("documents")) {
            documents.put(Hash.over(text.getBytes(UTF_8)).hex(), CanonicalJson.parse(text.getBytes(UTF_8)));
        }
    }

    static void check(CheckpointSigners signers, CanonicalJson answer) {
        List<CanonicalJson> facts = children(answer, "facts");
        if (!facts.isEmpty()) {
            facts.forEach(new PublishedFactVerifier(signers, child(answer, "proof"))::check);
        }
    }

    /** Downloads the files of a proved answer. */
    public static void checkFiles(FileSet server, CanonicalJson answer) throws IOException {
        for (CanonicalJson fact : children(answer, "facts")) {
            if (fact.get("address").isPresent()) {
                String name = fact.text("name");
                require(
                        fact.text("address").matches("/media/\\w+/\\d+/\\w+\\.\\w+"),
                        "facts: " + name + " has no address on this server");
                require(
                        Hash.over(server.read(fact.text("address"))).hex().equals(fact.text("value")),
                        "facts: " + name + " is not the file that was recorded");
            }
        }
    }

    private void check(CanonicalJson fact) {
        long index = fact.whole("entry");
        CanonicalJson entry = Optional.ofNullable(entries.get(index))
                .orElseThrow(() -> new ProofFailedException("facts: the proof lacks entry " + index));
        CanonicalJson document = documents.getOrDefault(textOrEmpty(child(entry, "body"), "doc"), CanonicalJson.EMPTY);
        require(
                fact.text("name").startsWith("file.")
                        ? isAttached(fact, document) && isNoteOfBrand(index, entry)
                        : isRecorded(fact, document) && concernsItem(index, entry),
                "facts: " + fact.text("name") + " is not what was recorded for the item");
    }

    private boolean isAttached(CanonicalJson fact, CanonicalJson document) {
        String batch = item.text("ref") + "/";
        boolean isOfItem = document.optionalText("items")
                .map(items -> items.startsWith(batch) && hasItem(items.substring(batch.length())))
                .orElseGet(() -> document.get("lot").isPresent()
                        && document.get("lot").equals(child(item, "value").get("lot")));
        return isOfItem
                && textOrEmpty(document, "t").equals("file")
                && fact.text("name").equals("file." + document.text("kind"))
                && fact.text("value").equals(document.text("sha256"));
    }

    /** Any party can write a note, and only the leaf of its batch names the author. */
    private boolean isNoteOfBrand(long index, CanonicalJson note) {
        return note.text("t").equals("note")
                && children(proof, "batches").stream()
                        .filter(batch -> batch.whole("index") == index - note.whole("i") - 1)
                        .map(signers::included)
                        .anyMatch(batch -> batch.text("t").equals("batch")
                                && batch.text("author")
                                        .equals(child(child(proof, "state"), "value")
                                                .text("brand")));
    }

    private boolean isRecorded(CanonicalJson fact, CanonicalJson list) {
        return textOrEmpty(list, "t").equals("step")
                && list.texts("sealed").stream()
                        .map(documents::get)
                        .filter(Objects::nonNull)
                        .anyMatch(one -> one.text("value").equals(fact.text("value"))
                                && one.text("name").startsWith("x.")
                                && fact.text("name")
                                        .equals("last." + one.text("step").replaceFirst("^x\\.", "")
                                                + one.text("name").substring(1)));
    }

    /** Whether the entry names the item, or a unit that the item was in at that time. */
    private boolean concernsItem(long index, CanonicalJson entry) {
        if (namesItem(entry)) {
            return true;
        }
        Optional<String> unit = packedInto(
                index,
                one -> CHANGES_ITS_UNIT.contains(one.text("t"))
                        && (namesItem(one)
                                || textOrEmpty(child(one, "body"), "item").equals(proof.text("item"))));
        for (int level = 0; unit.isPresent() && level < UNIT_LEVELS_MAX; level++) {
            String inner = unit.get();
            if (inner.equals(textOrEmpty(child(entry, "body"), "unit"))) {
                return true;
            }
            unit = packedInto(index, one -> child(one, "body").texts("units").contains(inner));
        }
        return false;
    }

    /** The unit of the last such entry before this index, if that is a packing. */
    private Optional<String> packedInto(long before, Predicate<CanonicalJson> wanted) {
        return entries.headMap(before, false).descendingMap().values().stream()
                .filter(wanted)
                .findFirst()
                .filter(one -> one.text("t").equals("pack"))
                .map(one -> child(one, "body").text("unit"));
    }

    private boolean namesItem(CanonicalJson entry) {
        return children(child(entry, "body"), "items").stream()
                .anyMatch(some -> some.text("b").equals(item.text("ref")) && hasItem(some.text("r")));
    }

    private boolean hasItem(String ranges) {
        return IndexRanges.parse(ranges).contains((int) item.whole("index"));
    }
}
