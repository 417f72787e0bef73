package com.jitrace.chain.proof;

import static com.jitrace.chain.proof.ProofFailedException.require;
import static com.jitrace.chain.proof.ProofJsonReader.child;
import static com.jitrace.chain.proof.ProofJsonReader.children;
import static com.jitrace.chain.proof.ProofJsonReader.textOrEmpty;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.Json;
import com.jitrace.chain.merkle.DomainSeparationTag;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.MerkleLogTree;
import com.jitrace.chain.merkle.SaltedOpening;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** Checks an answer's steps, sale and owner against its entries, once the item's state is proved. */
final class JourneyProofVerifier {
    private static final Set<String> LEAVES_ITS_UNIT =
            Set.of("unpack", "ship", "sell", "cancel", "destroy", "claim", "assemble");
    private static final Set<String> CONCERNS_CONTENTS = Set.of("ship", "receive", "observe", "correct");
    private static final int OUTER_UNITS_MAX = 4;

    private record Logged(long index, Hash hash, String act, CanonicalJson body) {
        boolean is(String... acts) {
            return List.of(acts).contains(act);
        }

        String unit() {
            return textOrEmpty(body, "unit");
        }

        boolean lists(String unit) {
            return body.texts("units").contains(unit);
        }

        String place(String field) {
            return textOrEmpty(child(body, "place"), field);
        }
    }

    private final CheckpointSigners signers;
    private final CanonicalJson answer;
    private final CanonicalJson proof;
    private final CanonicalJson item;
    private final CanonicalJson value;
    private final Function<String, CanonicalJson> states;
    private final SortedMap<Long, Logged> entries = new TreeMap<>();
    private final Map<String, CanonicalJson> opened = new HashMap<>();
    private final Set<Long> due = new HashSet<>();

    /** @param states gives the proved value of a key */
    JourneyProofVerifier(CheckpointSigners signers, CanonicalJson answer, Function<String, CanonicalJson> states) {
        this.signers = signers;
        this.answer = answer;
        this.proof = child(answer, "proof");
        this.item = child(child(proof, "state"), "item");
        this.value = child(item, "value");
        this.states = states;
    }

    void check() {
        children(proof, "entries").forEach(this::include);
        children(proof, "openings").forEach(this::open);
        List<Logged> own = entries.values().stream().filter(this::namesTheItem).toList();
        complete(own, value);
        for (Logged entry : own) {
            if (!entry.is("recall", "lift")) {
                due.add(entry.index());
            }
            if (entry.is("pack")) {
                inside(
                        entry.unit(),
                        entry.index(),
                        next(own, entry, later -> LEAVES_ITS_UNIT.contains(later.act())),
                        OUTER_UNITS_MAX);
            }
        }
        children(answer, "journey").forEach(this::step);
        require(due.isEmpty(), "journey: it does not show the entries " + due);
        if (answer.get("sale").isPresent()) {
            sale(child(answer, "sale"), own);
        }
        owner(child(answer, "owner"), own);
    }

    private void include(CanonicalJson entry) {
        CanonicalJson leaf = signers.included(entry);
        long index = entry.whole("index");
        if (index < child(proof, "state").whole("index")) {
            entries.put(
                    index,
                    new Logged(index, MerkleLogTree.leafHash(leaf.canonical()), leaf.text("t"), child(leaf, "body")));
        }
    }

    private void open(CanonicalJson opening) {
        CanonicalJson place = child(opening, "value");
        String commitment = new SaltedOpening(ProofJsonReader.salt(opening.text("salt")), place.canonical())
                .commitment()
                .hex();
        require(
                entries.values().stream().anyMatch(entry -> entry.place("open").equals(commitment)),
                "places: an opening fits no entry");
        opened.put(commitment, place);
    }

    private boolean namesTheItem(Logged entry) {
        return textOrEmpty(entry.body(), "item").equals(proof.text("item"))
                || children(entry.body(), "items").stream()
                        .anyMatch(some -> some.text("b").equals(item.text("ref"))
                                && IndexRanges.parse(some.text("r")).contains((int) item.whole("index")));
    }

    private static void complete(List<Logged> history, CanonicalJson state) {
        Hash hash = Hash.ZERO;
        for (Logged entry : history) {
            hash = Hash.tagged(
                    DomainSeparationTag.HIST, hash.bytes(), entry.hash().bytes());
        }
        require(state.text("h").equals(history.isEmpty() ? "" : hash.hex()), "journey: an entry is missing");
    }

