package com.jitrace.app.channel.casefacts;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.channel.casework.CaseDecision;
import com.jitrace.app.channel.casework.CaseDecisionService;
import com.jitrace.app.channel.casework.CaseStepResult;
import com.jitrace.app.channel.casework.CaseViewService;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import com.jitrace.app.organisation.upkeep.TestSweeps;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.testing.TestTroubles;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("mysql")
class DecidedCaseTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestTroubles TROUBLES = TestTroubles.atShop("Decided");
    private static final TestChannel WINE = TROUBLES.channel();

    private final CaseViewService caseViewService = APPLICATION.the(CaseViewService.class);
    private final DecidedCaseCopyTask task = APPLICATION.the(DecidedCaseCopyTask.class);

    @Test
    void aDecidedCaseKeepsItsItemsAndChecksWhenTheirSourcesAreGone() {
        long id = TROUBLES.copied(12);
        List<Object> before = evidence(id);
        assertThat(WINE.asBrand(() -> caseViewService.checks(id)).orElseThrow()).isNotEmpty();

        decide(id);
        execute(Sql.of("DELETE FROM item_check_day WHERE ref = ? AND item_index = 12", WINE.ref()));
        execute(Sql.of("UPDATE alert SET item_index = -1 WHERE id = ?", id));

        assertThat(evidence(id)).isEqualTo(before);
    }

    @Test
    void aCaseThatWasDecidedBeforeTheUpgradeIsCopiedAndLaterLosesOnlyItsCities() {
        long id = TROUBLES.copied(13);
        List<Object> before = evidence(id);
        decide(id);
        execute(Sql.of("DELETE FROM decided_case_item WHERE alert_id = ?", id));
        execute(Sql.of("DELETE FROM decided_case_check WHERE alert_id = ?", id));
        execute(Sql.of("UPDATE decided_case SET state = 'PENDING' WHERE alert_id = ?", id));

        assertThat(isDue()).isTrue();
        task.run(WINE.brand().id());
        assertThat(isDue()).isFalse();
        execute(Sql.of("DELETE FROM item_check_day WHERE ref = ? AND item_index = 13", WINE.ref()));
        assertThat(evidence(id)).isEqualTo(before);

        execute(Sql.of(
                "UPDATE decided_case_item SET places = '440300', has_city = 1, decided_at = 1 WHERE alert_id = ?", id));
        execute(Sql.of(
                "UPDATE decided_case_check SET place = '440300', has_city = 1, decided_at = 1 WHERE alert_id = ?", id));
        assertThat(evidence(id)).isNotEqualTo(before);
        TestSweeps.of(WINE.brand().id());
        assertThat(evidence(id)).isEqualTo(before);
    }

    private List<Object> evidence(long id) {
        return WINE.asBrand(() -> caseViewService
                        .items(id)
                        .map(items -> List.<Object>of(
                                items, caseViewService.checks(id).orElseThrow())))
                .orElseThrow();
    }

    private static void execute(Sql change) {
        TestSessions.inTransaction(WINE.brand().id(), session -> {
            change.execute(session);
            return true;
        });
    }

    private static void decide(long id) {
        assertThat(WINE.asBrand(() ->
                        APPLICATION.the(CaseDecisionService.class).decide(id, CaseDecision.NOT_FOLLOWED_UP, "enough")))
                .isEqualTo(CaseStepResult.DONE);
    }

    private boolean isDue() {
        ScheduledTask.Schedule schedule = task.schedule(WINE.brand().id());
        return APPLICATION
                        .the(Databases.class)
                        .readOnly(WINE.brand().id(), () -> schedule.dueAt(new ScheduledTask.Look(0, false)))
                != ScheduledTask.NEVER;
    }
}
