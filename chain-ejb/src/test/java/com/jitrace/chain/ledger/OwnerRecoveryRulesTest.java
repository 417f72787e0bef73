package com.jitrace.chain.ledger;

import static com.jitrace.chain.ledger.World.REF;
import static com.jitrace.chain.ledger.World.items;
import static com.jitrace.chain.ledger.World.key;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventPlace;
import com.jitrace.chain.entry.ItemReference;
import com.jitrace.chain.entry.OwnerClaimStatement;
import com.jitrace.chain.entry.OwnerKeyRecoveryNoticeStatement;
import com.jitrace.chain.entry.OwnerRecoveryStatement;
import com.jitrace.chain.entry.OwnerSignedStatement;
import com.jitrace.chain.entry.OwnerSignedStatement.Kind;
import com.jitrace.chain.entry.OwnerTransferStatement;
import com.jitrace.chain.entry.RefusalReason;
import com.jitrace.chain.entry.ReturnStatement;
import com.jitrace.chain.entry.SellStatement;
import com.jitrace.chain.merkle.DomainSeparationTag;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.signing.SecretKey;
import java.util.Base64;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Statements of owners, and the recovery of items whose owner has lost its key. */
class OwnerRecoveryRulesTest {
    private static final ItemReference ITEM = new ItemReference(REF, 3);
    private static final long DAYS_14 = 14 * 24 * 3_600_000L;
    private final World world = new World().started();
    private final String chain = world.genesis.chainId();

    @BeforeEach
    void owned() {
        world.allowed(
                "brand", new SellStatement(items(3, 3), EventDetails.none().withPlace(EventPlace.of("FR-IDF"))));
        String sig = sign("anna", DomainSeparationTag.CLAIM, OwnerClaimStatement.signed(chain, ITEM, pub("anna"), 0));
        world.allowed("brand", new OwnerClaimStatement(ITEM, Optional.empty(), pub("anna"), sig));
    }

    private static String sign(String name, DomainSeparationTag tag, byte[] content) {
        SecretKey secret = key(name);
        return Base64.getEncoder().encodeToString(secret.sign(tag.before(content)));
    }

    private static String pub(String name) {
        return key(name).publicKey().base64();
    }

    private OwnerSignedStatement word(String name, Kind kind, long q) {
        return new OwnerSignedStatement(
                kind, ITEM, sign(name, DomainSeparationTag.OWNER, OwnerSignedStatement.signed(chain, kind, ITEM, q)));
    }

    private OwnerRecoveryStatement recovery(String name, long q) {
        return new OwnerRecoveryStatement(
                ITEM,
                pub(name),
                sign(name, DomainSeparationTag.OWNER, OwnerRecoveryStatement.signed(chain, ITEM, pub(name), q)));
    }

    private static OwnerKeyRecoveryNoticeStatement notice(String name) {
        return new OwnerKeyRecoveryNoticeStatement(ITEM, pub(name), Optional.empty());
    }

    private OwnerTransferStatement transfer(String from, String to, long q) {
        long notAfter = world.time + 1000;
        byte[] offer = OwnerTransferStatement.Offer.signed(chain, pub("invite"), ITEM, notAfter, q);
        byte[] accept = OwnerTransferStatement.Accept.signed(
                ITEM,
                pub(to),
                Hash.over(DomainSeparationTag.OFFER.before(offer)).hex());
        return new OwnerTransferStatement(
                ITEM,
                pub(to),
                new OwnerTransferStatement.Offer(pub("invite"), notAfter, sign(from, DomainSeparationTag.OFFER, offer)),
                new OwnerTransferStatement.Accept(
                        sign("invite", DomainSeparationTag.ACCEPT, accept),
                        sign(to, DomainSeparationTag.ACCEPT, accept)));
    }

    @Test
    void onlyTheOwnerDeclaresItsItemStolenAndFound() {
        assertThat(world.refused("shop", word("thief", Kind.STOLEN, 1))).isEqualTo(RefusalReason.OWNER_SIGNATURE);
        assertThat(world.refused("shop", word("anna", Kind.STOLEN, 0))).isEqualTo(RefusalReason.OWNER_SIGNATURE);
        assertThat(world.refused("shop", word("anna", Kind.FOUND, 1))).isEqualTo(RefusalReason.STATE);
        OwnerSignedStatement stolen = word("anna", Kind.STOLEN, 1);
        world.allowed("shop", stolen);
        assertThat(world.item(3).texts("f")).containsExactly("stolen");
        assertThat(world.item(3).whole("q")).isEqualTo(2);
        assertThat(world.refused("shop", stolen)).isEqualTo(RefusalReason.STATE);
        world.allowed("carrier", word("anna", Kind.FOUND, 2));
        assertThat(world.item(3).get("f")).isEmpty();
        assertThat(world.refused("shop", stolen)).isEqualTo(RefusalReason.OWNER_SIGNATURE);
    }

    @Test
    void oneWordIsNotAnother() {
        OwnerSignedStatement stolen = word("anna", Kind.STOLEN, 1);
        assertThat(world.refused("shop", new OwnerSignedStatement(Kind.WITHDRAW, ITEM, stolen.sig())))
                .isEqualTo(RefusalReason.OWNER_SIGNATURE);
    }

