package com.jitrace.app.consumer.ownership;

import static com.jitrace.app.consumer.ownership.TestOwner.APPLICATION;
import static com.jitrace.app.consumer.ownership.TestOwner.BAGS;
import static com.jitrace.app.consumer.ownership.TestOwner.HANDING;
import static com.jitrace.app.consumer.ownership.TestOwner.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.verification.VerdictState;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.app.organisation.key.PartyKey;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.outbox.OutboxMessage;
import com.jitrace.app.testing.TestChain;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.chain.entry.OwnerSignedStatement;
import com.jitrace.chain.entry.OwnerTransferStatement;
import com.jitrace.chain.signing.SecretKey;
import java.util.List;
import org.junit.jupiter.api.Test;

class OwnerHandoverServiceTest {
    private final TestOwner seller = TestOwner.withAnItem();
    private final TestOwner buyer = seller.another();
    private final TestOwner invite = seller.another();
    private final OwnershipProofService ownershipProofService = APPLICATION.the(OwnershipProofService.class);

    @Test
    void theSellerSignsLastAndTheFirstTakerHoldsThePlace() {
        TestOwner.Deal deal = seller.deal(invite, buyer);
        TestOwner.Deal copied = seller.deal(invite, seller.another());
        done(HANDING.invite(seller.item(), deal.request(), ""));
        done(HANDING.accept(seller.item(), deal.invite(), deal.acceptance()));
        assertThat(HANDING.accept(seller.item(), deal.invite(), copied.acceptance()))
                .isEqualTo(OwnerRequestRefusalReason.OFFER_TAKEN.answer());
        assertThat(seller.owns()).isTrue();

        done(HANDING.handOver(
                seller.item(),
                deal.invite(),
                buyer.key(),
                deal.transfer().offer().sig()));
        assertThat(buyer.owns()).isTrue();
        assertThat(seller.say(OwnerSignedStatement.Kind.STOLEN))
                .isEqualTo(OwnerRequestRefusalReason.SIGNATURE.answer());
    }

    @Test
    void theValidatorsRefuseWhatTheServerMakesAlone() {
        OrganisationId brand = BAGS.brand().id();
        PartyId party = seller.item().brandParty();
        SecretKey ofBrand = SecretKey.ofSeed(TestSessions.inTransaction(
                brand,
                session -> APPLICATION.the(Keyring.class).seed(brand, session.find(PartyKey.class, party.value()))));
        OwnerTransferStatement replayed = seller.presentTo(buyer);
        buyer.presentTo(seller);
        OwnerTransferStatement sound = seller.deal(invite, buyer).transfer();
        Outbox outbox = APPLICATION.the(Outbox.class);
        for (OwnerTransferStatement forged : List.of(
                new TestOwner(seller.code(), ofBrand).deal(invite, buyer).transfer(),
                new TestOwner(seller.code(), TestChain.OPERATOR_KEY)
                        .deal(invite, buyer)
                        .transfer(),
                new OwnerTransferStatement(sound.item(), invite.key(), sound.offer(), sound.accept()),
                replayed)) {
            long id = APPLICATION
                    .the(Databases.class)
                    .inTransaction(brand, () -> outbox.addForOwner(brand, party, List.of(forged)));
            APPLICATION.settle();
            assertThat(outbox.find(brand, id).map(OutboxMessage::reason)).contains("OWNER_SIGNATURE");
        }
        assertThat(seller.owns()).isTrue();
    }

    @Test
    void aPresentEndsOnlyByAnEntry() {
        TestOwner.Deal deal = seller.deal(invite, buyer);
        done(HANDING.invite(
                seller.item(), deal.request(), deal.transfer().offer().sig()));
        assertThat(HANDING.cancel(seller.item(), seller.request("cancel", "")))
                .isEqualTo(OwnerRequestRefusalReason.PRESENT_OPEN.answer());
        done(seller.say(OwnerSignedStatement.Kind.WITHDRAW));
        assertThat(HANDING.accept(seller.item(), deal.invite(), deal.acceptance()))
                .isEqualTo(OwnerRequestRefusalReason.OFFER_ENDED.answer());
    }

    @Test
    void aStolenItemReadsSoAndIsNotHandedOn() {
        done(seller.say(OwnerSignedStatement.Kind.STOLEN));
        assertThat(seller.item().verdict().state()).isEqualTo(VerdictState.STOLEN);
        assertThat(HANDING.invite(seller.item(), seller.request("offer", invite.key()), ""))
                .isEqualTo(OwnerRequestRefusalReason.STOLEN.answer());
        done(seller.say(OwnerSignedStatement.Kind.FOUND));
        assertThat(seller.item().verdict().state()).isEqualTo(VerdictState.SOLD);
    }

    @Test
    void theLimitOfADayNeverKeepsAnOwnerFromReportingATheft() {
        for (int i = 0; i < OwnerActSubmitter.ACTS_A_DAY_MAX; i++) {
            done(seller.say(OwnerSignedStatement.Kind.WITHDRAW));
        }
        assertThat(seller.say(OwnerSignedStatement.Kind.WITHDRAW))
                .isEqualTo(OwnerRequestRefusalReason.TOO_OFTEN.answer());
        done(seller.say(OwnerSignedStatement.Kind.STOLEN));
    }

    @Test
    void aProofLinkEndsByATapByTimeAndByAHandOverAndStaysEnded() {
        SignedOwnerRequest published = seller.request("show", "listing 1");
        String tapped = done(ownershipProofService.show(seller.item(), published));
        String late = done(ownershipProofService.show(seller.item(), seller.request("show", "listing 2")));
        done(ownershipProofService.end(seller.item(), seller.request("end", tapped)));
        done(ownershipProofService.show(seller.item(), published));
        assertThat(ownershipProofService.find(tapped)).isEmpty();
        assertThat(ownershipProofService.find(late)).isPresent();

        APPLICATION.clock().move(SignedOwnerRequest.VALID_MAX.plusSeconds(1));
        assertThat(ownershipProofService.find(late)).isEmpty();

        String sold = done(ownershipProofService.show(seller.item(), seller.request("show", "listing 3")));
        seller.presentTo(buyer);
        buyer.presentTo(seller);
        assertThat(ownershipProofService.find(sold)).isEmpty();
    }
}
