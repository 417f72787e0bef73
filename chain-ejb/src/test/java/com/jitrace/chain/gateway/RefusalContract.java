package com.jitrace.chain.gateway;

import static com.jitrace.chain.ledger.World.AUTH_SHOP;
import static com.jitrace.chain.ledger.World.BRAND;
import static com.jitrace.chain.ledger.World.CARRIER;
import static com.jitrace.chain.ledger.World.PRODUCT;
import static com.jitrace.chain.ledger.World.REF;
import static com.jitrace.chain.ledger.World.SHOP;
import static com.jitrace.chain.ledger.World.hash;
import static com.jitrace.chain.ledger.World.id;
import static com.jitrace.chain.ledger.World.issue;
import static com.jitrace.chain.ledger.World.items;
import static com.jitrace.chain.ledger.World.key;
import static com.jitrace.chain.ledger.World.party;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.AuthoriseStatement;
import com.jitrace.chain.entry.BatchHeader;
import com.jitrace.chain.entry.BatchRefusal;
import com.jitrace.chain.entry.CancelStatement;
import com.jitrace.chain.entry.CodeLicenceStatement;
import com.jitrace.chain.entry.CountedPartsStatement;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.EventPlace;
import com.jitrace.chain.entry.IssueCodesStatement;
import com.jitrace.chain.entry.ItemReference;
import com.jitrace.chain.entry.KeyRevocationStatement;
import com.jitrace.chain.entry.LotStatement;
import com.jitrace.chain.entry.NewPartyStatement;
import com.jitrace.chain.entry.OwnKeyChangeStatement;
import com.jitrace.chain.entry.OwnerClaimStatement;
import com.jitrace.chain.entry.OwnerSignedStatement;
import com.jitrace.chain.entry.ProductStatement;
import com.jitrace.chain.entry.RecallScope;
import com.jitrace.chain.entry.RecallStatement;
import com.jitrace.chain.entry.RefusalReason;
import com.jitrace.chain.entry.RevokeAuthorisationStatement;
import com.jitrace.chain.entry.SellStatement;
import com.jitrace.chain.entry.ShipStatement;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.merkle.MerkleLogTree;
import com.jitrace.chain.signing.BatchSigner;
import com.jitrace.chain.signing.GovernanceOperatorSet;
import com.jitrace.chain.signing.SignedBatch;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Provokes every coded reason of a refusal; a reason without a row fails the test. */
public abstract class RefusalContract extends GatewayTrial {
    private static final long FAR_AHEAD = 9_000_000_000L;
    private static final EventDetails PARIS = EventDetails.none().withPlace(EventPlace.of("FR-IDF"));

    /** A batch that must be refused for this reason. */
    private record Row(RefusalReason reason, String what, Callable<SignedBatch> batch) {}

    @TestFactory
    Stream<DynamicTest> everyReasonIsGiven() throws Exception {
        prepared();
        List<Row> rows = Stream.of(formRows(), batchRows(), fieldRows(), authorisationRows(), stateRows())
                .flatMap(List::stream)
                .toList();
        Set<RefusalReason> given = rows.stream().map(Row::reason).collect(Collectors.toSet());
        Stream<DynamicTest> each = rows.stream()
                .map(row -> DynamicTest.dynamicTest(row.reason + ": " + row.what, () -> {
                    BatchRefusal refusal = refused(row.batch.call());
                    assertThat(refusal.reason()).as(refusal.detail()).isEqualTo(row.reason);
                }));
        return Stream.concat(
                each,
                Stream.of(DynamicTest.dynamicTest(
                        "no reason is missing",
                        () -> assertThat(given).isEqualTo(EnumSet.allOf(RefusalReason.class)))));
    }

