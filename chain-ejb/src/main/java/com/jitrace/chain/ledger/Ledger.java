package com.jitrace.chain.ledger;

import static com.jitrace.chain.ledger.RuleViolation.unless;

import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.checkpoint.Vkey;
import com.jitrace.chain.entry.Admit;
import com.jitrace.chain.entry.Authorise;
import com.jitrace.chain.entry.BatchHeader;
import com.jitrace.chain.entry.Building;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Countersign;
import com.jitrace.chain.entry.Declaration;
import com.jitrace.chain.entry.Evidence;
import com.jitrace.chain.entry.Governed;
import com.jitrace.chain.entry.Issue;
import com.jitrace.chain.entry.KeyRevocation;
import com.jitrace.chain.entry.KeyVeto;
import com.jitrace.chain.entry.Licence;
import com.jitrace.chain.entry.Limits;
import com.jitrace.chain.entry.Lot;
import com.jitrace.chain.entry.Movement;
import com.jitrace.chain.entry.NewKey;
import com.jitrace.chain.entry.Note;
import com.jitrace.chain.entry.OperatorsChange;
import com.jitrace.chain.entry.OwnKeyChange;
import com.jitrace.chain.entry.Ownership;
import com.jitrace.chain.entry.Packing;
import com.jitrace.chain.entry.Party;
import com.jitrace.chain.entry.PartyChange;
import com.jitrace.chain.entry.Product;
import com.jitrace.chain.entry.Reason;
import com.jitrace.chain.entry.Recalling;
import com.jitrace.chain.entry.Refusal;
import com.jitrace.chain.entry.Revoke;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.entry.Stock;
import com.jitrace.chain.entry.ValidatorChange;
import com.jitrace.chain.epoch.Epochs;
import com.jitrace.chain.signing.OpenedBatch;
import com.jitrace.chain.signing.Operators;
import com.jitrace.chain.signing.PublicKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Applies steps 3 to 7 of {@link Reason} to a batch. {@link OpenedBatch#open} has done steps 1 and 2. */
public final class Ledger {
    /** Step 4. An implementation may cache results, but must always agree with {@link OpenedBatch#signedBy}. */
    @FunctionalInterface
    public interface SignatureCheck {
        boolean signed(OpenedBatch batch, PublicKey key);
    }

    private final SignatureCheck signatures;
    private final Epochs epochs;

    /** For a chain without epoch documents. */
    public Ledger(SignatureCheck signatures) {
        this(signatures, Epochs.NONE);
    }

    public Ledger(SignatureCheck signatures, Epochs epochs) {
        this.signatures = signatures;
        this.epochs = epochs;
    }

    public Epochs epochs() {
        return epochs;
    }

    /** Writes the state before block 1. */
    public static void begin(Overlay state, Genesis genesis) {
        Governance.begin(state, genesis);
    }

    /** The operators in force. */
    public static Operators operators(State state) {
        return Governance.operators(state);
    }

    /** Epoch and validators at this height according to the state alone, ignoring epoch documents. */
    public static InForce inForce(State before, long height) {
        return Validators.inForce(before, height);
    }

    /** How often operators changed the validators. */
    public static long validatorChanges(State state) {
        return Validators.changes(state);
    }

    /** Whether the chain holds evidence that this validator equivocated. */
    public static boolean equivocated(State state, Vkey vkey) {
        return Validators.equivocated(state, vkey);
    }

    /** Epoch and validators that the block leaf of this height must name, according to the state before it and the epoch documents. */
    public InForce named(State before, long height) {
        return new Settlements(epochs, before, height).named();
    }

    /**
     * The validators whose quorum signs the block of this height: those that its leaf names, or for an adopted block those of the following epoch.
     */
    public InForce voting(State before, long height) {
        return new Settlements(epochs, before, height).voting();
    }

    /**
     * Why the epoch documents for this height are invalid; empty if they are valid.
     *
     * @param prev leaf hash of the block leaf below this height; at height 1 the chain's id
     * @param below checkpoint text of that block; empty at height 1
     */
    public Optional<String> unsettled(State before, long height, String prev, Optional<CheckpointText> below) {
        return new Settlements(epochs, before, height).fault(prev, below);
    }

    /** The checkpoint text of the block that must be adopted at this height, if there is one. */
    public Optional<CheckpointText> forced(State before, long height, Optional<CheckpointText> below) {
        return new Settlements(epochs, before, height).forced(below);
    }

    /** Applies what a block changes before its first batch: the first block of an epoch writes the new validators. */
    public void open(Overlay block, Moment moment) {
        epochs.beginningAt(moment.height()).ifPresent(d -> Validators.begin(block, d, moment.time()));
    }

    /**
     * Executes a batch on the block's overlay, completely or not at all.
     *
     * @return why the batch is refused; empty if it was executed
     */
    public Optional<Refusal> execute(OpenedBatch batch, Overlay block, Moment moment) {
        BatchHeader header = batch.header();
        long time = moment.time();
        int place = -1;
        try {
            PublicKey key = activeKey(batch, block, time);
            unless(signatures.signed(batch, key), Reason.SIGNATURE, () -> "the signature does not verify");
            unless(time <= header.notAfter(), Reason.EXPIRED, () -> "notAfter lies before the block");
            unless(
                    header.notAfter() <= time + Limits.BATCH_TTL_MILLIS_MAX,
                    Reason.TTL,
                    () -> "notAfter lies more than ten minutes after the block");
            unless(
                    block.nonce(header.author(), header.nonce()).orElse(-1L) < time,
                    Reason.REPLAY,
                    () -> "nonce " + header.nonce());
            Optional<String> countersigner = OwnKeys.countersigner(batch.statements(), block, header.chain(), time);
            Overlay overlay = new Overlay(block);
            overlay.remember(header.author(), header.nonce(), header.notAfter());
            List<PriorStates> footprints = new ArrayList<>();
            for (Statement statement : batch.statements()) {
                place++;
                footprints.add(new PriorStates(batch.entryHashes().get(place)));
                Context at = new Context(overlay, header.chain(), header.author(), moment, footprints.get(place));
                OwnKeys.requireCountersignature(at, statement, countersigner);
                apply(at, statement);
            }
            Corrections.remember(overlay, batch, moment, footprints);
            block.absorb(overlay);
            return Optional.empty();
        } catch (RuleViolation e) {
            return Optional.of(e.at(place));
        }
    }

    /** The key that must have signed this batch, or the refusal of step 3. */
    public KeyAnswer keyOf(OpenedBatch batch, State state, long time) {
        try {
            return new KeyFound(activeKey(batch, state, time));
        } catch (RuleViolation e) {
            return new KeyRefused(e.at(-1));
        }
    }

    public sealed interface KeyAnswer {}

    public record KeyFound(PublicKey key) implements KeyAnswer {}

    public record KeyRefused(Refusal refusal) implements KeyAnswer {}

    private PublicKey activeKey(OpenedBatch batch, State state, long time) {
        BatchHeader header = batch.header();
        String name = Governance.key(header.author(), header.key());
        Optional<CanonicalJson> key = state.value(name);
        if (key.isEmpty()) {
            return introduced(batch, state);
        }
        unless(Governance.active(key.get(), time), Reason.KEY, () -> name + " is not active");
        String pub = key.get().text("pub");
        return PublicKey.ofBase64(pub).orElseThrow(() -> new IllegalStateException("no key: " + pub));
    }

    /**
     * A party that joins has no key on the chain yet. Its first entry must introduce it with the operators' approval and with the key that signs
     * this batch.
     */
    private static PublicKey introduced(OpenedBatch batch, State state) {
        BatchHeader header = batch.header();
        boolean introduces = batch.statements().get(0) instanceof Party party
                && party.party().equals(header.author())
                && party.key().equals(header.key())
                && state.value("party." + header.author()).isEmpty()
                && Governance.operators(state).approve(party, header.chain());
        unless(introduces, Reason.KEY, () -> "no key " + header.key() + " of party " + header.author());
        return PublicKey.ofBase64(((Party) batch.statements().get(0)).pub())
                .orElseThrow(() -> RuleViolation.rule(Reason.KEY, "pub is no Ed25519 key of full order"));
    }

    private static void apply(Context at, Statement statement) {
        switch (statement) {
            case Movement movement -> Movements.move(at, movement);
            case Packing packing -> Packings.pack(at, packing);
            case Building building -> Parts.build(at, building);
            case Stock stock -> Parts.flow(at, stock);
            case Ownership ownership -> Owners.pass(at, ownership);
            case Recalling recalling -> Recalls.mark(at, recalling);
            case Declaration declaration -> declare(at, declaration);
            case Governed governed -> govern(at, governed);
            case Evidence evidence -> Validators.accuse(at, evidence);
        }
    }

    private static void declare(Context at, Declaration statement) {
        switch (statement) {
            case Issue issue -> Catalogue.issue(at, issue);
            case Product product -> Catalogue.describe(at, product);
            case Lot lot -> Catalogue.open(at, lot);
            case Authorise grant -> Authorisations.grant(at, grant);
            case Revoke revoke -> Authorisations.revoke(at, revoke);
            case Admit admit -> Governance.admit(at, admit);
            case Note note -> {
                // its place in the log is all that it needs
            }
            case KeyVeto veto -> Governance.vetoKey(at, veto);
            case OwnKeyChange change -> OwnKeys.change(at, change);
            case Countersign countersign -> {
                // verified before the first entry
            }
        }
    }

    private static void govern(Context at, Governed statement) {
        switch (statement) {
            case Party party -> Governance.join(at, party);
            case PartyChange change -> Governance.change(at, change);
            case NewKey added -> Governance.addKey(at, added);
            case KeyRevocation revocation -> Governance.revokeKey(at, revocation);
            case Licence licence -> Governance.license(at, licence);
            case OperatorsChange change -> Governance.change(at, change);
            case ValidatorChange change -> Validators.change(at, change);
        }
    }
}
