package com.jitrace.chain.ledger;

import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.AuthoriseStatement;
import com.jitrace.chain.entry.BatchRefusal;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.CodeLicenceStatement;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.GovernanceStatement;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.IssueCodesStatement;
import com.jitrace.chain.entry.NewPartyStatement;
import com.jitrace.chain.entry.ProductStatement;
import com.jitrace.chain.entry.RefusalReason;
import com.jitrace.chain.entry.ReleaseStatement;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.ItemMerkleTree;
import com.jitrace.chain.merkle.StateMerkleTree;
import com.jitrace.chain.signing.BatchSigner;
import com.jitrace.chain.signing.GovernanceOperatorSet;
import com.jitrace.chain.signing.ParsedBatch;
import com.jitrace.chain.signing.PublicKey;
import com.jitrace.chain.signing.SecretKey;
import com.jitrace.chain.signing.SignedBatch;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Data for ledger tests: one operator, a brand with a product and 100 codes, a carrier and a shop. */
public final class World {
    public static final String BRAND = id("brand");
    public static final String SHOP = id("shop");
    public static final String CARRIER = id("carrier");
    public static final String PRODUCT = id("product");
    public static final String LICENCE = id("licence");
    public static final String AUTH_SHOP = id("auth shop");
    public static final String AUTH_CARRIER = id("auth carrier");
    public static final String REF = "7F3KQ";
    public static final long START = 1_800_000_000_000L;

    public static final Genesis GENESIS = new Genesis(
            0,
            "test.example/jitrace",
            List.of(new Genesis.Operator("op1", key("operator").publicKey())),
            1,
            new ValidatorSet(List.of(new VerificationKey("v1", key("validator").publicKey()))));

    public final Genesis genesis = GENESIS;
    public final Ledger ledger = new Ledger(ParsedBatch::signedBy);
    public final StateOverlay state = new StateOverlay(new Nothing());
    public long time = START;
    public long height = 1;
    private int nonces;

    private static final class Nothing implements LedgerState {
        @Override
        public Optional<CanonicalJson> value(String key) {
            return Optional.empty();
        }

        @Override
        public Optional<Long> nonce(String author, String nonce) {
            return Optional.empty();
        }

        @Override
        public Optional<CanonicalJson> past(String batchId) {
            return Optional.empty();
        }

        @Override
        public Optional<StateMerkleTree.Node> node(StateMerkleTree.Place place) {
            return Optional.empty();
        }

        @Override
        public ItemMerkleTree.Node node(ItemMerkleTree.Place place) {
            throw new IllegalStateException("no node at " + place);
        }
    }

    public World() {
        Ledger.begin(state, genesis);
    }

    /** 32 hex digits derived from a name. */
    public static String id(String name) {
        return hash(name).substring(0, 32);
    }

    public static String hash(String name) {
        return Hash.over(name.getBytes(StandardCharsets.UTF_8)).hex();
    }

    public static SecretKey key(String name) {
        return SecretKey.ofSeed(Hash.over(name.getBytes(StandardCharsets.UTF_8)).bytes());
    }

    public static Statement approved(GovernanceStatement statement) {
        return approved(statement, GENESIS.chainId());
    }

    public static Statement approved(GovernanceStatement statement, String chainId) {
        return GovernanceOperatorSet.sign(statement, chainId, "op1", key("operator"));
    }

    public static NewPartyStatement party(String name) {
        String pub = key(name).publicKey().base64();
        return name.equals("brand")
                ? NewPartyStatement.brand(id(name), "Maison Test", List.of("950600"), id(name + " key"), pub)
                : NewPartyStatement.partner(id(name), hash(name + " commit"), id(name + " key"), pub);
    }

    public static ProductStatement product() {
        return new ProductStatement(
                PRODUCT, Optional.of(hash("gtin")), Optional.of(hash("gtin commit")), hash("sheet"));
    }

    public static IssueCodesStatement issue(String ref, int count) {
        return new IssueCodesStatement(ref, BRAND, count, LICENCE, PRODUCT, hash("root"));
    }

    public static AuthoriseStatement auth(String auth, String to, AuthorisableAct... acts) {
        return new AuthoriseStatement(
                auth, to, List.of("*"), List.of("*"), List.of(acts), 0, START * 2, Optional.empty());
    }

    public static CodeLicenceStatement licence(long granted) {
        return new CodeLicenceStatement(List.of(), LICENCE, BRAND, granted, START + 1_000_000);
    }

    public static EventGoods items(int first, int last) {
        return EventGoods.items(REF, IndexRanges.of(first, last));
    }

    /** Registers all parties, issues and releases 100 codes, and authorises shop and carrier. */
    public World started() {
        allowed("brand", approved(party("brand")));
        allowed("shop", approved(party("shop")));
        allowed("carrier", approved(party("carrier")));
        allowed("brand", approved(licence(1000)), product(), issue(REF, 100));
        allowed("brand", new ReleaseStatement(items(0, 99), Optional.empty(), EventDetails.none()));
        allowed(
                "brand",
                auth(
                        AUTH_SHOP,
                        SHOP,
                        AuthorisableAct.RECEIVE,
                        AuthorisableAct.RETURN,
                        AuthorisableAct.SELL,
                        AuthorisableAct.SHIP));
        allowed(
                "brand",
                auth(AUTH_CARRIER, CARRIER, AuthorisableAct.CANCEL, AuthorisableAct.RECEIVE, AuthorisableAct.SHIP));
        return this;
    }

    public String nextNonce() {
        return id("nonce " + nonces++);
    }

    /** A batch of the party with this name, signed with its key. */
    public SignedBatch batch(String author, Statement... statements) {
        return batch(author, time + 60_000, nextNonce(), key(author), statements);
    }

    public SignedBatch batch(String author, long notAfter, String nonce, SecretKey secret, Statement... statements) {
        return new BatchSigner(genesis.chainId(), id(author), id(author + " key"), secret)
                .sign(nonce, notAfter, List.of(statements));
    }

    public Optional<BatchRefusal> execute(SignedBatch batch) {
        ParsedBatch.Opening opening = ParsedBatch.open(batch, genesis.chainId());
        return opening instanceof ParsedBatch.Closed closed
                ? Optional.of(closed.refusal())
                : ledger.execute(((ParsedBatch.Opened) opening).batch(), state, new ExecutionTime(height++, time++));
    }

    public void allowed(String author, Statement... statements) {
        Optional<BatchRefusal> refusal = execute(batch(author, statements));
        if (refusal.isPresent()) {
            throw new AssertionError(author + " was refused: " + refusal.get());
        }
    }

    boolean accepts(String author, Statement statement) {
        return execute(batch(author, statement)).isEmpty();
    }

    /** The reason for which these statements are refused. */
    public RefusalReason refused(String author, Statement... statements) {
        return refused(batch(author, statements));
    }

    public RefusalReason refused(SignedBatch batch) {
        return execute(batch)
                .orElseThrow(() -> new AssertionError("not refused"))
                .reason();
    }

    public CanonicalJson item(int index) {
        int count = (int) state.value("batch." + REF).orElseThrow().whole("count");
        return state.item(REF, count, index);
    }

    /** The value of a key, which must exist. */
    public CanonicalJson value(String key) {
        return state.value(key).orElseThrow(() -> new AssertionError("no " + key));
    }

    public CanonicalJson unit(String name) {
        return value("unit." + id(name));
    }

    public static PublicKey publicKey(String name) {
        return key(name).publicKey();
    }
}