    /** Creates what the rows need: narrow, future and revoked authorisations, another brand, a revoked key, an owner, a recall, a lot. */
    private void prepared() throws Exception {
        begin();
        long now = System.currentTimeMillis();
        allowed("carrier", approved(party("carrier")));
        allowed("late", approved(party("late")));
        allowed("brand", approved(new KeyRevocationStatement(List.of(), id("late"), id("late key"), now - 1000)));
        NewPartyStatement other = NewPartyStatement.brand(
                id("other"),
                "Other",
                List.of(),
                id("other key"),
                key("other").publicKey().base64());
        allowed(
                "other",
                approved(other),
                approved(new CodeLicenceStatement(List.of(), id("other licence"), id("other"), 5, now + FAR_AHEAD)));
        allowed(
                "brand",
                new ProductStatement(id("second"), Optional.empty(), Optional.empty(), hash("s")),
                new LotStatement(id("lot"), PRODUCT, Optional.empty()),
                auth("future", PRODUCT, "FR", now + FAR_AHEAD),
                auth("italy", PRODUCT, "IT", 0),
                auth("second only", id("second"), "FR", 0),
                auth("revoked", PRODUCT, "FR", 0),
                new RevokeAuthorisationStatement(id("revoked")),
                new RecallStatement(
                        new RecallScope.OfItems(((EventGoods.Loose) items(9, 9)).items()),
                        Optional.empty(),
                        Optional.empty()),
                claim(20, "anna", "anna"));
    }

    private static AuthoriseStatement auth(String name, String product, String area, long from) {
        return new AuthoriseStatement(
                id(name),
                SHOP,
                List.of(product),
                List.of(area),
                List.of(AuthorisableAct.SELL),
                from,
                System.currentTimeMillis() + 2 * FAR_AHEAD,
                Optional.empty());
    }

