package com.jitrace.app.web.console.partner;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.supply.consent.SupplyConsentService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.Todo;
import com.jitrace.app.web.console.layout.TodoSource;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;

/** Lists on a maker's home page the supplies that wait for its decision. */
@Dependent
class SupplyConsentTodoSource implements TodoSource {
    private final SupplyConsentService consents;
    private final ConsolePageContext consolePageContext;

    @Inject
    SupplyConsentTodoSource(SupplyConsentService consents, ConsolePageContext consolePageContext) {
        this.consents = consents;
        this.consolePageContext = consolePageContext;
    }

    @Override
    public List<Todo> forPerson(SignedInUser who) {
        long count = who.has(Role.BRAND_ADMIN) ? consents.countUndecided() : 0;
        return count == 0
                ? List.of()
                : List.of(
                        new Todo(consolePageContext.say("supply-consent.undecided", count), "/console/partners.xhtml"));
    }
}
