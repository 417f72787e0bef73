package com.jitrace.app.web.console.customer;

import com.jitrace.app.governance.ProposalService;
import com.jitrace.app.governance.customer.CustomerSuspensionService;
import com.jitrace.app.governance.customer.LicencePlan;
import com.jitrace.app.governance.customer.LicencePlanService;
import com.jitrace.app.governance.customer.LicenceRequestDecisionService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lets an operator answer a brand's request, give it a plan, and suspend it. */
@Named
@RequestScoped
public class CustomerBean {
    private @Nullable String plan;
    private String reason = "";
    private final SelectedCustomer selectedCustomer;
    private final LicenceRequestDecisionService licenceRequestDecisionService;
    private final LicencePlanService licencePlanService;
    private final CustomerSuspensionService customerSuspensionService;
    private final ConsolePageContext consolePageContext;

    @Inject
    CustomerBean(
            SelectedCustomer selectedCustomer,
            LicenceRequestDecisionService licenceRequestDecisionService,
            LicencePlanService licencePlanService,
            CustomerSuspensionService customerSuspensionService,
            ConsolePageContext consolePageContext) {
        this.selectedCustomer = selectedCustomer;
        this.licenceRequestDecisionService = licenceRequestDecisionService;
        this.licencePlanService = licencePlanService;
        this.customerSuspensionService = customerSuspensionService;
        this.consolePageContext = consolePageContext;
    }

    public @Nullable String propose() {
        return switch (licenceRequestDecisionService.propose(selectedCustomer.account())) {
            case ProposalService.Stands stands -> consolePageContext.go("proposals", "proposals.made");
            case ProposalService.NotTaken not -> consolePageContext.refuse(consolePageContext.say(not.code()));
        };
    }

    public @Nullable String decline() {
        return selectedCustomer.tell(
                "customers.declined", licenceRequestDecisionService.decline(selectedCustomer.account(), reason));
    }

    public @Nullable String assign() {
        return selectedCustomer.tell("plans.saved", licencePlanService.assign(selectedCustomer.account(), getPlan()));
    }

    public @Nullable String suspend() {
        return selectedCustomer.tell(
                "customers.suspended", customerSuspensionService.suspend(selectedCustomer.account(), reason));
    }

    public @Nullable String resume() {
        customerSuspensionService.resume(selectedCustomer.account());
        return selectedCustomer.tell("notice.customer.resumed", List.of());
    }

    public String getPlan() {
        return plan == null
                ? selectedCustomer.account().plan().map(LicencePlan::id).orElse("")
                : plan;
    }

    public void setPlan(@Nullable String plan) {
        this.plan = plan == null ? "" : plan;
    }

    public String getReason() {
        return reason;
    }

    public void setReason(@Nullable String reason) {
        this.reason = reason == null ? "" : reason.strip();
    }
}
