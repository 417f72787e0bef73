package com.jitrace.app.web.console.customer;

import com.jitrace.app.governance.branddomain.BrandDomain;
import com.jitrace.app.governance.branddomain.DomainSupervisionService;
import com.jitrace.app.table.FieldFault;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shows an operator a brand's domains, and removes the one whose name is typed. */
@Named
@RequestScoped
public class CustomerDomainsBean {
    private String name = "";
    private final ChosenCustomer chosen;
    private final DomainSupervisionService domainSupervisionService;

    @Inject
    CustomerDomainsBean(ChosenCustomer chosen, DomainSupervisionService domainSupervisionService) {
        this.chosen = chosen;
        this.domainSupervisionService = domainSupervisionService;
    }

    public List<BrandDomain> all() {
        return domainSupervisionService.of(chosen.account());
    }

    public @Nullable String remove() {
        return chosen.tell(
                "domain.removed",
                domainSupervisionService.remove(chosen.account(), name)
                        ? List.of()
                        : List.of(FieldFault.of("name", "domain.unknown")));
    }

    public String getName() {
        return name;
    }

    public void setName(@Nullable String name) {
        this.name = name == null ? "" : name.strip();
    }
}
