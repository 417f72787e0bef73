package com.jitrace.app.web.console.partner;

import com.jitrace.app.governance.tier.PartnerDetailsService;
import com.jitrace.app.organisation.account.PersonDirectory;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.partner.DealerAssignments;
import com.jitrace.app.organisation.partner.PartnerDetails;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Offers a brand's salespeople in a partner's form, and says in the list of partners which names give nobody the dealer. */
@Named
@RequestScoped
public class SalespersonChoices {
    private final PartnerDetailsService partnerDetailsService;
    private final ConsolePageContext consolePageContext;
    private @Nullable PersonDirectory people;

    @Inject
    SalespersonChoices(PartnerDetailsService partnerDetailsService, ConsolePageContext consolePageContext) {
        this.partnerDetailsService = partnerDetailsService;
        this.consolePageContext = consolePageContext;
    }

    private PersonDirectory people() {
        if (people == null) {
            people = partnerDetailsService.people();
        }
        return people;
    }

    /** Each salesperson's name, or their sign-in name where the name would not find them alone. */
    public List<String> names() {
        return people().having(Role.SALESPERSON).stream()
                .filter(person -> !person.disabled())
                .map(person -> people().called(person.name()).equals(List.of(person)) ? person.name() : person.login())
                .toList();
    }

    /** Empty while the brand has no salesperson's account, because the names are then only notes. */
    public String faults(PartnerDetails details) {
        if (people().having(Role.SALESPERSON).isEmpty()) {
            return "";
        }
        return details.salespeople().stream()
                .flatMap(name -> DealerAssignments.fault(people(), name).stream()
                        .map(fault -> consolePageContext.say("partners.salesperson." + fault, name)))
                .collect(Collectors.joining(" · "));
    }
}
