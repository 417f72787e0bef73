package com.jitrace.app.web.console.customer;

import com.jitrace.app.governance.customer.CustomerAccount;
import com.jitrace.app.governance.customer.CustomerAccountService;
import com.jitrace.app.governance.customer.PendingLicenceRequest;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.web.console.form.SaveResultMessages;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The brand that the operators' page of one customer is about. */
@Named
@RequestScoped
public class SelectedCustomer {
    private @Nullable List<CustomerAccount> found;
    private final CustomerAccountService customerAccountService;
    private final PageAddress pageAddress;
    private final SaveResultMessages saveResultMessages;

    @Inject
    SelectedCustomer(
            CustomerAccountService customerAccountService,
            PageAddress pageAddress,
            SaveResultMessages saveResultMessages) {
        this.customerAccountService = customerAccountService;
        this.pageAddress = pageAddress;
        this.saveResultMessages = saveResultMessages;
    }

    public boolean isKnown() {
        return !found().isEmpty();
    }

    public CustomerAccount account() {
        return found().getFirst();
    }

    public boolean isSuspended() {
        return account().suspension().isPresent();
    }

    public boolean isProposed() {
        return account().request().filter(PendingLicenceRequest::proposed).isPresent();
    }

    /** Shows this page again with the message, or with the faults. */
    @Nullable
    String tell(String key, List<FieldFault> faults) {
        return saveResultMessages.tell("customer?id=" + account().id(), key, faults);
    }

    private List<CustomerAccount> found() {
        if (found == null) {
            found = customerAccountService.find(pageAddress.text("id")).stream().toList();
        }
        return found;
    }
}
