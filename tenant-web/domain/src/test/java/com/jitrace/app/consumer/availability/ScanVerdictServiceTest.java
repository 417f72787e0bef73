package com.jitrace.app.consumer.availability;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.ownership.OwnerScenes;
import com.jitrace.app.consumer.ownership.TestOwner;
import com.jitrace.app.consumer.scananalysis.CheckVisitorData;
import com.jitrace.app.consumer.verification.VerdictState;
import com.jitrace.app.consumer.verification.VerdictWording;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.goods.mark.GoodsMarkKind;
import com.jitrace.app.goods.mark.GoodsMarkService;
import com.jitrace.app.goods.mark.MarkTargetInput;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.supply.recall.RecallNotice;
import com.jitrace.app.supply.recall.RecallService;
import com.jitrace.app.testing.DatabaseOutage;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.OwnerSignedStatement;
import com.jitrace.chain.entry.RecallScope;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ScanVerdictServiceTest {
    private static final TestApplication APPLICATION = TestApplication.running();

    @Test
    void aTheftAndASaleAreToldWithoutTheDatabase() throws SQLException {
        TestChannel channel = TestChannel.of("Stolen in an outage");
        TestOwner robbed = OwnerScenes.registers(channel.code(0));
        TestOwner.done(robbed.say(OwnerSignedStatement.Kind.STOLEN));
        TestOwner owner = OwnerScenes.registers(channel.code(1));
        APPLICATION.settleAndPublish();
        APPLICATION.clock().move(Duration.ofSeconds(2));

        try (DatabaseOutage outage = new DatabaseOutage(channel.brand().id())) {
            assertThat(scan(robbed.code()).headline()).isEqualTo("Reported lost or stolen.");
            assertThat(scan(owner.code()).colour()).isEqualTo("grey");
            assertThat(scan(owner.code()).notes()).containsExactly("The item is recorded as sold.");
        }
    }

    @Test
    void aNodeThatNobodyHasAskedWarnsOfSingleItems() throws Exception {
        TestChannel singly = TestChannel.unshared("Unscanned");
        TestChannel byLot = singly.withAnotherProduct("Recalled by lot");
        TestChannel marked = singly.withAnotherProduct("Taken from a lorry");
        TestOwner robbed = OwnerScenes.registers(
                singly.withAnotherProduct("Taken from its owner").code(0));
        APPLICATION.clock().move(Duration.ofMinutes(3));
        APPLICATION.loadWarnings();

        recall(singly, new RecallScope.OfItems(List.of(new BatchItems(singly.ref(), IndexRanges.of(0, 0)))));
        recall(
                byLot,
                byLot.asBrand(() -> APPLICATION
                                .the(RecallService.class)
                                .named(TestChannel.LOT, Optional.of(byLot.product())))
                        .getFirst());
        mark(marked, GoodsMarkKind.STOLEN);
        TestOwner.done(robbed.say(OwnerSignedStatement.Kind.STOLEN));
        APPLICATION.settleAndPublish();
        List<String> codes = List.of(singly.code(0), byLot.code(0), marked.code(0), robbed.code(), marked.code(1));

        assertThat(statesInAnOutage(singly, codes))
                .containsExactly(
                        VerdictState.RECALLED,
                        VerdictState.RECALLED,
                        VerdictState.MISMATCH,
                        VerdictState.STOLEN,
                        VerdictState.UNAVAILABLE);

        mark(marked, GoodsMarkKind.NONE);

        assertThat(statesInAnOutage(singly, List.of(marked.code(0)))).containsExactly(VerdictState.UNAVAILABLE);
    }

    @Test
    void aWarningIsRememberedUntilACheckGivesNone() throws Exception {
        TestChannel goods = TestChannel.unshared("Warned of once");
        mark(goods, GoodsMarkKind.LOST);
        assertThat(scan(goods.code(0)).colour()).isEqualTo("red");
        mark(goods, GoodsMarkKind.NONE);
        assertThat(colourInAnOutage(goods)).isEqualTo("red");

        assertThat(scan(goods.code(0)).colour()).isEqualTo("blue");
        assertThat(colourInAnOutage(goods)).isEqualTo("grey");
    }

    private static String colourInAnOutage(TestChannel goods) throws SQLException {
        String code = goods.code(0);
        APPLICATION.clock().move(Duration.ofSeconds(2));
        try (DatabaseOutage outage = new DatabaseOutage(goods.brand().id())) {
            return scan(code).colour();
        }
    }

    private static List<VerdictState> statesInAnOutage(TestChannel channel, List<String> codes) throws Exception {
        APPLICATION.clock().move(OutageItemWarningLoadWorker.ROUND_EACH);
        APPLICATION.loadWarnings();
        APPLICATION.forgetCaches();
        APPLICATION.clock().move(Duration.ofSeconds(2));
        try (DatabaseOutage outage = new DatabaseOutage(channel.brand().id())) {
            return codes.stream().map(code -> scan(code).verdict().state()).toList();
        }
    }

    private static void mark(TestChannel goods, GoodsMarkKind mark) {
        MarkTargetInput first = new MarkTargetInput(MarkTargetInput.Kind.CODES, goods.code(0));
        assertThat(goods.asBrand(() -> APPLICATION.the(GoodsMarkService.class).mark(first, mark, "")))
                .isInstanceOf(GoodsMarkService.Marked.class);
    }

    private static void recall(TestChannel goods, RecallScope scope) {
        RecallService.Asked asked = (RecallService.Asked) goods.asBrand(() ->
                APPLICATION.the(RecallService.class).ask(List.of(scope), new RecallNotice("Glass", "Bring it back")));
        APPLICATION.as(
                goods.brand().anotherPerson(Role.BRAND_ADMIN),
                () -> APPLICATION.the(ApprovalService.class).decide(asked.approvalId(), true));
        APPLICATION.settle();
    }

    private static VerdictWording scan(String code) {
        return new VerdictWording(
                APPLICATION
                        .the(ScanVerdictService.class)
                        .check(
                                Optional.empty(),
                                code,
                                CheckLocation.NONE,
                                CheckVisitorData.of("GET", "192.0.2.1", header -> null)),
                Texts.in(Language.ENGLISH));
    }
}
