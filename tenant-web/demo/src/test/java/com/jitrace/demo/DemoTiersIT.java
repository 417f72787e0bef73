package com.jitrace.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.governance.AdmissionService;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.NewBrand;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.web.testing.ApiClient;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DemoTiersIT {
    private static final TestApplication APPLICATION = TestApplication.running();

    @Test
    void aStartThatWasInterruptedAfterTheCellMakersNoticeIsFinishedByTheNext(@TempDir Path folder) {
        admit("Cells", "9527311");
        admit("Batteries", "9527312");
        admit("Bikes", "9527313");
        Path file = folder.resolve("demo.json");
        make(new DemoFile(file, "test"));

        DemoFile demo = new DemoFile(file, "test");
        assertThat(DemoTiers.affectedBike(demo)).as("not written yet").isEmpty();
        make(demo);

        ApiClient bikes = ApiClient.of(APPLICATION
                .the(AccountService.class)
                .byLogin("bikes-admin@demo")
                .orElseThrow());
        String bike = DemoTiers.affectedBike(demo).orElseThrow().serial();
        assertThat(bikes.get("trace/back?of=" + bike).expect(200).text()).contains("BAT-101");
    }

    private static void make(DemoFile demo) {
        TestOrganisation.operator(APPLICATION).as(Role.OPERATOR, () -> {
            APPLICATION.the(DemoTiers.class).make(demo, new Settling());
            return true;
        });
        APPLICATION.settleAndPublish();
    }

    /** By the operator of the tests, because an installation has only one. */
    private static void admit(String trade, String prefix) {
        long now = APPLICATION.clock().millis();
        TestOrganisation.operator(APPLICATION)
                .as(
                        Role.OPERATOR,
                        () -> APPLICATION
                                .the(AdmissionService.class)
                                .proposeBrand(
                                        new NewBrand("Example " + trade, prefix + ".example", prefix, "DNS", now),
                                        new AdmissionService.First("", "", ""),
                                        new AdmissionService.Grant(1_000, now + DemoDataSeeder.VALID.toMillis())));
        APPLICATION.settle();
    }
}
