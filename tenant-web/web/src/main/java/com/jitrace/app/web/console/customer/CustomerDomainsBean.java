package com.jitrace.app.web.console.customer;

import com.jitrace.app.governance.branddomain.BrandDomain;
import com.jitrace.app.governance.branddomain.OperatorDomainRemovalService;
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
    private final SelectedCustomer selectedCustomer;
    private final OperatorDomainRemovalService operatorDomainRemovalService;

    @Inject
    CustomerDomainsBean(SelectedCustomer selectedCustomer, OperatorDomainRemovalService operatorDomainRemovalService) {
        this.selectedCustomer = selectedCustomer;
        this.operatorDomainRemovalService = operatorDomainRemovalService;
    }

    public List<BrandDomain> all() {
        return operatorDomainRemovalService.of(selectedCustomer.account());
    }

    public @Nullable String remove() {
        return selectedCustomer.tell(
                "domain.removed",
                operatorDomainRemovalService.remove(selectedCustomer.account(), name)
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
