package com.jitrace.chain.ledger;

import static com.jitrace.chain.ledger.RuleViolationException.unless;

import com.jitrace.chain.checkpoint.CheckpointCertificate;
import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.entry.BlockHeader;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.entry.EquivocationStatement;
import com.jitrace.chain.entry.Json;
import com.jitrace.chain.entry.MalformedStatementException;
import com.jitrace.chain.entry.RefusalReason;
import com.jitrace.chain.entry.ValidatorChangeStatement;
import com.jitrace.chain.epoch.EpochDocument;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.MerkleLogTree;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The validators in the state, {@code validators {before?,epoch,from?,seq?,validators}}, and the record of each removed or flagged one. */
final class ValidatorSetState {
    /** A change in block h applies from block h + 2 on, so the signers of h and h + 1 are known beforehand. */
    private static final int BLOCKS_AHEAD = 2;

    private static final String BEFORE = "before";
    private static final String LIST = "validators";
    private static final String EQUIVOCATED = "equivocated";

    private record Known(Json written, Optional<ValidatorSet> set) {}

    private static volatile Known last = new Known(Json.whole(0), Optional.empty());

    private ValidatorSetState() {}

    /** Epoch and validators whose quorum signs the block of this height. */
    static ActiveValidators inForce(LedgerState state, long height) {
        CanonicalJson value = state.value(GovernanceRules.VALIDATORS)
                .orElseThrow(() -> new IllegalStateException("the state names no validators: its files are damaged"));
        boolean old = value.optionalWhole("from").orElse(0L) > height;
        return new ActiveValidators(
                value.whole("epoch"), set(value.get(old ? BEFORE : LIST).orElseThrow()));
    }

    /** Applies the first block of an epoch: the new validators count at once, and the old ones' vote keys are never accepted again. */
    static void begin(StateOverlay state, EpochDocument document, long time) {
        CanonicalJson value =
                state.value(GovernanceRules.VALIDATORS).orElseThrow(() -> new IllegalStateException("no validators"));
        ValidatorSet.of(value.get(LIST).orElseThrow())
                .validators()
                .forEach(v -> state.put(key(v), record(state, v).with("removed", time)));
        state.put(
                GovernanceRules.VALIDATORS,
                value.without(BEFORE)
                        .without("from")
                        .with("epoch", document.epoch())
                        .with(LIST, document.set().json()));
    }

    /** How often the set was changed by operators; the next change has the following number. */
    static long changes(LedgerState state) {
        return state.value(GovernanceRules.VALIDATORS)
                .flatMap(value -> value.optionalWhole("seq"))
                .orElse(0L);
    }

    /** Whether this key belongs or belonged to a validator, or to one whose addition is not in force yet. */
    static boolean used(LedgerState state, VerificationKey vkey) {
        CanonicalJson value =
                state.value(GovernanceRules.VALIDATORS).orElseThrow(() -> new IllegalStateException("no validators"));
        return state.value(key(vkey)).isPresent()
                || List.of(LIST, BEFORE).stream()
                        .flatMap(name -> value.get(name).stream())
                        .flatMap(list -> ValidatorSet.of(list).validators().stream())
                        .anyMatch(v -> v.key().equals(vkey.key()));
    }

    /** Keeps the last result: every block needs the set, and decoding keys is slow. */
    private static ValidatorSet set(Json written) {
        Known known = last;
        if (!known.written.equals(written)) {
            known = new Known(written, Optional.of(ValidatorSet.of(written)));
            last = known;
        }
        return known.set.orElseThrow();
    }

    static void change(EntryContext at, ValidatorChangeStatement change) {
        CanonicalJson value = at.known(GovernanceRules.VALIDATORS);
        List<VerificationKey> now =
                ValidatorSet.of(value.get(LIST).orElseThrow()).validators();
        List<VerificationKey> next = new ArrayList<>(now);
        if (change.add().isPresent()) {
            next.add(newcomer(at, change.add().get(), now));
        } else {
            String name = change.remove().orElseThrow();
            unless(next.removeIf(v -> v.name().equals(name)), RefusalReason.UNKNOWN, () -> "no validator " + name);
        }
        unless(
                !next.isEmpty() && next.size() <= ChainLimits.VALIDATORS_MAX,
                RefusalReason.FIELD,
                () -> "1 to " + ChainLimits.VALIDATORS_MAX + " validators");
        GovernanceRules.approved(at, change);
        GovernanceRules.inTurn(value, change.seq(), GovernanceRules.VALIDATORS);
        unless(
                value.optionalWhole("from").orElse(0L) <= at.moment().height(),
                RefusalReason.STATE,
                () -> "one at a time: the last change is not in force yet");
        now.stream()
                .filter(v -> !next.contains(v))
                .forEach(v -> put(at, v, record(at.state(), v).with("removed", at.time())));
        at.state()
                .put(
                        GovernanceRules.VALIDATORS,
                        value.with(BEFORE, value.get(LIST).orElseThrow())
                                .with("from", at.moment().height() + BLOCKS_AHEAD)
                                .with("seq", change.seq())
                                .with(LIST, new ValidatorSet(next).json()));
    }

