package com.jitrace.app.web.console.partner;

import com.jitrace.app.governance.tier.PartnerTreeService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.Todo;
import com.jitrace.app.web.console.layout.TodoSource;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;

/** Tells a brand's administrators on the home page of goods that lie with former partners. */
@Dependent
class StrandedGoodsTodoSource implements TodoSource {
    private final PartnerTreeService partnerTreeService;
    private final ConsolePageContext consolePageContext;

    @Inject
    StrandedGoodsTodoSource(PartnerTreeService partnerTreeService, ConsolePageContext consolePageContext) {
        this.partnerTreeService = partnerTreeService;
        this.consolePageContext = consolePageContext;
    }

    @Override
    public List<Todo> forPerson(SignedInUser who) {
        long items = who.has(Role.BRAND_ADMIN) ? partnerTreeService.strandedItems() : 0;
        return items == 0
                ? List.of()
                : List.of(new Todo(consolePageContext.say("tiers.stranded", items), "/console/partners.xhtml"));
    }
}
