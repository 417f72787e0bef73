package com.jitrace.app.web.console.operator;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.sync.chainstatus.ChainRulesVersion;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.Todo;
import com.jitrace.app.web.console.layout.TodoSource;
import com.jitrace.chain.gateway.ChainGateway;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;

/** Tells operators that an upgrade has brought newer chain rules, and which nodes do not know them yet. */
@Dependent
class ChainRulesTodoSource implements TodoSource {
    private final ChainRulesVersion rules;
    private final ChainGateway chain;
    private final ConsolePageContext consolePageContext;

    @Inject
    ChainRulesTodoSource(ChainRulesVersion rules, ChainGateway chain, ConsolePageContext consolePageContext) {
        this.rules = rules;
        this.chain = chain;
        this.consolePageContext = consolePageContext;
    }

    @Override
    public List<Todo> forPerson(SignedInUser who) {
        return rules
                .laggingNodes(chain.rulesOfPeers())
                .filter(any -> who.has(Role.OPERATOR))
                .map(nodes -> consolePageContext.say(
                        nodes.isEmpty() ? "operating.raise-rules" : "operating.nodes-lag",
                        ChainRulesVersion.NEWEST.version(),
                        String.join(", ", nodes)))
                .map(task -> new Todo(task, "/console/network.xhtml"))
                .stream()
                .toList();
    }
}
