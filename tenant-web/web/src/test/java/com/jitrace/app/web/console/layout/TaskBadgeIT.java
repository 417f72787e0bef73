package com.jitrace.app.web.console.layout;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.channel.alert.AlertQueries;
import com.jitrace.app.consumer.report.ProblemReport;
import com.jitrace.app.consumer.report.ProblemReportDescription;
import com.jitrace.app.consumer.report.ProblemReportHandlingService;
import com.jitrace.app.consumer.report.ProblemReportKind;
import com.jitrace.app.consumer.report.ProblemReportService;
import com.jitrace.app.consumer.report.ReportedVerdict;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.supply.quality.QualityNoticeViewService;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("everyday")
class TaskBadgeIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Badge");

    @Test
    void itCountsWhatWaitsForThisPerson() {
        Batch wine = BRAND.released(BRAND.product("Wine"), 2);
        assertThat(count(Role.BRAND_ADMIN)).isZero();

        String approval = BRAND.secondAdmin
                .post("batches/" + wine.ref() + "/exports", Body.of("format", "csv"))
                .expect(202)
                .object()
                .getString("approval");
        assertThat(count(Role.BRAND_ADMIN)).isOne();
        assertThat(count(Role.BRAND_USER)).as("who cannot approve").isZero();
        TestBrand.decide(BRAND.admin, approval).expect(200);
        assertThat(count(Role.BRAND_ADMIN)).isZero();

        APPLICATION
                .the(ProblemReportService.class)
                .report(
                        new ProblemReport.Subject("", wine.code(1), "OPEN"),
                        new ProblemReportDescription(ProblemReportKind.OTHER, "It leaks", "Kiosk", "", ""),
                        List.of(),
                        new ReportedVerdict("en", "{}", new byte[0]));
        assertThat(count(Role.BRAND_USER)).isOne();

        BRAND.user
                .post(
                        "quality-notices",
                        Body.of("of", wine.code(0))
                                .and("words", "cracked")
                                .and("remedy", "replace")
                                .and("severity", "MAJOR"))
                .expect(201);
        assertThat(count(Role.BRAND_USER)).isEqualTo(2);
    }

    private static long count(Role role) {
        return BRAND.organisation.as(
                role,
                () -> new TaskBadge(
                                APPLICATION.the(CurrentUser.class),
                                APPLICATION.the(AlertQueries.class),
                                APPLICATION.the(ApprovalService.class),
                                APPLICATION.the(QualityNoticeViewService.class),
                                APPLICATION.the(ProblemReportHandlingService.class))
                        .count());
    }
}
