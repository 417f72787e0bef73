package com.jitrace.app.web.console.receiving;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.supply.gate.GateSettingsInput;
import com.jitrace.app.supply.gate.SamplingPlan;
import com.jitrace.app.supply.receiving.ReceivingGateService;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestConsole;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.Unmanaged;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GatesPageIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Changed dock");

    @Test
    void theFormThatChangesAGateBeginsWithItsPartNumbers() {
        String seal = BRAND.product("Seal");
        BRAND.issued(seal, 1);
        GateSettingsInput dock =
                new GateSettingsInput("Dock", "DE-BW", "", Set.of(new ProductId(seal)), SamplingPlan.NOTHING);
        ReceivingGateService.Opened opened = (ReceivingGateService.Opened) TestConsole.at(
                BRAND,
                "gates.xhtml",
                () -> APPLICATION.the(ReceivingGateService.class).open(dock));

        String[] chosen =
                TestConsole.at(BRAND, "gates.xhtml?open=change&row=" + opened.gate(), () -> page().getProducts());

        assertThat(chosen).containsExactly(seal);
    }

    private static GatesPage page() {
        return new Unmanaged<>(APPLICATION.the(BeanManager.class), GatesPage.class)
                .newInstance()
                .produce()
                .inject()
                .postConstruct()
                .get();
    }
}