    private static long next(List<Logged> history, Logged after, Predicate<Logged> wanted) {
        return history.stream()
                .filter(entry -> entry.index() > after.index() && wanted.test(entry))
                .mapToLong(Logged::index)
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }

    /** What a unit did while the item, or the unit around it, was packed in it must be shown too. */
    private void inside(String unit, long from, long to, int outerUnits) {
        List<Logged> history = entries.values().stream()
                .filter(entry -> entry.unit().equals(unit) || entry.lists(unit))
                .toList();
        complete(history, states.apply("unit." + unit));
        for (Logged entry : history) {
            if (entry.index() > from
                    && entry.index() < to
                    && (entry.lists(unit) || CONCERNS_CONTENTS.contains(entry.act()))) {
                due.add(entry.index());
            }
            if (entry.is("pack") && entry.lists(unit) && outerUnits > 0) {
                long out = next(history, entry, later -> later.is("unpack") && later.lists(unit));
                inside(entry.unit(), Math.max(from, entry.index()), Math.min(to, out), outerUnits - 1);
            }
        }
    }

    private void step(CanonicalJson step) {
        long index = step.whole("entry");
        Logged entry = Optional.ofNullable(entries.get(index))
                .orElseThrow(() -> new ProofFailedException("entries: the checkpoint does not cover entry " + index));
        require(
                entry.is(step.text("act")) && isIn(step, entry.place("region")),
                "entries: entry " + index + " has another act or region");
        require(
                step.text("city").equals(textOrEmpty(place(entry), "city")),
                "places: entry " + index + " has another city");
        due.remove(index);
    }

    private static boolean isIn(CanonicalJson shown, String region) {
        return shown.text("region").equals(region) && shown.text("country").equals(region.replaceFirst("-.*", ""));
    }

    /** City and day; empty if they were erased. An entry without a commitment has the day of its own time. */
    private CanonicalJson place(Logged entry) {
        return entry.place("open").isEmpty()
                ? CanonicalJson.EMPTY.withText(
                        "day",
                        entry.body()
                                .optionalWhole("at")
                                .map(at -> LocalDate.ofInstant(Instant.ofEpochMilli(at), ZoneOffset.UTC)
                                        .toString()))
                : opened.getOrDefault(entry.place("open"), CanonicalJson.EMPTY);
    }

    private void sale(CanonicalJson sale, List<Logged> own) {
        Optional<String> region = value.optionalText("r");
        // without a shop's sale, the buyer's place is the entry before the claim
        Logged sold = own.reversed().stream()
                .filter(entry -> region.isPresent()
                        ? entry.is("sell")
                        : next(own, entry, later -> later.is("claim")) == entry.index() + 1)
                .findFirst()
                .orElseThrow(() -> new ProofFailedException("shown: no entry records a sale"));
        require(isIn(sale, region.orElse(sold.place("region"))), "shown: the sale has another region");
        CanonicalJson place = place(sold);
        require(
                sale.text("city").equals(textOrEmpty(place, "city"))
                        && place.optionalText("day").stream().allMatch(sale.text("date")::equals),
                "places: the sale has another city or day");
    }

    private void owner(CanonicalJson owner, List<Logged> own) {
        require(owner.get("key").equals(value.get("k")), "shown: the item has another owner");
        if (owner.equals(CanonicalJson.EMPTY)) {
            return;
        }
        Json backing = Json.text(value.get("r").isPresent() ? "sale" : "word");
        require(owner.get("backing").orElse(backing).equals(backing), "shown: the registration has another backing");
        for (String flag : List.of("disputed", "stolen")) {
            require(
                    owner.get(flag)
                            .orElse(new Json.Flag(false))
                            .equals(new Json.Flag(value.texts("f").contains(flag))),
                    "shown: the flag " + flag + " is wrong");
        }
        own.reversed().stream()
                .filter(entry -> entry.body().get("item").isPresent() && !entry.is("dispute", "uphold"))
                .findFirst()
                .filter(last -> last.is("recover-notice"))
                .ifPresent(notice -> require(
                        child(owner, "recovery").get("key").equals(notice.body().get("k")),
                        "shown: a recovery is pending"));
    }
}