    @Test
    void anOfferThatWasWithdrawnIsVoid() {
        OwnerTransferStatement transfer = transfer("anna", "bob", 1);
        world.allowed("shop", word("anna", Kind.WITHDRAW, 1));
        assertThat(world.refused("shop", transfer)).isEqualTo(RefusalReason.OWNER_SIGNATURE);
        world.allowed("shop", transfer("anna", "bob", 2));
        assertThat(world.refused("shop", word("anna", Kind.WITHDRAW, 3))).isEqualTo(RefusalReason.OWNER_SIGNATURE);
    }

    @Test
    void anItemReturnsOnlyAfterItsOwnerGaveItUp() {
        ReturnStatement back = new ReturnStatement(items(3, 3), EventDetails.none());
        assertThat(world.refused("brand", back)).isEqualTo(RefusalReason.STATE);
        assertThat(world.refused("brand", word("brand", Kind.RENOUNCE, 1))).isEqualTo(RefusalReason.OWNER_SIGNATURE);
        world.allowed("shop", word("anna", Kind.STOLEN, 1));
        assertThat(world.refused("shop", word("anna", Kind.RENOUNCE, 2))).isEqualTo(RefusalReason.STATE);
        world.allowed("shop", word("anna", Kind.FOUND, 2));
        world.allowed("shop", word("anna", Kind.RENOUNCE, 3));
        assertThat(world.refused("shop", transfer("anna", "bob", 4))).isEqualTo(RefusalReason.STATE);
        world.allowed("brand", back);
    }

    @Test
    void whatNobodyOwnsNobodyDeclares() {
        ItemReference other = new ItemReference(REF, 4);
        String sig = sign("anna", DomainSeparationTag.OWNER, OwnerSignedStatement.signed(chain, Kind.STOLEN, other, 0));
        assertThat(world.refused("shop", new OwnerSignedStatement(Kind.STOLEN, other, sig)))
                .isEqualTo(RefusalReason.STATE);
        assertThat(world.refused("brand", new OwnerKeyRecoveryNoticeStatement(other, pub("bob"), Optional.empty())))
                .isEqualTo(RefusalReason.STATE);
    }

    @Test
    void theBrandRecoversFourteenDaysAfterItsNotice() {
        assertThat(world.refused("brand", recovery("new anna", 1))).isEqualTo(RefusalReason.UNKNOWN);
        assertThat(world.refused("shop", notice("new anna"))).isEqualTo(RefusalReason.NOT_AUTHORISED);
        world.allowed("brand", notice("new anna"));
        assertThat(world.refused("brand", recovery("new anna", 1))).isEqualTo(RefusalReason.STATE);
        world.time += DAYS_14;
        assertThat(world.refused("shop", recovery("new anna", 1))).isEqualTo(RefusalReason.NOT_AUTHORISED);
        assertThat(world.refused("brand", recovery("bob", 1))).isEqualTo(RefusalReason.STATE);
        assertThat(world.refused("brand", recovery("new anna", 0))).isEqualTo(RefusalReason.OWNER_SIGNATURE);
        world.allowed("brand", recovery("new anna", 1));
        assertThat(world.item(3).text("k")).isEqualTo(pub("new anna"));
        assertThat(world.item(3).whole("q")).isEqualTo(2);
        assertThat(world.refused("brand", recovery("new anna", 2))).isEqualTo(RefusalReason.STATE);
        assertThat(world.refused("shop", transfer("anna", "bob", 2))).isEqualTo(RefusalReason.OWNER_SIGNATURE);
    }

    @Test
    void theOldKeyVetoes() {
        assertThat(world.refused("shop", word("anna", Kind.VETO, 1))).isEqualTo(RefusalReason.STATE);
        world.allowed("brand", notice("thief"));
        world.allowed("shop", word("anna", Kind.VETO, 1));
        world.time += DAYS_14;
        assertThat(world.refused("brand", recovery("thief", 1))).isEqualTo(RefusalReason.STATE);
        assertThat(world.refused("brand", recovery("thief", 2))).isEqualTo(RefusalReason.STATE);
    }

    @Test
    void anOwnerThatHandsItsItemOnStopsARecoveryToo() {
        world.allowed("brand", notice("thief"));
        world.allowed("shop", transfer("anna", "bob", 1));
        world.time += DAYS_14;
        assertThat(world.refused("brand", recovery("thief", 2))).isEqualTo(RefusalReason.STATE);
    }

    @Test
    void aSecondNoticeStartsTheFourteenDaysAgain() {
        world.allowed("brand", notice("new anna"));
        world.time += DAYS_14;
        world.allowed("brand", notice("bob"));
        assertThat(world.refused("brand", recovery("new anna", 1))).isEqualTo(RefusalReason.STATE);
        assertThat(world.refused("brand", recovery("bob", 1))).isEqualTo(RefusalReason.STATE);
        assertThat(world.value("recovery.7F3KQ/3").text("k")).isEqualTo(pub("bob"));
    }
}
