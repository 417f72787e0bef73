package com.jitrace.app.consumer.message;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.ownership.OwnerRequestResult;
import com.jitrace.app.consumer.ownership.TestOwner;
import com.jitrace.app.consumer.push.PushIdentity;
import com.jitrace.app.consumer.push.TestPushService;
import com.jitrace.app.consumer.push.TestPushService.Device;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.mail.MailWorker;
import com.jitrace.app.supply.recall.RecallNotice;
import com.jitrace.app.supply.recall.RecallService;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.text.Language;
import com.jitrace.chain.entry.RecallScope;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A brand's messages to the owners of one product, and the push service of their phones. */
record TestMessages(TestChannel channel, TestPushService service) implements AutoCloseable {
    private static final TestApplication APPLICATION = TestApplication.running();

    Device phoneOf(Language language, TestOwner... items) throws GeneralSecurityException {
        Device phone = service.subscribe(APPLICATION.the(PushIdentity.class).publicKey());
        for (TestOwner owner : items) {
            assertThat(APPLICATION
                            .the(OwnerSubscriptionService.class)
                            .addPhone(owner.item(), owner.request("push", phone.address()), language))
                    .isInstanceOf(OwnerRequestResult.Granted.class);
        }
        return phone;
    }

    RecallService.Asking askToRecall(RecallScope scope) {
        RecallNotice notice =
                new RecallNotice("It may burst", "Bring it back", Map.of("zh-CN", new RecallNotice("可能爆裂", "请退回")));
        return channel.asBrand(() -> APPLICATION.the(RecallService.class).ask(List.of(scope), notice));
    }

    void approve(RecallService.Asking asking) {
        assertThat(APPLICATION.as(
                        channel.brand().anotherPerson(Role.BRAND_ADMIN),
                        () -> APPLICATION
                                .the(ApprovalService.class)
                                .decide(((RecallService.Asked) asking).approvalId(), true)))
                .isInstanceOf(ApprovalService.Decided.class);
        APPLICATION.settle();
    }

    /** Of the newest recall. */
    RecallOwnerCounts reach() {
        return channel.asBrand(() -> APPLICATION
                        .the(RecallOwnersReachedService.class)
                        .count(APPLICATION.the(RecallService.class).published().stream()
                                .mapToLong(RecallService.Published::id)
                                .max()
                                .orElseThrow()))
                .orElseThrow();
    }

    void send() {
        while (APPLICATION.takeTurn(WorkKind.OWNER_MESSAGES)) {
            APPLICATION.deliverEvents();
        }
        APPLICATION.the(MailWorker.class).round();
    }

    void sendAfter(Duration time) {
        APPLICATION.clock().move(time);
        APPLICATION.upkeep();
        send();
    }

    @Override
    public void close() {
        service.close();
    }
}