    private OwnerClaimStatement claim(int index, String owner, String signer) {
        ItemReference item = new ItemReference(REF, index);
        String k = key(owner).publicKey().base64();
        byte[] content = com.jitrace.chain.merkle.DomainSeparationTag.CLAIM.before(
                OwnerClaimStatement.signed(gateway.genesis().chainId(), item, k, 0));
        return new OwnerClaimStatement(
                item, Optional.empty(), k, base64(key(signer).sign(content)));
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    private static Row row(RefusalReason reason, String text, Callable<SignedBatch> batch) {
        return new Row(reason, text, batch);
    }

    private Row row(RefusalReason reason, String text, String author, Statement... statements) {
        return new Row(reason, text, () -> batch(author, statements));
    }

    /** A correctly signed batch whose only entry has these bytes. */
    private SignedBatch raw(byte[] entry) {
        String root = MerkleLogTree.root(List.of(entry)).hex();
        String nonce = nextNonce();
        long notAfter = System.currentTimeMillis() + 300_000;
        byte[] signed = com.jitrace.chain.merkle.DomainSeparationTag.BATCH.before(
                BatchHeader.unsigned(BRAND, gateway.genesis().chainId(), 1, id("brand key"), nonce, notAfter, root));
        BatchHeader header = new BatchHeader(
                BRAND,
                gateway.genesis().chainId(),
                1,
                id("brand key"),
                nonce,
                notAfter,
                root,
                base64(key("brand").sign(signed)));
        return new SignedBatch(header.leaf(), List.of(entry));
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private List<Row> formRows() {
        String teleport = "{\"body\":{},\"i\":0,\"n\":\"" + id("n") + "\",\"t\":\"teleport\"}";
        return List.of(
                row(RefusalReason.NON_CANONICAL, "a blank in the JSON", () -> raw(utf8(teleport.replace(":0", ": 0")))),
                row(RefusalReason.NON_CANONICAL, "a type nobody knows", () -> raw(utf8(teleport))),
                row(
                        RefusalReason.NON_CANONICAL,
                        "fields in another order",
                        () -> raw(utf8("{\"t\":\"ship\",\"body\":{}}"))),
                row(RefusalReason.NON_CANONICAL, "not UTF-8", () -> raw(new byte[] {'{', (byte) 0xff, '}'})),
                row(RefusalReason.LIMIT, "1001 entries", () -> {
                    SignedBatch one = batch("brand", issue("AAAAA", 1));
                    return new SignedBatch(
                            one.leaf(), Collections.nCopies(1001, one.entries().get(0)));
                }),
                row(RefusalReason.LIMIT, "a leaf of 32,769 bytes", () -> raw(new byte[32_769])));
    }

    private List<Row> batchRows() {
        ShipStatement ship = new ShipStatement(items(30, 30), SHOP, EventDetails.none());
        return List.of(
                row(
                        RefusalReason.BAD_BATCH,
                        "for another chain",
                        () -> signed(hash("chain"), 300_000, nextNonce(), ship)),
                row(
                        RefusalReason.BAD_BATCH,
                        "another entry than signed",
                        () -> new SignedBatch(
                                batch("brand", ship).leaf(),
                                batch("brand", ship).entries())),
                row(RefusalReason.KEY, "an author nobody knows", "stranger", ship),
                row(RefusalReason.KEY, "a revoked key", "late", ship),
                row(RefusalReason.KEY, "a newcomer whom no operator approved", "newcomer", party("newcomer")),
                row(RefusalReason.SIGNATURE, "forged", () -> batch("brand", key("thief"), ship)),
                row(RefusalReason.SIGNATURE, "R of small order", () -> resigned(batch("brand", ship), smallR())),
                row(RefusalReason.SIGNATURE, "S beyond the group order", () -> {
                    SignedBatch good = batch("brand", ship);
                    return resigned(
                            good, beyondOrder(BatchHeader.parse(good.leaf()).signature()));
                }),
                row(RefusalReason.EXPIRED, "a minute late", () -> signed(chainId(), -60_000, nextNonce(), ship)),
                row(RefusalReason.TTL, "twenty minutes ahead", () -> signed(chainId(), 1_200_000, nextNonce(), ship)),
                row(RefusalReason.REPLAY, "a nonce once more", () -> {
                    String nonce = nextNonce();
                    SignedBatch first = signed(
                            chainId(), 300_000, nonce, new ShipStatement(items(31, 31), SHOP, EventDetails.none()));
                    accepted(first);
                    assertThat(settled(first.batchId())).isInstanceOf(BatchOutcome.Final.class);
                    return signed(chainId(), 300_000, nonce, ship);
                }));
    }

    private String chainId() {
        return gateway.genesis().chainId();
    }

    private static SignedBatch signed(String chain, long millisAhead, String nonce, Statement statement) {
        return new BatchSigner(chain, BRAND, id("brand key"), key("brand"))
                .sign(nonce, System.currentTimeMillis() + millisAhead, List.of(statement));
    }

    private static SignedBatch resigned(SignedBatch batch, byte[] signature) {
        BatchHeader h = BatchHeader.parse(batch.leaf());
        BatchHeader other = new BatchHeader(
                h.author(), h.chain(), h.count(), h.key(), h.nonce(), h.notAfter(), h.root(), base64(signature));
        return new SignedBatch(other.leaf(), batch.entries());
    }

    /** A signature with the neutral point as R; lenient verifiers accept it for a key of small order. */
    private static byte[] smallR() {
        byte[] signature = new byte[64];
        signature[0] = 1;
        return signature;
    }

    /** Adds the group order L to S. Lenient verifiers accept this second form of the same signature. */
    private static byte[] beyondOrder(byte[] signature) {
        BigInteger order = BigInteger.TWO.pow(252).add(new BigInteger("27742317777372353535851937790883648493"));
        byte[] bigEndian = new byte[32];
        for (int i = 0; i < 32; i++) {
            bigEndian[i] = signature[63 - i];
        }
        byte[] sum = new BigInteger(1, bigEndian).add(order).toByteArray();
        byte[] changed = Arrays.copyOf(signature, 64);
        for (int i = 0; i < 32; i++) {
            changed[32 + i] = i < sum.length ? sum[sum.length - 1 - i] : 0;
        }
        return changed;
    }

    private List<Row> fieldRows() throws Exception {
        String small = base64(Arrays.copyOf(new byte[] {1}, 32));
        CodeLicenceStatement more =
                new CodeLicenceStatement(List.of(), id("more"), BRAND, 5, System.currentTimeMillis() + FAR_AHEAD);
        return List.of(
                row(
                        RefusalReason.FIELD,
                        "an index beyond the batch",
                        "brand",
                        new ShipStatement(items(99, 100), SHOP, EventDetails.none())),
                row(
                        RefusalReason.FIELD,
                        "an event of last week",
                        "brand",
                        new ShipStatement(
                                items(30, 30), SHOP, EventDetails.none().withAt(1))),
                row(
                        RefusalReason.FIELD,
                        "a key of small order",
                        "brand",
                        approved(NewPartyStatement.partner(id("weak"), hash("c"), id("weak key"), small))),
                row(
                        RefusalReason.UNKNOWN,
                        "to nobody",
                        "brand",
                        new ShipStatement(items(30, 30), id("nobody"), EventDetails.none())),
                row(RefusalReason.EXISTS, "a batch reference once more", "brand", issue(REF, 1)),
                row(
                        RefusalReason.EXISTS,
                        "another brand's GTIN",
                        "other",
                        new ProductStatement(id("copy"), Optional.of(hash("gtin")), Optional.empty(), hash("s"))),
                row(RefusalReason.APPROVALS, "no operator", "brand", more),
                row(
                        RefusalReason.APPROVALS,
                        "operators of another chain",
                        "brand",
                        GovernanceOperatorSet.sign(more, hash("chain"), "op1", operator())),
                row(
                        RefusalReason.APPROVALS,
                        "somebody who is no operator",
                        "brand",
                        GovernanceOperatorSet.sign(more, chainId(), "op1", key("thief"))));
    }

    private List<Row> authorisationRows() {
        EventGoods one = items(0, 0);
        EventDetails shop = PARIS.withAuth(AUTH_SHOP);
        return List.of(
                row(RefusalReason.NOT_AUTHORISED, "no authorisation named", "shop", new SellStatement(one, PARIS)),
                row(
                        RefusalReason.NOT_AUTHORISED,
                        "another party's authorisation",
                        "carrier",
                        new SellStatement(one, shop)),
                row(
                        RefusalReason.NOT_AUTHORISED,
                        "a recall by a shop",
                        "shop",
                        new RecallStatement(new RecallScope.OfProduct(PRODUCT), Optional.empty(), Optional.empty())),
                row(
                        RefusalReason.COUNTERSIGNATURE,
                        "codes without the own key",
                        "brand",
                        new OwnKeyChangeStatement(
                                BRAND, Optional.of(key("own").publicKey().base64()), 1, false),
                        issue("0WNKY", 1)),
                row(
                        RefusalReason.AUTH_REVOKED,
                        "taken back",
                        "shop",
                        new SellStatement(one, PARIS.withAuth(id("revoked")))),
                row(RefusalReason.AUTH_TIME, "not begun", "shop", new SellStatement(one, PARIS.withAuth(id("future")))),
                row(
                        RefusalReason.AUTH_ACT,
                        "to sell and receive is not to cancel",
                        "shop",
                        new CancelStatement(one, shop)),
                row(
                        RefusalReason.AUTH_PRODUCT,
                        "for another product",
                        "shop",
                        new SellStatement(one, PARIS.withAuth(id("second only")))),
                row(
                        RefusalReason.AUTH_REGION,
                        "Paris is not in Italy",
                        "shop",
                        new SellStatement(one, PARIS.withAuth(id("italy")))),
                row(
                        RefusalReason.LICENCE,
                        "another brand's licence",
                        "brand",
                        new IssueCodesStatement("AAAAA", BRAND, 1, id("other licence"), PRODUCT, hash("r"))),
                row(RefusalReason.LICENCE_EXCEEDED, "21 codes of 20", "brand", issue("AAAAA", 21)));
    }

    private List<Row> stateRows() {
        EventDetails shop = PARIS.withAuth(AUTH_SHOP);
        ItemReference owned = new ItemReference(REF, 20);
        byte[] word = com.jitrace.chain.merkle.DomainSeparationTag.OWNER.before(
                OwnerSignedStatement.signed(chainId(), OwnerSignedStatement.Kind.STOLEN, owned, 1));
        return List.of(
                row(RefusalReason.CUSTODY, "what the brand holds", "shop", new SellStatement(items(40, 40), shop)),
                row(
                        RefusalReason.CUSTODY,
                        "what the shop holds",
                        "brand",
                        new ShipStatement(items(0, 0), CARRIER, EventDetails.none())),
                row(
                        RefusalReason.STATE,
                        "an owned item",
                        "brand",
                        new CancelStatement(items(20, 20), EventDetails.none())),
                row(RefusalReason.STATE, "a second claim", () -> batch("brand", claim(20, "bob", "bob"))),
                row(RefusalReason.RECALLED, "a recalled item", "shop", new SellStatement(items(9, 9), shop)),
                row(
                        RefusalReason.STOCK,
                        "more than there is",
                        "brand",
                        new CountedPartsStatement(
                                id("lot"), CountedPartsStatement.Flow.OUT, 1, Optional.empty(), EventDetails.none())),
                row(
                        RefusalReason.OWNER_SIGNATURE,
                        "a claim signed by another",
                        () -> batch("brand", claim(21, "bob", "anna"))),
                row(
                        RefusalReason.OWNER_SIGNATURE,
                        "stolen, says a thief",
                        "carrier",
                        new OwnerSignedStatement(
                                OwnerSignedStatement.Kind.STOLEN,
                                owned,
                                base64(key("thief").sign(word)))));
    }
}
