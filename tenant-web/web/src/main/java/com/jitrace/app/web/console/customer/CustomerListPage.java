package com.jitrace.app.web.console.customer;

import com.jitrace.app.governance.customer.CustomerAccount;
import com.jitrace.app.governance.customer.CustomerAccountService;
import com.jitrace.app.governance.customer.LicencePlan;
import com.jitrace.app.governance.customer.LicencePlanService;
import com.jitrace.app.web.console.form.SaveResultMessages;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lists the brands for the operators, and manages the plans. */
@Named
@RequestScoped
public class CustomerListPage {
    private @Nullable List<CustomerAccount> all;
    private @Nullable List<LicencePlan> offered;
    private String name = "";
    private String codes = "";
    private String days = "365";
    private String price = "";
    private final CustomerAccountService customerAccountService;
    private final LicencePlanService licencePlanService;
    private final SaveResultMessages saveResultMessages;

    @Inject
    CustomerListPage(
            CustomerAccountService customerAccountService,
            LicencePlanService licencePlanService,
            SaveResultMessages saveResultMessages) {
        this.customerAccountService = customerAccountService;
        this.licencePlanService = licencePlanService;
        this.saveResultMessages = saveResultMessages;
    }

    /** Those that ask for a licence first. */
    public List<CustomerAccount> all() {
        if (all == null) {
            all = customerAccountService.all().stream()
                    .sorted(Comparator.comparing(one -> one.request().isEmpty()))
                    .toList();
        }
        return all;
    }

    public List<LicencePlan> plans() {
        if (offered == null) {
            offered = licencePlanService.all();
        }
        return offered;
    }

    public @Nullable String savePlan() {
        return saveResultMessages.tell(
                "customers", "plans.saved", licencePlanService.save(name, whole(codes), whole(days), price));
    }

    public @Nullable String deletePlan(String id) {
        return saveResultMessages.tell("customers", "plans.deleted", licencePlanService.delete(id));
    }

    private static long whole(String typed) {
        return typed.matches("[0-9]{1,18}") ? Long.parseLong(typed) : 0;
    }

    public String getName() {
        return name;
    }

    public void setName(@Nullable String name) {
        this.name = name == null ? "" : name.strip();
    }

    public String getCodes() {
        return codes;
    }

    public void setCodes(@Nullable String codes) {
        this.codes = codes == null ? "" : codes.strip();
    }

    public String getDays() {
        return days;
    }

    public void setDays(@Nullable String days) {
        this.days = days == null ? "" : days.strip();
    }

    public String getPrice() {
        return price;
    }

    public void setPrice(@Nullable String price) {
        this.price = price == null ? "" : price.strip();
    }
}
