package com.jitrace.app.web.rest.customer;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.web.security.SupportAccessFilter;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class SupportAccessIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestOrganisation OPERATORS = TestOrganisation.operator(APPLICATION);
    private static final ApiClient OPERATOR = ApiClient.of(OPERATORS.person(Role.OPERATOR));
    private static final TestBrand BRAND = TestBrand.fresh("Helped");
    private static final ApiClient SUPPORT = at(BRAND, OPERATOR);

    private static ApiClient at(TestBrand brand, ApiClient caller) {
        return caller.with(SupportAccessFilter.HEADER, brand.organisation.id().value());
    }

    private static void grant(ApiClient admin) {
        admin.post("support-access", Body.of("hours", 1)).expect(200);
        SUPPORT.get("products").expect(200);
    }

    private static void assertClosed(ApiClient support) {
        assertThat(support.get("products").problem(403)).isEqualTo("NO_SUPPORT_ACCESS");
    }

    @Test
    void anOperatorReadsOnlyTheBrandThatGrantedItChangesNothingAndIsLogged() {
        BRAND.product("Secret cuvée");
        grant(BRAND.admin);

        assertThat(SUPPORT.get("products").text()).contains("Secret cuvée");
        SUPPORT.list("batches");
        SUPPORT.list("batches");
        assertThat(Messages.log(BRAND.admin))
                .containsOnlyOnce("SUPPORT_READ /api/v1/batches")
                .anyMatch(one -> one.startsWith("SUPPORT_GRANTED"));
        assertThat(Messages.notifications(BRAND.secondAdmin, "security.support"))
                .isNotEmpty();
        assertThat(SUPPORT.post("notices/seen", Body.of("upTo", 1)).problem(403))
                .isEqualTo("SUPPORT_READS_ONLY");
        List.of("exports", "people", "webhooks", "organisations")
                .forEach(path -> SUPPORT.get(path).expect(403));
        OPERATOR.get("products").expect(403);
        assertClosed(at(TestBrand.shared(), OPERATOR));
        at(BRAND, TestBrand.shared().admin).get("products").expect(403);
        at(BRAND, ApiClient.VISITOR).get("products").expect(401);
    }

    @Test
    void itEndsWithItsTimeOrWhenAnyAdministratorEndsIt() {
        grant(BRAND.admin);
        APPLICATION.clock().move(Duration.ofHours(1));
        assertClosed(SUPPORT);

        grant(BRAND.admin);
        BRAND.secondAdmin.send("DELETE", "support-access").expect(204);
        assertClosed(SUPPORT);
        assertThat(BRAND.admin.read("support-access")).isEmpty();
        assertThat(BRAND.admin.post("support-access", Body.of("hours", 169)).faults())
                .containsExactly("support.hours-bad");
    }

    @Test
    void itEndsForGoodWithTheRightOfTheAdministratorWhoGrantedIt() {
        SignedInUser demoted = BRAND.organisation.anotherPerson(Role.BRAND_ADMIN);
        grant(ApiClient.of(demoted));
        BRAND.admin.post("people/" + demoted.accountId() + "/roles", Body.of("roles", List.of("BRAND_USER")));
        assertClosed(SUPPORT);

        SignedInUser disabled = BRAND.organisation.anotherPerson(Role.BRAND_ADMIN);
        grant(ApiClient.of(disabled));
        for (String change : List.of("/disablings", "/enablings")) {
            assertThat(ApiClient.inNewSession(BRAND.organisation.person(Role.BRAND_ADMIN))
                            .post("people/" + disabled.accountId() + change, Body.EMPTY)
                            .status())
                    .isLessThan(300);
            assertClosed(SUPPORT);
        }
    }
}
