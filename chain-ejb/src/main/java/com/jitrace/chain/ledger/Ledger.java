package com.jitrace.chain.ledger;

import static com.jitrace.chain.ledger.RuleViolationException.unless;

import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.entry.AdmitStatement;
import com.jitrace.chain.entry.AssemblyStatement;
import com.jitrace.chain.entry.AuthoriseStatement;
import com.jitrace.chain.entry.BatchHeader;
import com.jitrace.chain.entry.BatchRefusal;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.entry.CodeLicenceStatement;
import com.jitrace.chain.entry.CountedPartsStatement;
import com.jitrace.chain.entry.CountersignStatement;
import com.jitrace.chain.entry.DocumentCommitmentStatement;
import com.jitrace.chain.entry.EquivocationStatement;
import com.jitrace.chain.entry.GovernanceStatement;
import com.jitrace.chain.entry.IssueCodesStatement;
import com.jitrace.chain.entry.KeyRevocationStatement;
import com.jitrace.chain.entry.KeyVetoStatement;
import com.jitrace.chain.entry.LotStatement;
import com.jitrace.chain.entry.MovementStatement;
import com.jitrace.chain.entry.NewKeyStatement;
import com.jitrace.chain.entry.NewPartyStatement;
import com.jitrace.chain.entry.OperatorsChangeStatement;
import com.jitrace.chain.entry.OwnKeyChangeStatement;
import com.jitrace.chain.entry.OwnershipStatement;
import com.jitrace.chain.entry.PackingStatement;
import com.jitrace.chain.entry.PartyChangeStatement;
import com.jitrace.chain.entry.PartyMasterDataStatement;
import com.jitrace.chain.entry.ProductStatement;
import com.jitrace.chain.entry.RecallOrLiftStatement;
import com.jitrace.chain.entry.RefusalReason;
import com.jitrace.chain.entry.RevokeAuthorisationStatement;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.entry.ValidatorChangeStatement;
import com.jitrace.chain.epoch.EpochDocuments;
import com.jitrace.chain.signing.GovernanceOperatorSet;
import com.jitrace.chain.signing.ParsedBatch;
import com.jitrace.chain.signing.PublicKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Applies steps 3 to 7 of {@link RefusalReason} to a batch. {@link ParsedBatch#open} has done steps 1 and 2. */
public final class Ledger {
    /** Step 4. An implementation may cache results, but must always agree with {@link ParsedBatch#signedBy}. */
    @FunctionalInterface
    public interface SignatureCheck {
        boolean signed(ParsedBatch batch, PublicKey key);
    }

    private final SignatureCheck signatures;
    private final EpochDocuments epochs;

    /** For a chain without epoch documents. */
    public Ledger(SignatureCheck signatures) {
        this(signatures, EpochDocuments.NONE);
    }

    public Ledger(SignatureCheck signatures, EpochDocuments epochs) {
        this.signatures = signatures;
        this.epochs = epochs;
    }

    public EpochDocuments epochs() {
        return epochs;
    }

    /** Writes the state before block 1. */
    public static void begin(StateOverlay state, Genesis genesis) {
        GovernanceRules.begin(state, genesis);
    }

    /** The operators in force. */
    public static GovernanceOperatorSet operators(LedgerState state) {
        return GovernanceRules.operators(state);
    }

    /** Epoch and validators at this height according to the state alone, ignoring epoch documents. */
    public static ActiveValidators inForce(LedgerState before, long height) {
        return ValidatorSetState.inForce(before, height);
    }

    /** How often operators changed the validators. */
    public static long validatorChanges(LedgerState state) {
        return ValidatorSetState.changes(state);
    }

    /** Whether the chain holds evidence that this validator equivocated. */
    public static boolean equivocated(LedgerState state, VerificationKey vkey) {
        return ValidatorSetState.equivocated(state, vkey);
    }

    /** Epoch and validators that the block leaf of this height must name, according to the state before it and the epoch documents. */
    public ActiveValidators named(LedgerState before, long height) {
        return new EpochSettlementRules(epochs, before, height).named();
    }

    /**
     * The validators whose quorum signs the block of this height: those that its leaf names, or for an adopted block those of the following epoch.
     */
    public ActiveValidators voting(LedgerState before, long height) {
        return new EpochSettlementRules(epochs, before, height).voting();
    }

    /**
     * Why the epoch documents for this height are invalid; empty if they are valid.
     *
     * @param prev leaf hash of the block leaf below this height; at height 1 the chain's id
     * @param below checkpoint text of that block; empty at height 1
     */
    public Optional<String> unsettled(LedgerState before, long height, String prev, Optional<CheckpointText> below) {
        return new EpochSettlementRules(epochs, before, height).fault(prev, below);
    }

    /** The checkpoint text of the block that must be adopted at this height, if there is one. */
    public Optional<CheckpointText> forced(LedgerState before, long height, Optional<CheckpointText> below) {
        return new EpochSettlementRules(epochs, before, height).forced(below);
    }

    /** Applies what a block changes before its first batch: the first block of an epoch writes the new validators. */
    public void open(StateOverlay block, ExecutionTime moment) {
        epochs.beginningAt(moment.height()).ifPresent(d -> ValidatorSetState.begin(block, d, moment.time()));
    }

    /**
     * Executes a batch on the block's overlay, completely or not at all.
     *
     * @return why the batch is refused; empty if it was executed
     */
    public Optional<BatchRefusal> execute(ParsedBatch batch, StateOverlay block, ExecutionTime moment) {
        BatchHeader header = batch.header();
        long time = moment.time();
        int place = -1;
        try {
            PublicKey key = activeKey(batch, block, time);
            unless(signatures.signed(batch, key), RefusalReason.SIGNATURE, () -> "the signature does not verify");
            unless(time <= header.notAfter(), RefusalReason.EXPIRED, () -> "notAfter lies before the block");
            unless(
                    header.notAfter() <= time + ChainLimits.BATCH_TTL_MILLIS_MAX,
                    RefusalReason.TTL,
                    () -> "notAfter lies more than ten minutes after the block");
            unless(
                    block.nonce(header.author(), header.nonce()).orElse(-1L) < time,
                    RefusalReason.REPLAY,
                    () -> "nonce " + header.nonce());
            Optional<String> countersigner =
                    BrandKeyRules.countersigner(batch.statements(), block, header.chain(), time);
            StateOverlay overlay = new StateOverlay(block);
            overlay.remember(header.author(), header.nonce(), header.notAfter());
            List<EntryUndoValues> footprints = new ArrayList<>();
            for (Statement statement : batch.statements()) {
                place++;
                footprints.add(new EntryUndoValues(batch.entryHashes().get(place)));
                EntryContext at =
                        new EntryContext(overlay, header.chain(), header.author(), moment, footprints.get(place));
                BrandKeyRules.requireCountersignature(at, statement, countersigner);
                apply(at, statement);
            }
            CorrectionRules.remember(overlay, batch, moment, footprints);
            block.absorb(overlay);
            return Optional.empty();
        } catch (RuleViolationException e) {
            return Optional.of(e.at(place));
        }
    }

    /** The key that must have signed this batch, or the refusal of step 3. */
    public KeyAnswer keyOf(ParsedBatch batch, LedgerState state, long time) {
        try {
            return new KeyFound(activeKey(batch, state, time));
        } catch (RuleViolationException e) {
            return new KeyRefused(e.at(-1));
        }
    }

    public sealed interface KeyAnswer {}

    public record KeyFound(PublicKey key) implements KeyAnswer {}

    public record KeyRefused(BatchRefusal refusal) implements KeyAnswer {}

    private PublicKey activeKey(ParsedBatch batch, LedgerState state, long time) {
        BatchHeader header = batch.header();
        String name = GovernanceRules.key(header.author(), header.key());
        Optional<CanonicalJson> key = state.value(name);
        if (key.isEmpty()) {
            return introduced(batch, state);
        }
        unless(GovernanceRules.active(key.get(), time), RefusalReason.KEY, () -> name + " is not active");
        String pub = key.get().text("pub");
        return PublicKey.ofBase64(pub).orElseThrow(() -> new IllegalStateException("no key: " + pub));
    }

    /**
     * A party that joins has no key on the chain yet. Its first entry must introduce it with the operators' approval and with the key that signs
     * this batch.
     */
    private static PublicKey introduced(ParsedBatch batch, LedgerState state) {
        BatchHeader header = batch.header();
        boolean introduces = batch.statements().get(0) instanceof NewPartyStatement party
                && party.party().equals(header.author())
                && party.key().equals(header.key())
                && state.value("party." + header.author()).isEmpty()
                && GovernanceRules.operators(state).approve(party, header.chain());
        unless(introduces, RefusalReason.KEY, () -> "no key " + header.key() + " of party " + header.author());
        return PublicKey.ofBase64(((NewPartyStatement) batch.statements().get(0)).pub())
                .orElseThrow(
                        () -> RuleViolationException.rule(RefusalReason.KEY, "pub is no Ed25519 key of full order"));
    }

    private static void apply(EntryContext at, Statement statement) {
        switch (statement) {
            case MovementStatement movement -> ItemMovementRules.move(at, movement);
            case PackingStatement packing -> PackingRules.pack(at, packing);
            case AssemblyStatement building -> AssemblyRules.build(at, building);
            case CountedPartsStatement stock -> AssemblyRules.flow(at, stock);
            case OwnershipStatement ownership -> OwnershipRules.pass(at, ownership);
            case RecallOrLiftStatement recalling -> RecallRules.mark(at, recalling);
            case PartyMasterDataStatement declaration -> declare(at, declaration);
            case GovernanceStatement governed -> govern(at, governed);
            case EquivocationStatement evidence -> ValidatorSetState.accuse(at, evidence);
        }
    }

    private static void declare(EntryContext at, PartyMasterDataStatement statement) {
        switch (statement) {
            case IssueCodesStatement issue -> ProductLotAndBatchRules.issue(at, issue);
            case ProductStatement product -> ProductLotAndBatchRules.describe(at, product);
            case LotStatement lot -> ProductLotAndBatchRules.open(at, lot);
            case AuthoriseStatement grant -> AuthorisationRules.grant(at, grant);
            case RevokeAuthorisationStatement revoke -> AuthorisationRules.revoke(at, revoke);
            case AdmitStatement admit -> GovernanceRules.admit(at, admit);
            case DocumentCommitmentStatement note -> {
                // its place in the log is all that it needs
            }
            case KeyVetoStatement veto -> GovernanceRules.vetoKey(at, veto);
            case OwnKeyChangeStatement change -> BrandKeyRules.change(at, change);
            case CountersignStatement countersign -> {
                // verified before the first entry
            }
        }
    }

    private static void govern(EntryContext at, GovernanceStatement statement) {
        switch (statement) {
            case NewPartyStatement party -> GovernanceRules.join(at, party);
            case PartyChangeStatement change -> GovernanceRules.change(at, change);
            case NewKeyStatement added -> GovernanceRules.addKey(at, added);
            case KeyRevocationStatement revocation -> GovernanceRules.revokeKey(at, revocation);
            case CodeLicenceStatement licence -> GovernanceRules.license(at, licence);
            case OperatorsChangeStatement change -> GovernanceRules.change(at, change);
            case ValidatorChangeStatement change -> ValidatorSetState.change(at, change);
        }
    }
}
