package com.jitrace.app.goods.code;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.AccessDeniedException;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import org.junit.jupiter.api.Test;

class CodeOrderServiceTest {
    private static final int LICENSED = 100_000;
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestOrganisation WINERY = TestOrganisation.brand(APPLICATION, "Winery");
    private final CodeOrderService codeOrderService = APPLICATION.the(CodeOrderService.class);

    @Test
    void orderedCodesAreCertifiedAndCountAgainstTheLicence() {
        ProductId product = WINERY.product("Red wine");
        CodeOrderService.Order order = WINERY.as(Role.BRAND_ADMIN, () -> codeOrderService.order(product, 500));
        assertThat(order).isInstanceOf(CodeOrderService.Ordered.class);
        APPLICATION.settle();
        assertThat(WINERY.as(Role.BRAND_ADMIN, codeOrderService::newest))
                .singleElement()
                .satisfies(batch -> assertThat(batch.count()).isEqualTo(500));
        assertThat(WINERY.as(Role.BRAND_ADMIN, codeOrderService::left)).isEqualTo(LICENSED - 500);
    }

    @Test
    void moreThanTheLicenceIsNotOrderedAndAClerkOrdersNothing() {
        ProductId product = WINERY.product("Red wine");
        assertThat(WINERY.as(Role.BRAND_ADMIN, () -> codeOrderService.order(product, LICENSED + 1)))
                .isInstanceOf(CodeOrderService.NotOrdered.class);
        assertThatThrownBy(() -> WINERY.as(Role.CLERK, () -> codeOrderService.order(product, 1)))
                .isInstanceOf(AccessDeniedException.class);
    }
}
