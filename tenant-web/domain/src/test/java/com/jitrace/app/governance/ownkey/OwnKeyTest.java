package com.jitrace.app.governance.ownkey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.goods.code.CodeOrderService;
import com.jitrace.app.governance.ownkey.OwnKeySignatureService.SigningRequest;
import com.jitrace.app.governance.tier.PartnerAdmissionService;
import com.jitrace.app.governance.tier.PartnerForm;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.AccessDeniedException;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.outbox.OutboxMessage;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.chain.signing.SecretKey;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OwnKeyTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestOrganisation BRAND = TestOrganisation.brand(APPLICATION, "Keyholder");
    private static final ProductId WINE = BRAND.product("Wine");
    private static final SecretKey FIRST = SecretKey.ofSeed(new byte[32]);
    private static final SecretKey SECOND = SecretKey.ofSeed(Arrays.copyOf(new byte[] {2}, 32));

    private final OwnKeyService ownKeyService = APPLICATION.the(OwnKeyService.class);
    private final OwnKeySignatureService ownKeySignatureService = APPLICATION.the(OwnKeySignatureService.class);
    private final CodeOrderService codeOrderService = APPLICATION.the(CodeOrderService.class);

    private static <T> T admin(Supplier<T> work) {
        return BRAND.as(Role.BRAND_ADMIN, work);
    }

    private static <T> T settled(Supplier<T> work) {
        T result = admin(work);
        APPLICATION.settle();
        return result;
    }

    private static String signature(SecretKey key, String text) {
        return Base64.getEncoder().encodeToString(key.sign(text.getBytes(StandardCharsets.UTF_8)));
    }

    private static OwnKeyService.OfferedKey offer(SecretKey key) {
        return new OwnKeyService.OfferedKey(
                key.publicKey().base64(), signature(key, "jitrace/v1/possession\n" + BRAND.party(BRAND)));
    }

    private List<FieldFault> signFirst(SecretKey key) {
        SigningRequest request = ownKeySignatureService.waiting().getFirst();
        return ownKeySignatureService.sign(request.submission(), request.notAfter(), signature(key, request.message()));
    }

    private long order() {
        String ref = BRAND.codes(WINE, 10);
        return admin(() -> codeOrderService.find(new BatchRef(ref)))
                .orElseThrow()
                .outboxId();
    }

    private static OutboxMessage.State state(long submission) {
        return APPLICATION
                .the(Outbox.class)
                .find(BRAND.id(), submission)
                .orElseThrow()
                .state();
    }

    private static List<String> notifications() {
        return TestSessions.inTransaction(BRAND.id(), Sql.of("SELECT kind FROM notice ORDER BY id")::texts);
    }

    @BeforeEach
    void register() {
        settled(() -> ownKeyService.use(offer(FIRST)));
        if (admin(ownKeySignatureService::count) > 0) {
            boolean stillFirst = admin(ownKeyService::current)
                    .pub()
                    .equals(Optional.of(FIRST.publicKey().base64()));
            settled(() -> signFirst(stillFirst ? FIRST : SECOND));
        }
        assertThat(admin(ownKeyService::current).pub())
                .contains(FIRST.publicKey().base64());
    }

    @Test
    void ordersWaitWithOneNotificationAndADeclinedOneFreesItsCodes() {
        long left = admin(codeOrderService::left);
        int notified = notifications().size();
        long signed = order();
        long declined = order();
        assertThat(settled(() -> signFirst(SECOND))).hasSize(1);
        assertThat(state(signed)).isEqualTo(OutboxMessage.State.HELD);
        assertThatThrownBy(() -> BRAND.as(Role.BRAND_USER, () -> ownKeySignatureService.decline(declined)))
                .isInstanceOf(AccessDeniedException.class);
        settled(() -> signFirst(FIRST));
        settled(() -> ownKeySignatureService.decline(declined));
        assertThat(settled(() -> ownKeySignatureService.decline(signed))).hasSize(1);
        assertThat(state(signed)).isEqualTo(OutboxMessage.State.FINAL);
        assertThat(admin(codeOrderService::left)).isEqualTo(left - 10);
        assertThat(notifications().stream().skip(notified).filter(kind -> kind.startsWith("ownkey.")))
                .containsExactly("ownkey.waiting", "ownkey.declined");
    }

    @Test
    void aNewPartnerIsAdmittedAndOnlyItsAuthorisationWaits() {
        PartnerForm form =
                new PartnerForm("Keyholder's merchant", "keyholders-merchant", "", "distributor", "FR", 30, false);
        var admitted = (PartnerAdmissionService.Admitted)
                settled(() -> APPLICATION.the(PartnerAdmissionService.class).admit("", form));
        assertThat(admin(ownKeySignatureService::waiting).getFirst().names())
                .containsEntry(admitted.party().value(), form.name());
        settled(() -> signFirst(FIRST));
        assertThat(state(admitted.submission())).isEqualTo(OutboxMessage.State.FINAL);
    }

    @Test
    void aRequestComesBackWhenTheChainFindsItsSignatureOutdated() {
        settled(() -> ownKeyService.use(offer(SECOND)));
        long order = order();
        assertThat(admin(() -> signFirst(FIRST))).isEmpty();
        assertThat(settled(() -> signFirst(FIRST))).isEmpty();
        assertThat(state(order)).as("the key changed first").isEqualTo(OutboxMessage.State.HELD);
        assertThat(admin(() -> signFirst(SECOND))).isEmpty();
        APPLICATION.clock().move(Duration.ofHours(25));
        APPLICATION.settle();
        assertThat(state(order)).as("the signature expired").isEqualTo(OutboxMessage.State.HELD);
        settled(() -> signFirst(SECOND));
        assertThat(state(order)).isEqualTo(OutboxMessage.State.FINAL);
    }

    @Test
    void givingUpTheKeyDeclinesWhatWaited() {
        long left = admin(codeOrderService::left);
        long order = order();
        settled(ownKeyService::giveUp);
        assertThat(state(order)).isEqualTo(OutboxMessage.State.HELD);
        settled(() -> signFirst(FIRST));
        assertThat(state(order)).isEqualTo(OutboxMessage.State.REFUSED);
        assertThat(admin(codeOrderService::left)).isEqualTo(left);
        assertThat(notifications()).contains("ownkey.declined");
        assertThat(state(order())).as("a new order needs no signature").isEqualTo(OutboxMessage.State.FINAL);
    }

    @Test
    void aLostKeyLapsesAndAnUnsignedVetoDoesNotBringItBack() {
        long order = order();
        settled(() -> ownKeyService.reportLost(Optional.empty()));
        assertThat(notifications()).endsWith("ownkey.lost");
        settled(ownKeyService::veto);
        APPLICATION.upkeep();
        assertThat(state(order)).isEqualTo(OutboxMessage.State.HELD);
        APPLICATION.clock().move(Duration.ofDays(14).plusMinutes(1));
        APPLICATION.upkeep();
        APPLICATION.settle();
        assertThat(state(order)).isEqualTo(OutboxMessage.State.REFUSED);
        assertThat(admin(ownKeyService::current).pub()).isEmpty();
    }
}
