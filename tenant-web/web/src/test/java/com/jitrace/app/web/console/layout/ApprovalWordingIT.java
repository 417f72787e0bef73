package com.jitrace.app.web.console.layout;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestConsole;
import org.junit.jupiter.api.Test;

class ApprovalWordingIT {
    private static final TestApplication APPLICATION = TestApplication.running();

    @Test
    void tasksAboutABatchNameItsProduct() {
        TestBrand brand = TestBrand.fresh("Worded tasks");
        Batch tea = brand.released(brand.product("Jasmine"), 4);
        brand.admin
                .post("batches/" + tea.ref() + "/exports", Body.of("format", "csv"))
                .expect(202);
        brand.admin.post("print-orders", tea.all().and("format", "CSV")).expect(202);
        brand.admin
                .post("recalls", tea.items(0, 1).and("reason", "Mould").and("remedy", "Return it"))
                .expect(202);

        assertThat(TestConsole.at(
                        brand,
                        "tasks.xhtml",
                        () -> APPLICATION.the(ApprovalService.class).all().stream()
                                .filter(request -> request.isWaiting())
                                .map(APPLICATION.the(ApprovalWording.class)::asked)
                                .toList()))
                .hasSize(3)
                .allMatch(task -> task.contains("Jasmine"));
    }
}
