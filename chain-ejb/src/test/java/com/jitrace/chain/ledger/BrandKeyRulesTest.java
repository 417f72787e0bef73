package com.jitrace.chain.ledger;

import static com.jitrace.chain.ledger.World.BRAND;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.AuthoriseStatement;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.entry.CountersignStatement;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.IssueCodesStatement;
import com.jitrace.chain.entry.NewKeyStatement;
import com.jitrace.chain.entry.NewPartyStatement;
import com.jitrace.chain.entry.OwnKeyChangeStatement;
import com.jitrace.chain.entry.RefusalReason;
import com.jitrace.chain.entry.RevokeAuthorisationStatement;
import com.jitrace.chain.entry.ShipStatement;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.merkle.DomainSeparationTag;
import com.jitrace.chain.signing.BatchSigner;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The author "brand" is the server, which holds the key that signs the brand's batches. */
class BrandKeyRulesTest {
    private static final IssueCodesStatement ISSUE = World.issue("AAAAA", 10);
    private static final AuthoriseStatement GRANT = World.auth(World.id("more"), World.SHOP, AuthorisableAct.SELL);

    private final World world = new World().started();

    @BeforeEach
    void register() {
        world.allowed("brand", change("own", 1));
    }

    private static OwnKeyChangeStatement change(String key, long seq) {
        return new OwnKeyChangeStatement(BRAND, Optional.of(World.publicKey(key).base64()), seq, false);
    }

    private static OwnKeyChangeStatement lost(String next, long seq) {
        return new OwnKeyChangeStatement(BRAND, change(next, seq).pub(), seq, true);
    }

    private CountersignStatement by(String key, Statement statement) {
        return by(key, statement, world.genesis.chainId());
    }

    private CountersignStatement by(String key, Statement statement, String chain) {
        long notAfter = world.time + 1_000;
        byte[] message = DomainSeparationTag.COUNTERSIGN.before(
                CountersignStatement.signed(chain, BRAND, List.of(statement), notAfter));
        return new CountersignStatement(
                BRAND,
                notAfter,
                Base64.getEncoder().encodeToString(World.key(key).sign(message)));
    }

    private void lacksTheKey(Statement... statements) {
        assertThat(world.refused("brand", statements)).isEqualTo(RefusalReason.COUNTERSIGNATURE);
    }

    @Test
    void theServerAloneNeitherIssuesNorAuthorisesNorChangesTheKey() {
        for (Statement one : List.of(
                ISSUE, GRANT, change("server", 2), new OwnKeyChangeStatement(BRAND, Optional.empty(), 2, false))) {
            lacksTheKey(one);
            lacksTheKey(one, by("brand", one));
        }
        world.allowed(
                "brand",
                new ShipStatement(World.items(0, 0), World.SHOP, EventDetails.none()),
                new RevokeAuthorisationStatement(World.AUTH_CARRIER));
    }

    @Test
    void aKeyThatTheOperatorsAddIsNoWayAround() {
        world.allowed(
                "shop",
                World.approved(new NewKeyStatement(
                        List.of(),
                        BRAND,
                        World.id("added"),
                        World.publicKey("added").base64())));
        world.time += ChainLimits.BRAND_KEY_DELAY_MILLIS;
        BatchSigner added = new BatchSigner(world.genesis.chainId(), BRAND, World.id("added"), World.key("added"));
        assertThat(world.refused(added.sign(world.nextNonce(), world.time, List.of(GRANT))))
                .isEqualTo(RefusalReason.COUNTERSIGNATURE);
    }

    @Test
    void aSignatureHoldsOnceForItsEntriesItsChainAndItsTime() {
        CountersignStatement signature = by("own", ISSUE);
        lacksTheKey(World.issue("AAAAA", 11), signature);
        lacksTheKey(ISSUE, GRANT, signature);
        lacksTheKey(ISSUE, by("own", ISSUE, World.hash("another chain")));
        lacksTheKey(ISSUE, new CountersignStatement(BRAND, signature.notAfter() + 1, signature.signature()));
        assertThat(world.refused("brand", ISSUE, signature, GRANT)).isEqualTo(RefusalReason.FIELD);
        world.allowed("brand", ISSUE, signature);
        assertThat(world.refused("brand", ISSUE, signature)).isEqualTo(RefusalReason.EXISTS);
        CountersignStatement late = by("own", GRANT);
        world.time = late.notAfter() + 1;
        lacksTheKey(GRANT, late);
    }

    @Test
    void anotherBrandsSignatureDoesNotCount() {
        String other = World.id("other");
        String pub = World.publicKey("other").base64();
        world.allowed(
                "other",
                World.approved(NewPartyStatement.brand(other, "Other", List.of(), World.id("other key"), pub)));
        OwnKeyChangeStatement first = new OwnKeyChangeStatement(other, Optional.of(pub), 1, false);
        assertThat(world.refused("brand", first)).isEqualTo(RefusalReason.NOT_AUTHORISED);
        world.allowed("other", first);
        byte[] message = DomainSeparationTag.COUNTERSIGN.before(
                CountersignStatement.signed(world.genesis.chainId(), other, List.of(ISSUE), world.time));
        lacksTheKey(
                ISSUE,
                new CountersignStatement(
                        other,
                        world.time,
                        Base64.getEncoder().encodeToString(World.key("other").sign(message))));
    }

    @Test
    void theKeyIsReplacedAndGivenUp() {
        world.allowed("brand", change("second", 2), by("own", change("second", 2)));
        lacksTheKey(ISSUE, by("own", ISSUE));
        OwnKeyChangeStatement end = new OwnKeyChangeStatement(BRAND, Optional.empty(), 3, false);
        world.allowed("brand", end, by("second", end));
        world.allowed("brand", ISSUE);
        assertThat(world.refused("brand", lost("third", 4))).isEqualTo(RefusalReason.STATE);
        world.allowed("brand", change("second", 4));
        assertThat(world.refused("brand", end, by("second", end))).isEqualTo(RefusalReason.STATE);
    }

    @Test
    void aLostKeyEndsAfterFourteenDaysAndLeavesAMark() {
        assertThat(world.refused("shop", lost("next", 2))).isEqualTo(RefusalReason.NOT_AUTHORISED);
        long end = world.time + Duration.ofDays(14).toMillis();
        world.allowed("brand", lost("next", 2));
        world.time = end - 1;
        lacksTheKey(GRANT, by("next", GRANT));
        lacksTheKey(GRANT, by("own", GRANT));
        lacksTheKey(GRANT);
        world.allowed("brand", change("third", 3), by("next", change("third", 3)));
        assertThat(world.value("own-key." + BRAND).whole("lapsed")).isEqualTo(end);
    }

    @Test
    void anyPartyRelaysTheVeto() {
        world.allowed("brand", lost("server", 2));
        assertThat(world.refused("shop", change("own", 3))).isEqualTo(RefusalReason.COUNTERSIGNATURE);
        world.allowed("shop", change("own", 3), by("own", change("own", 3)));
        world.time += ChainLimits.LOST_KEY_DELAY_MILLIS;
        lacksTheKey(GRANT, by("server", GRANT));
        world.allowed("brand", GRANT, by("own", GRANT));
    }
}