    /** Refuses a name or vote key that is in use, and a key that was removed or flagged before. */
    private static VerificationKey newcomer(EntryContext at, String text, List<VerificationKey> now) {
        VerificationKey added = VerificationKey.parse(text)
                .orElseThrow(() -> RuleViolationException.rule(
                        RefusalReason.FIELD, "no key of full order, or not its only form: " + text));
        unless(
                now.stream()
                                .noneMatch(v ->
                                        v.name().equals(added.name()) || v.key().equals(added.key()))
                        && at.state().value(key(added)).isEmpty(),
                RefusalReason.EXISTS,
                () -> "name or key was used: " + text);
        return added;
    }

    /** Flags a validator that equivocated. Removing it is left to the operators. */
    static void accuse(EntryContext at, EquivocationStatement evidence) {
        VerificationKey vkey = VerificationKey.parse(evidence.vkey())
                .orElseThrow(() ->
                        RuleViolationException.rule(RefusalReason.FIELD, "no key of full order, or not its only form"));
        CanonicalJson value = at.known(GovernanceRules.VALIDATORS);
        boolean listed = List.of(LIST, BEFORE).stream()
                .flatMap(name -> value.get(name).stream())
                .anyMatch(list -> ValidatorSet.of(list).validators().contains(vkey));
        unless(
                listed || at.state().value(key(vkey)).isPresent(),
                RefusalReason.UNKNOWN,
                () -> "never a validator here: " + vkey);
        CheckpointText first = signed(vkey, evidence.first());
        CheckpointText second = signed(vkey, evidence.second());
        unless(
                first.origin().equals(second.origin())
                        && (evidence.first().block().isPresent()
                                ? twoBlocks(block(first, evidence.first()), block(second, evidence.second()))
                                : first.size() == second.size() && !first.root().equals(second.root())),
                RefusalReason.FIELD,
                () -> "the two do not contradict each other");
        unless(!equivocated(at.state(), vkey), RefusalReason.STATE, () -> vkey.name() + " is flagged already");
        put(at, vkey, record(at.state(), vkey).with("f", List.of(EQUIVOCATED)));
    }

    static boolean equivocated(LedgerState state, VerificationKey vkey) {
        return record(state, vkey).texts("f").contains(EQUIVOCATED);
    }

    /** Verifies only the first line with the validator's name, so that an entry cannot cost a hundred signature checks. */
    private static CheckpointText signed(VerificationKey vkey, EquivocationStatement.Exhibit exhibit) {
        return CheckpointCertificate.parse(exhibit.note())
                .filter(c -> c.lines().stream()
                        .filter(line -> line.name().equals(vkey.name()))
                        .findFirst()
                        .filter(line -> line.isOf(vkey, c.checkpoint().text()))
                        .isPresent())
                .map(CheckpointCertificate::checkpoint)
                .orElseThrow(
                        () -> RuleViolationException.rule(RefusalReason.FIELD, "no signed note of " + vkey.name()));
    }

    /** Reads the block leaf; refuses unless the signed log contains it. */
    private static BlockHeader block(CheckpointText text, EquivocationStatement.Exhibit exhibit) {
        EquivocationStatement.BlockLeaf block = exhibit.block().orElseThrow();
        byte[] leaf = block.leaf().getBytes(StandardCharsets.UTF_8);
        List<Hash> path = new ArrayList<>();
        for (int at = 0; at < block.path().length(); at += 2 * Hash.BYTES) {
            path.add(Hash.hex(block.path().substring(at, at + 2 * Hash.BYTES)));
        }
        unless(
                MerkleLogTree.includes(text.root(), text.size(), block.index(), MerkleLogTree.leafHash(leaf), path),
                RefusalReason.FIELD,
                () -> "the block leaf is not in the signed log");
        try {
            return BlockHeader.parse(leaf);
        } catch (MalformedStatementException e) {
            throw RuleViolationException.rule(RefusalReason.FIELD, "no block leaf: " + e.detail());
        }
    }

    private static boolean twoBlocks(BlockHeader first, BlockHeader second) {
        return first.epoch() == second.epoch() && first.height() == second.height() && !first.equals(second);
    }

    private static CanonicalJson record(LedgerState state, VerificationKey vkey) {
        return state.value(key(vkey))
                .orElse(CanonicalJson.EMPTY.with("f", List.of()).with("vkey", vkey.text()));
    }

    private static void put(EntryContext at, VerificationKey vkey, CanonicalJson record) {
        at.state().put(key(vkey), record);
    }

    /** {@code validator.<hex H(vkey)> {f,removed?,vkey}}; exists only for validators that were removed or flagged. */
    private static String key(VerificationKey vkey) {
        return "validator."
                + Hash.over(vkey.text().getBytes(StandardCharsets.UTF_8)).hex();
    }
}
