package com.jitrace.app.web.console.operator;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.ValidatorView;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.Todo;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestConsole;
import com.jitrace.chain.gateway.ChainNetworkStatus;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("everyday")
class MissingValidatorTodoSourceIT {
    private static final TestApplication APPLICATION = TestApplication.running();

    private final TestOrganisation operators = TestOrganisation.operator(APPLICATION);

    @Test
    void theHomePageNamesWhoDoesNotSignToOperatorsOnly() {
        assertThat(tasks(ValidatorView.missing(0, "v4"), Role.OPERATOR))
                .containsExactly(new Todo(
                        "Only 3 of 4 validators sign, and a block needs 3. Bring back or replace: v4",
                        "/console/network.xhtml",
                        true));
        assertThat(tasks(ValidatorView.still(0, 90_000), Role.OPERATOR))
                .singleElement()
                .asString()
                .contains("No block has been signed");
        assertThat(tasks(ValidatorView.missing(0), Role.OPERATOR)).isEmpty();
        assertThat(tasks(ValidatorView.missing(0, "v4"), Role.BRAND_ADMIN)).isEmpty();
    }

    private List<Todo> tasks(ChainNetworkStatus view, Role role) {
        return TestConsole.at(
                TestBrand.shared(),
                "home.xhtml",
                () -> new MissingValidatorTodoSource(
                                ValidatorView.node(view), APPLICATION.the(ConsolePageContext.class))
                        .forPerson(operators.person(role)));
    }
}
