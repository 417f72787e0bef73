package com.jitrace.app.web.console.partner;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.supply.consent.SupplyConsentService;
import com.jitrace.app.web.console.layout.Shell;
import com.jitrace.app.web.console.layout.Todo;
import com.jitrace.app.web.console.layout.TodoSource;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;

/** Lists on a maker's home page the supplies that wait for its decision. */
@Dependent
class SupplyConsentTodoSource implements TodoSource {
    private final SupplyConsentService consents;
    private final Shell shell;

    @Inject
    SupplyConsentTodoSource(SupplyConsentService consents, Shell shell) {
        this.consents = consents;
        this.shell = shell;
    }

    @Override
    public List<Todo> forPerson(SignedInUser who) {
        long count = who.has(Role.BRAND_ADMIN) ? consents.countUndecided() : 0;
        return count == 0
                ? List.of()
                : List.of(new Todo(shell.say("supply-consent.undecided", count), "/console/partners.xhtml"));
    }
}
