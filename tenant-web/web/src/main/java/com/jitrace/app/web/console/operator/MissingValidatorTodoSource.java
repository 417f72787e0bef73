package com.jitrace.app.web.console.operator;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.Todo;
import com.jitrace.app.web.console.layout.TodoSource;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.gateway.ValidatorCount;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;

/** Tells operators on the home page which validators do not sign, for as long as that lasts. */
@Dependent
class MissingValidatorTodoSource implements TodoSource {
    private final ChainGateway chain;
    private final ConsolePageContext consolePageContext;

    @Inject
    MissingValidatorTodoSource(ChainGateway chain, ConsolePageContext consolePageContext) {
        this.chain = chain;
        this.consolePageContext = consolePageContext;
    }

    @Override
    public List<Todo> forPerson(SignedInUser who) {
        if (!who.has(Role.OPERATOR)) {
            return List.of();
        }
        ValidatorCount count = ValidatorCount.of(chain.network());
        if (count.missing().isEmpty()) {
            return List.of();
        }
        String task = count.standsStill()
                ? consolePageContext.say("notice.chain.missing")
                : consolePageContext.say(
                        "operating.validators-missing",
                        count.signing(),
                        count.validators(),
                        count.quorum(),
                        String.join(", ", count.missing()));
        return List.of(new Todo(task, "/console/network.xhtml", true));
    }
}
