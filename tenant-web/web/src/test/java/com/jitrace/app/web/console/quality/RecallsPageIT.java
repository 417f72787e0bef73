package com.jitrace.app.web.console.quality;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.supply.recall.RecallService;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestConsole;
import com.jitrace.app.web.testing.TestFacelet;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RecallsPageIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Recalled twice");

    @Test
    void theQuestionBeforeALiftNamesEachRecallThatWouldEnd() {
        Batch tea = BRAND.issued(BRAND.product("Tea"), 4);
        BRAND.user.record("releases", tea.items(0, 1).and("lot", "T1"));
        BRAND.user.record("releases", tea.items(2, 3).and("lot", "T2"));
        recall("T2", "Glass");
        recall("T1", "Mould");
        recall("T1", "Lead");
        RecallService.Published newest = TestConsole.at(
                        BRAND, "recalls.xhtml", APPLICATION.the(RecallService.class)::published)
                .getFirst();

        assertThat(question("recalls.xhtml?lift=" + newest.id()))
                .contains("All these 2 recalls", "Mould", "Lead")
                .doesNotContain("Glass");
        assertThat(question("recalls.xhtml")).isEmpty();
    }

    private static void recall(String lot, String reason) {
        BRAND.approved("recalls", Body.of("lot", lot).and("reason", reason).and("remedy", "Return it"));
    }

    private static String question(String address) {
        return TestConsole.at(
                BRAND,
                address,
                () -> TestFacelet.text(
                        "WEB-INF/console/recall-lift.xhtml",
                        "ui|composition",
                        Map.of(
                                "shell",
                                APPLICATION.the(ConsolePageContext.class),
                                "recallsPage",
                                APPLICATION.the(RecallsPage.class))));
    }
}
