package com.jitrace.app.sync.readmodel;

import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.merkle.Hash;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The owner of record of an item, which follows from the item's journey. The item's status in the read model is "sold".
 *
 * @param key raw Ed25519 public key, base64
 * @param since the event that gave the item to this key
 * @param recovery the new key that the brand has announced
 */
public record ItemOwnership(
        String key, ItemJourneyStep since, boolean stolen, Optional<NewOwnerKey> recovery, Registration registration) {
    /** The acts that an owner signs. */
    public static final Set<String> ACTS =
            Set.of("claim", "transfer", "stolen", "found", "withdraw", "veto", "recover", "renounce");

    /** @param from when it may take the item, milliseconds since 1970, UTC */
    public record NewOwnerKey(String key, long from) {}

    /**
     * The claim from which the ownership comes. It stays the same when the item is handed on.
     *
     * @param backedBySale whether a shop had recorded the sale; otherwise there is only the buyer's word
     * @param disputedAt when the brand marked it as disputed, milliseconds since 1970, UTC
     */
    public record Registration(boolean backedBySale, Optional<Long> disputedAt) {
        /** "sale" or "word", as programs read it. */
        public String backing() {
            return backedBySale ? "sale" : "word";
        }

        /** From when the brand may void it; empty if it is not disputed, or a sale backs it. */
        public Optional<Long> voidableFrom() {
            return disputedAt.filter(at -> !backedBySale).map(at -> at + ChainLimits.VOID_DELAY_MILLIS);
        }
    }

    /** @param journey of one item, oldest event first */
    public static Optional<ItemOwnership> of(List<ItemJourneyStep> journey) {
        Optional<ItemOwnership> owner = Optional.empty();
        for (ItemJourneyStep event : journey) {
            owner = switch (event.act()) {
                case "claim" ->
                    Optional.of(new ItemOwnership(
                            event.ownerKey(),
                            event,
                            false,
                            Optional.empty(),
                            new Registration(!isSaleUnrecorded(journey), Optional.empty())));
                case "renounce", "void" -> Optional.empty();
                default -> owner.map(before -> before.after(event));
            };
        }
        return owner;
    }

    /** The keys that have transferred the item or given it up. */
    public static List<String> handedOnBy(List<ItemJourneyStep> journey) {
        return IntStream.range(0, journey.size())
                .filter(at ->
                        Set.of("transfer", "renounce").contains(journey.get(at).act()))
                .boxed()
                .flatMap(at -> of(journey.subList(0, at)).stream())
                .map(ItemOwnership::key)
                .distinct()
                .toList();
    }

    /** The last claim with a key that passes the test. */
    public static Optional<ItemJourneyStep> lastClaim(List<ItemJourneyStep> journey, Predicate<String> key) {
        return journey.reversed().stream()
                .filter(event -> event.act().equals("claim") && key.test(event.ownerKey()))
                .findFirst();
    }

    /** The number q that the next signature of an owner must contain (docs/spec/entries.md). */
    public static long sequence(List<ItemJourneyStep> journey) {
        return journey.stream()
                .filter(event -> ACTS.contains(event.act())
                        || event.act().equals("return")
                        || event.act().equals("void"))
                .count();
    }

    /** The observations with the places that buyers named; each stands right before the claim of an item whose sale no shop recorded. */
    public static List<ItemJourneyStep> purchases(List<ItemJourneyStep> journey) {
        return journey.stream()
                .filter(claim ->
                        claim.act().equals("claim") && !claim.prior().status().equals(ItemState.SOLD))
                .flatMap(claim -> journey.stream().filter(event -> event.leafIndex() == claim.leafIndex() - 1))
                .filter(event ->
                        event.act().equals("observe") && !event.region().isEmpty())
                .toList();
    }

    /** For a sold item: whether it became sold by a claim, so that no shop has recorded the sale. */
    public static boolean isSaleUnrecorded(List<ItemJourneyStep> journey) {
        return journey.reversed().stream()
                .filter(event -> !event.prior().status().equals(ItemState.SOLD))
                .filter(event -> event.act().equals("claim") || event.act().equals("sell"))
                .limit(1)
                .anyMatch(event -> event.act().equals("claim"));
    }

    private ItemOwnership after(ItemJourneyStep event) {
        return switch (event.act()) {
            case "transfer", "recover" ->
                new ItemOwnership(event.ownerKey(), event, stolen, Optional.empty(), registration);
            case "stolen", "found" ->
                new ItemOwnership(key, since, event.act().equals("stolen"), Optional.empty(), registration);
            case "withdraw", "veto" -> new ItemOwnership(key, since, stolen, Optional.empty(), registration);
            case "recover-notice" ->
                new ItemOwnership(
                        key,
                        since,
                        stolen,
                        Optional.of(new NewOwnerKey(
                                event.ownerKey(), event.blockTime() + ChainLimits.RECOVERY_DELAY_MILLIS)),
                        registration);
            case "dispute" -> disputed(Optional.of(event.blockTime()));
            case "uphold" -> disputed(Optional.empty());
            default -> this;
        };
    }

    private ItemOwnership disputed(Optional<Long> at) {
        return new ItemOwnership(key, since, stolen, recovery, new Registration(registration.backedBySale(), at));
    }

    /** The number of this owner's certificate, like 5A3F-81C0. */
    public String certificate() {
        String hex = Hash.over(since.entry().getBytes(StandardCharsets.US_ASCII))
                .hex()
                .toUpperCase(Locale.ROOT);
        return hex.substring(0, 4) + "-" + hex.substring(4, 8);
    }
}
