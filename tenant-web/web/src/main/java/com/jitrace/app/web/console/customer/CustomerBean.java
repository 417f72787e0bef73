package com.jitrace.app.web.console.customer;

import com.jitrace.app.governance.ProposalService;
import com.jitrace.app.governance.customer.CustomerSuspensionService;
import com.jitrace.app.governance.customer.LicenceDecisionService;
import com.jitrace.app.governance.customer.LicencePlan;
import com.jitrace.app.governance.customer.LicencePlanService;
import com.jitrace.app.web.console.layout.Shell;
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
    private final ChosenCustomer chosen;
    private final LicenceDecisionService licenceDecisionService;
    private final LicencePlanService licencePlanService;
    private final CustomerSuspensionService customerSuspensionService;
    private final Shell shell;

    @Inject
    CustomerBean(
            ChosenCustomer chosen,
            LicenceDecisionService licenceDecisionService,
            LicencePlanService licencePlanService,
            CustomerSuspensionService customerSuspensionService,
            Shell shell) {
        this.chosen = chosen;
        this.licenceDecisionService = licenceDecisionService;
        this.licencePlanService = licencePlanService;
        this.customerSuspensionService = customerSuspensionService;
        this.shell = shell;
    }

    public @Nullable String propose() {
        return switch (licenceDecisionService.propose(chosen.account())) {
            case ProposalService.Stands stands -> shell.go("proposals", "proposals.made");
            case ProposalService.NotTaken not -> shell.refuse(shell.say(not.code()));
        };
    }

    public @Nullable String decline() {
        return chosen.tell("customers.declined", licenceDecisionService.decline(chosen.account(), reason));
    }

    public @Nullable String assign() {
        return chosen.tell("plans.saved", licencePlanService.assign(chosen.account(), getPlan()));
    }

    public @Nullable String suspend() {
        return chosen.tell("customers.suspended", customerSuspensionService.suspend(chosen.account(), reason));
    }

    public @Nullable String resume() {
        customerSuspensionService.resume(chosen.account());
        return chosen.tell("notice.customer.resumed", List.of());
    }

    public String getPlan() {
        return plan == null ? chosen.account().plan().map(LicencePlan::id).orElse("") : plan;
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
