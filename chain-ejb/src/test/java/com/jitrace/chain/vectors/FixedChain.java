package com.jitrace.chain.vectors;

import com.jitrace.chain.block.BlockBuilder;
import com.jitrace.chain.block.ChainTip;
import com.jitrace.chain.block.ExecutedBlock;
import com.jitrace.chain.checkpoint.CheckpointCertificate;
import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.checkpoint.NoteSignatureLine;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.entry.CodeLicenceStatement;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.GovernanceStatement;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.IssueCodesStatement;
import com.jitrace.chain.entry.NewPartyStatement;
import com.jitrace.chain.entry.ProductStatement;
import com.jitrace.chain.entry.ReleaseStatement;
import com.jitrace.chain.entry.ShipStatement;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.ledger.Ledger;
import com.jitrace.chain.ledger.StateOverlay;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.node.MemoryState;
import com.jitrace.chain.signing.BatchSigner;
import com.jitrace.chain.signing.GovernanceOperatorSet;
import com.jitrace.chain.signing.ParsedBatch;
import com.jitrace.chain.signing.SecretKey;
import com.jitrace.chain.signing.SignedBatch;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The chain of the test vectors: four validators, one operator, fixed keys and times, three blocks. It has the same bytes in every run. */
public final class FixedChain {
    public static final long TIME = 1_767_225_600_000L;
    public static final String REF = "7F3KQ";
    public static final String GTIN = "09506000134352";
    public static final String BRAND = id("brand");
    public static final String SHOP = id("shop");
    public static final String PRODUCT = id("product");
    public static final String LICENCE = id("licence");
    public static final int COUNT = 100;

    public final Genesis genesis;
    public final MemoryState state = new MemoryState();
    public final List<SignedBatch> batches = new ArrayList<>();
    public final List<ExecutedBlock> blocks = new ArrayList<>();
    public final List<byte[]> leaves = new ArrayList<>();
    private ChainTip tip;

    public FixedChain() {
        this.genesis = new Genesis(
                0,
                "chain.example.com/jitrace",
                List.of(new Genesis.Operator("op1", seed(9).publicKey())),
                1,
                new ValidatorSet(IntStream.rangeClosed(1, 4)
                        .mapToObj(i -> new VerificationKey(validator(i), seed(i).publicKey()))
                        .toList()));
        this.tip = ChainTip.before(genesis);
        StateOverlay start = new StateOverlay(state.state());
        Ledger.begin(start, genesis);
        start.seal();
        state.begin(tip, start);
        CodeLicenceStatement licence =
                new CodeLicenceStatement(List.of(), LICENCE, BRAND, 1_000, TIME + 31_536_000_000L);
        ProductStatement product = new ProductStatement(
                PRODUCT, Optional.of(Hash.over(ascii(GTIN)).hex()), Optional.of(hash("gtin commit")), hash("sheet"));
        IssueCodesStatement issue = new IssueCodesStatement(REF, BRAND, COUNT, LICENCE, PRODUCT, hash("batch root"));
        block(
                batch(
                        "brand",
                        approved(NewPartyStatement.brand(
                                BRAND, "Maison Exemple", List.of("950600"), id("brand key"), pub("brand")))),
                batch("brand", approved(licence), product, issue));
        block(
                batch(
                        "shop",
                        approved(NewPartyStatement.partner(SHOP, hash("shop name"), id("shop key"), pub("shop")))),
                batch("brand", new ReleaseStatement(items(0, 49), Optional.empty(), EventDetails.none())));
        block(batch("brand", new ShipStatement(items(3, 6), SHOP, EventDetails.none())));
    }

    private static com.jitrace.chain.entry.EventGoods items(int first, int last) {
        return com.jitrace.chain.entry.EventGoods.items(REF, IndexRanges.of(first, last));
    }

    /** A key whose seed is this byte 32 times. */
    public static SecretKey seed(int i) {
        byte[] seed = new byte[SecretKey.SEED_BYTES];
        Arrays.fill(seed, (byte) i);
        return SecretKey.ofSeed(seed);
    }

    /** A key whose seed is the hash of a name. */
    public static SecretKey key(String name) {
        return SecretKey.ofSeed(Hash.over(ascii(name)).bytes());
    }

    public static String pub(String name) {
        return key(name).publicKey().base64();
    }

    public static String validator(int i) {
        return "v" + i + ".example.com/jitrace";
    }

    public static String hash(String name) {
        return Hash.over(ascii(name)).hex();
    }

    /** 32 hex digits derived from a name. */
    public static String id(String name) {
        return hash(name).substring(0, 32);
    }

    static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private Statement approved(GovernanceStatement statement) {
        return GovernanceOperatorSet.sign(statement, genesis.chainId(), "op1", seed(9));
    }

    private SignedBatch batch(String author, Statement... statements) {
        SignedBatch batch = new BatchSigner(genesis.chainId(), id(author), id(author + " key"), key(author))
                .sign(id("nonce " + batches.size()), TIME + 300_000, List.of(statements));
        batches.add(batch);
        return batch;
    }

    private void block(SignedBatch... signed) {
        BlockBuilder draft = new BlockBuilder(
                new Ledger(ParsedBatch::signedBy), tip, state.state(), TIME + 1_000L * (blocks.size() + 1));
        for (SignedBatch batch : signed) {
            ParsedBatch opened = ((ParsedBatch.Opened) ParsedBatch.open(batch, genesis.chainId())).batch();
            BlockBuilder.Addition addition = draft.add(opened);
            if (!(addition instanceof BlockBuilder.Added)) {
                throw new AssertionError(addition);
            }
        }
        ExecutedBlock block =
                draft.close(0, validator(1), genesis.validatorSet().hash().hex());
        state.commit(block);
        tip = block.tip();
        blocks.add(block);
        leaves.addAll(block.leaves());
    }

    public CheckpointText checkpoint() {
        return tip.checkpoint(genesis.origin());
    }

    /** A certificate with the signatures of three of the four validators. */
    public CheckpointCertificate certificate() {
        CheckpointText text = checkpoint();
        return new CheckpointCertificate(
                text,
                IntStream.rangeClosed(1, 3)
                        .mapToObj(i -> NoteSignatureLine.sign(text.text(), validator(i), seed(i)))
                        .toList());
    }
}
