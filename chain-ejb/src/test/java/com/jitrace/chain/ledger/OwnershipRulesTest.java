package com.jitrace.chain.ledger;

import static com.jitrace.chain.ledger.World.AUTH_SHOP;
import static com.jitrace.chain.ledger.World.CARRIER;
import static com.jitrace.chain.ledger.World.REF;
import static com.jitrace.chain.ledger.World.SHOP;
import static com.jitrace.chain.ledger.World.auth;
import static com.jitrace.chain.ledger.World.id;
import static com.jitrace.chain.ledger.World.items;
import static com.jitrace.chain.ledger.World.key;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.CancelStatement;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventPlace;
import com.jitrace.chain.entry.ItemReference;
import com.jitrace.chain.entry.ObserveStatement;
import com.jitrace.chain.entry.OwnerClaimStatement;
import com.jitrace.chain.entry.OwnerTransferStatement;
import com.jitrace.chain.entry.ReceiveStatement;
import com.jitrace.chain.entry.RefusalReason;
import com.jitrace.chain.entry.ReturnStatement;
import com.jitrace.chain.entry.SellStatement;
import com.jitrace.chain.entry.ShipStatement;
import com.jitrace.chain.merkle.DomainSeparationTag;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.signing.SecretKey;
import java.util.Base64;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OwnershipRulesTest {
    private static final ItemReference ITEM = new ItemReference(REF, 3);
    private static final EventDetails AT_SHOP =
            EventDetails.none().withAuth(AUTH_SHOP).withPlace(EventPlace.of("FR-IDF"));
    private final World world = new World().started();

    @BeforeEach
    void sold() {
        world.allowed("brand", new ShipStatement(items(0, 9), SHOP, EventDetails.none()));
        world.allowed("shop", new ReceiveStatement(items(0, 9), AT_SHOP));
        world.allowed("shop", new SellStatement(items(3, 3), AT_SHOP));
    }

    private static String sign(SecretKey key, DomainSeparationTag tag, byte[] content) {
        return Base64.getEncoder().encodeToString(key.sign(tag.before(content)));
    }

    private static String pub(String name) {
        return key(name).publicKey().base64();
    }

    private OwnerClaimStatement claim(ItemReference item, String owner, long q) {
        byte[] content = OwnerClaimStatement.signed(world.genesis.chainId(), item, pub(owner), q);
        return new OwnerClaimStatement(
                item, Optional.empty(), pub(owner), sign(key(owner), DomainSeparationTag.CLAIM, content));
    }

    private OwnerTransferStatement transfer(String from, String to, long q, long notAfter) {
        byte[] offer = OwnerTransferStatement.Offer.signed(world.genesis.chainId(), pub("invite"), ITEM, notAfter, q);
        String offerHash = Hash.over(DomainSeparationTag.OFFER.before(offer)).hex();
        byte[] accept = OwnerTransferStatement.Accept.signed(ITEM, pub(to), offerHash);
        return new OwnerTransferStatement(
                ITEM,
                pub(to),
                new OwnerTransferStatement.Offer(
                        pub("invite"), notAfter, sign(key(from), DomainSeparationTag.OFFER, offer)),
                new OwnerTransferStatement.Accept(
                        sign(key("invite"), DomainSeparationTag.ACCEPT, accept),
                        sign(key(to), DomainSeparationTag.ACCEPT, accept)));
    }

    @Test
    void aSoldItemIsClaimedOnceWithTheOwnersKey() {
        OwnerClaimStatement stolen = new OwnerClaimStatement(
                ITEM, Optional.empty(), pub("anna"), claim(ITEM, "bob", 0).sig());
        assertThat(world.refused("brand", stolen)).isEqualTo(RefusalReason.OWNER_SIGNATURE);
        assertThat(world.refused("brand", claim(ITEM, "anna", 1))).isEqualTo(RefusalReason.OWNER_SIGNATURE);
        assertThat(world.refused("shop", claim(ITEM, "anna", 0))).isEqualTo(RefusalReason.NOT_AUTHORISED);
        world.allowed("brand", claim(ITEM, "anna", 0));
        assertThat(world.item(3).text("s")).isEqualTo("owned");
        assertThat(world.item(3).text("k")).isEqualTo(pub("anna"));
        assertThat(world.item(3).whole("q")).isEqualTo(1);
        assertThat(world.item(3).get("f")).isEmpty();
        assertThat(world.refused("brand", claim(ITEM, "bob", 1))).isEqualTo(RefusalReason.STATE);
    }

    @Test
    void aClaimBeforeTheSaleIsFlagged() {
        world.allowed("brand", claim(new ItemReference(REF, 4), "anna", 0));
        assertThat(world.item(4).texts("f")).containsExactly("claim-before-sale");
        assertThat(world.refused("brand", claim(new ItemReference(REF, 100), "anna", 0)))
                .isEqualTo(RefusalReason.FIELD);
    }

    @Test
    void aRelayClaimsUnderItsAuthorisation() {
        world.allowed("brand", auth(id("relay"), CARRIER, AuthorisableAct.CLAIM));
        OwnerClaimStatement direct = claim(ITEM, "anna", 0);
        world.allowed("carrier", new OwnerClaimStatement(ITEM, Optional.of(id("relay")), direct.k(), direct.sig()));
    }

    @Test
    void anOwnerHandsOnAndEverySignatureCounts() {
        world.allowed("brand", claim(ITEM, "anna", 0));
        long later = world.time + 1000;
        OwnerTransferStatement good = transfer("anna", "bob", 1, later);
        OwnerTransferStatement.Accept swapped = new OwnerTransferStatement.Accept(
                good.accept().byTaker(), good.accept().byTaker());
        OwnerTransferStatement.Accept noTaker = new OwnerTransferStatement.Accept(
                good.accept().byInvite(), good.accept().byInvite());
        assertThat(world.refused("shop", transfer("thief", "bob", 1, later))).isEqualTo(RefusalReason.OWNER_SIGNATURE);
        assertThat(world.refused("shop", transfer("anna", "bob", 0, later))).isEqualTo(RefusalReason.OWNER_SIGNATURE);
        assertThat(world.refused("shop", new OwnerTransferStatement(ITEM, good.k(), good.offer(), swapped)))
                .isEqualTo(RefusalReason.OWNER_SIGNATURE);
        assertThat(world.refused("shop", new OwnerTransferStatement(ITEM, good.k(), good.offer(), noTaker)))
                .isEqualTo(RefusalReason.OWNER_SIGNATURE);
        assertThat(world.refused("shop", new OwnerTransferStatement(ITEM, pub("eve"), good.offer(), good.accept())))
                .isEqualTo(RefusalReason.OWNER_SIGNATURE);
        assertThat(world.refused("shop", transfer("anna", "bob", 1, world.time - 1)))
                .isEqualTo(RefusalReason.STATE);
        world.allowed("carrier", good);
        assertThat(world.item(3).text("k")).isEqualTo(pub("bob"));
        assertThat(world.refused("carrier", good)).isEqualTo(RefusalReason.OWNER_SIGNATURE);
        world.allowed("shop", transfer("bob", "anna", 2, later));
        assertThat(world.item(3).whole("q")).isEqualTo(3);
    }

    @Test
    void whatIsOwnedIsNobodyElsesToMove() {
        world.allowed("brand", claim(ITEM, "anna", 0));
        assertThat(world.refused("brand", new CancelStatement(items(3, 3), EventDetails.none())))
                .isEqualTo(RefusalReason.STATE);
        assertThat(world.refused("shop", new ReturnStatement(items(3, 3), AT_SHOP)))
                .isEqualTo(RefusalReason.STATE);
        assertThat(world.refused("shop", new SellStatement(items(3, 3), AT_SHOP)))
                .isEqualTo(RefusalReason.STATE);
        assertThat(world.refused("shop", transfer("anna", "bob", 0, world.time + 50)))
                .isEqualTo(RefusalReason.OWNER_SIGNATURE);
        assertThat(world.refused("brand", claim(new ItemReference("ZZZZZ", 1), "anna", 0)))
                .isEqualTo(RefusalReason.UNKNOWN);
    }

    @Test
    void anObservationIsHistoryAndNothingElse() {
        var before = world.item(3);
        world.allowed("brand", new ObserveStatement(items(3, 3), "inspection", EventDetails.none()));
        var after = world.item(3);
        assertThat(after.whole("n")).isEqualTo(before.whole("n") + 1);
        assertThat(after.with("h", before.text("h")).with("n", before.whole("n")))
                .isEqualTo(before);
        assertThat(world.refused("shop", new ObserveStatement(items(3, 3), "inspection", AT_SHOP)))
                .isEqualTo(RefusalReason.AUTH_ACT);
    }
}
