package com.jitrace.app.sync.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.catalogue.DescribingProducts;
import com.jitrace.app.goods.catalogue.ProductForm;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OutboxLagTest {
    private final TestApplication application = TestApplication.running();
    private final OutboxSender sender = application.the(OutboxSender.class);

    @Test
    void theLagGrowsUntilTheStatementIsFinal() {
        TestOrganisation brand = TestOrganisation.brand(application, "Patient");
        ProductForm form = new ProductForm(
                brand.gtin(1), "Tea", "", Map.of(), List.of(), List.of(), List.of(), List.of(), List.of());
        brand.as(
                Role.BRAND_ADMIN,
                () -> application.the(DescribingProducts.class).take(form));
        sender.round(brand.id());
        application.clock().move(Duration.ofSeconds(3));
        assertThat(sender.lagMillis()).isEqualTo(3_000);

        application.settle();
        assertThat(sender.lagMillis()).isZero();
    }
}
