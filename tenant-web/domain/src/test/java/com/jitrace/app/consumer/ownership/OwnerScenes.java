package com.jitrace.app.consumer.ownership;

import com.jitrace.app.goods.code.HiddenCodes;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.chain.entry.ItemReference;
import com.jitrace.chain.entry.OwnerClaimStatement;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.merkle.DomainSeparationTag;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What happens to owners, for the tests of other packages. */
public final class OwnerScenes {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final int CLAIMS_IN_A_BATCH = 50;

    private OwnerScenes() {}

    public static TestOwner registers(String code) {
        TestOwner owner = TestOwner.of(code);
        TestOwner.done(owner.claim());
        return owner;
    }

    /** Puts the signed claims straight into the outbox, which is faster for thousands. */
    public static List<TestOwner> register(TestChannel channel, List<Integer> indices) {
        OwnableItem any = TestOwner.of(channel.code(0)).item();
        List<TestOwner> owners = new ArrayList<>();
        List<Statement> claims = new ArrayList<>();
        for (int index : indices) {
            TestOwner owner = TestOwner.of(channel.code(index));
            ItemReference item = new ItemReference(channel.ref(), index);
            owners.add(owner);
            claims.add(new OwnerClaimStatement(
                    item,
                    Optional.empty(),
                    owner.key(),
                    owner.sign(DomainSeparationTag.CLAIM.before(
                            OwnerClaimStatement.signed(any.chain(), item, owner.key(), 0)))));
            if (claims.size() == CLAIMS_IN_A_BATCH || owners.size() == indices.size()) {
                APPLICATION
                        .the(Databases.class)
                        .inTransaction(
                                channel.brand().id(),
                                () -> APPLICATION
                                        .the(Outbox.class)
                                        .addForOwner(channel.brand().id(), any.brandParty(), List.copyOf(claims)));
                APPLICATION.settle();
                claims.clear();
            }
        }
        return owners;
    }

    /** The taker taps twice. */
    public static void takerIsReady(TestOwner owner) {
        TestOwner.Deal deal = owner.deal(owner.another(), owner.another());
        TestOwner.done(TestOwner.HANDING.invite(owner.item(), deal.request(), ""));
        for (int tap = 0; tap < 2; tap++) {
            TestOwner.done(TestOwner.HANDING.accept(owner.item(), deal.invite(), deal.acceptance()));
        }
    }

    public static void newKeyIsAnnounced(TestChannel channel, TestOwner asker) {
        TestOwner.done(APPLICATION
                .the(OwnerKeyRecoveryService.class)
                .ask(asker.item(), HiddenCodes.of(asker.item().issued()), asker.key(), "receipt 17"));
        OwnerKeyRecoveryDecisionService ownerKeyRecoveryDecisionService =
                APPLICATION.the(OwnerKeyRecoveryDecisionService.class);
        String id = channel.asBrand(ownerKeyRecoveryDecisionService::all).stream()
                .map(OwnerKeyRecoveryDecisionService.CaseFile::request)
                .filter(one -> one.getNewKey().equals(asker.key()))
                .findFirst()
                .orElseThrow()
                .getId();
        TestOwner.done(channel.asBrand(() -> ownerKeyRecoveryDecisionService.decide(id, true)));
    }
}
