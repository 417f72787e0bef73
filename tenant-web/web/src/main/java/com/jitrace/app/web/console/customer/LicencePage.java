package com.jitrace.app.web.console.customer;

import com.jitrace.app.governance.customer.CustomerAccount;
import com.jitrace.app.governance.customer.CustomerAccountService;
import com.jitrace.app.governance.customer.LicencePlan;
import com.jitrace.app.governance.customer.LicencePlanService;
import com.jitrace.app.governance.customer.LicenceRequestService;
import com.jitrace.app.web.console.form.SaveResultMessages;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shows a brand what its licences leave, and lets it ask for more. */
@Named
@RequestScoped
public class LicencePage {
    private @Nullable CustomerAccount account;
    private String plan = "";
    private final CustomerAccountService customerAccountService;
    private final LicenceRequestService licenceRequestService;
    private final LicencePlanService licencePlanService;
    private final CustomerAccountWording customerAccountWording;
    private final SaveResultMessages saveResultMessages;

    @Inject
    LicencePage(
            CustomerAccountService customerAccountService,
            LicenceRequestService licenceRequestService,
            LicencePlanService licencePlanService,
            CustomerAccountWording customerAccountWording,
            SaveResultMessages saveResultMessages) {
        this.customerAccountService = customerAccountService;
        this.licenceRequestService = licenceRequestService;
        this.licencePlanService = licencePlanService;
        this.customerAccountWording = customerAccountWording;
        this.saveResultMessages = saveResultMessages;
    }

    public CustomerAccount account() {
        if (account == null) {
            account = customerAccountService.own();
        }
        return account;
    }

    public List<String> warnings() {
        return customerAccountWording.warnings(account());
    }

    public List<LicencePlan> otherPlans() {
        return licencePlanService.all().stream()
                .filter(one -> !one.equals(account().usualLicence()))
                .toList();
    }

    public @Nullable String request() {
        return saveResultMessages.tell("licence", "licence.asked", licenceRequestService.request(plan));
    }

    public String getPlan() {
        return plan;
    }

    public void setPlan(@Nullable String plan) {
        this.plan = plan == null ? "" : plan.strip();
    }
}
