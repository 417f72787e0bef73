package com.jitrace.app.supply.quality;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.identifier.PartyId;
import org.junit.jupiter.api.Test;

/** The state of a notice can only advance, and the copy for another organisation names no person. */
class QualityNoticeTest {
    private static final DefectAndRemedyText FINDING =
            new DefectAndRemedyText("Cracks at the flange", "Do not fit it", FaultSeverity.CRITICAL);
    private static final String LOT = "0123456789abcdef0123456789abcdef";

    @Test
    void itIsHeldOnceRecalledAndClosed() {
        QualityNotice notice = notice();
        assertThat(notice.isHoldable()).isTrue();
        notice.held(5);
        assertThat(notice.state()).isEqualTo(QualityNotice.State.HELD);
        assertThatThrownBy(() -> notice.held(6)).isInstanceOf(IllegalStateException.class);
        notice.recallAsked();
        assertThat(notice.state()).isEqualTo(QualityNotice.State.RECALL_ASKED);
        notice.closed();
        assertThat(notice.isOpen()).isFalse();
        assertThatThrownBy(notice::recallAsked).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(notice::closed).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void holdingAfterTheRecallWasAskedForDoesNotGoBack() {
        QualityNotice notice = notice();
        notice.recallAsked();
        notice.held(5);
        assertThat(notice.state()).isEqualTo(QualityNotice.State.RECALL_ASKED);
        assertThat(notice.isHeld()).isTrue();
    }

    @Test
    void whatWasGivenIsForOthersToHandle() {
        QualityNotice given = notice().given();
        assertThat(given.isOpen()).isFalse();
        assertThatThrownBy(() -> given.held(5)).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void theManufacturerIsToldTheWordsAndNotWhoWroteThem() {
        QualityNotice told = notice().given().told("f".repeat(32), new PartyId("a".repeat(32)), 9);
        assertThat(told.id()).isEqualTo("f".repeat(32));
        assertThat(told.fromParty().value()).isEqualTo("a".repeat(32));
        assertThat(told.finding()).isEqualTo(FINDING);
        assertThat(told.state()).isEqualTo(QualityNotice.State.OPEN);
        assertThat(told.writtenByName()).isEmpty();
        assertThat(told.lot()).isEmpty();
        assertThat(told.writtenAt()).isEqualTo(1);
        assertThat(told.enteredAt()).isEqualTo(9);
    }

    @Test
    void aFindingSaysWhatIsWrongAndWhatToDoWithinItsLimits() {
        assertThatThrownBy(() -> new DefectAndRemedyText(" ", "x", FaultSeverity.MINOR))
                .hasMessageContaining("1000");
        assertThatThrownBy(() -> new DefectAndRemedyText("x".repeat(1001), "x", FaultSeverity.MINOR))
                .hasMessageContaining("1001");
        assertThatThrownBy(() -> new DefectAndRemedyText("x", "x".repeat(501), FaultSeverity.MINOR))
                .hasMessageContaining("501");
        assertThat(new DefectAndRemedyText("x".repeat(1000), "x".repeat(500), FaultSeverity.MINOR))
                .isNotNull();
    }

    private static QualityNotice notice() {
        return new QualityNotice("e".repeat(32), "L-77", LOT, FINDING, "Ana", 1);
    }
}
