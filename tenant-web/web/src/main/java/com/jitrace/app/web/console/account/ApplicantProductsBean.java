package com.jitrace.app.web.console.account;

import com.jitrace.app.goods.catalogue.ApplicantProductService;
import com.jitrace.app.goods.catalogue.MinimalProductForm;
import com.jitrace.app.governance.ApplicantStatusService;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.web.console.form.SaveResultMessages;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The products that an applicant describes while it waits. */
@Named
@RequestScoped
public class ApplicantProductsBean {
    private String gtin = "";
    private String name = "";
    private String description = "";
    private final ApplicantStatusService applicantStatusService;
    private final SaveResultMessages saveResultMessages;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;

    @Inject
    ApplicantProductsBean(
            ApplicantStatusService applicantStatusService,
            SaveResultMessages saveResultMessages,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.applicantStatusService = applicantStatusService;
        this.saveResultMessages = saveResultMessages;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    public List<MinimalProductForm> all() {
        return applicantStatusService.products(consolePageContext.linkSecret());
    }

    public int most() {
        return ApplicantProductService.PRODUCTS_MAX;
    }

    public @Nullable String keep() {
        return tell(applicantStatusService.prepare(
                consolePageContext.linkSecret(), new MinimalProductForm(gtin, name, description)));
    }

    public @Nullable String remove() {
        applicantStatusService.removeProduct(consolePageContext.linkSecret(), pageAddress.text("row"));
        return tell(List.of());
    }

    private @Nullable String tell(List<FieldFault> faults) {
        return faults.isEmpty()
                ? consolePageContext.goToLink(
                        SecretLinkPurpose.APPLICATION, consolePageContext.linkSecret(), "prepare.saved")
                : saveResultMessages.refuse(faults);
    }

    public String getGtin() {
        return gtin;
    }

    public void setGtin(@Nullable String gtin) {
        this.gtin = gtin == null ? "" : gtin.strip();
    }

    public String getName() {
        return name;
    }

    public void setName(@Nullable String name) {
        this.name = name == null ? "" : name.strip();
    }

    public String getDescription() {
        return description;
    }

    public void setDescription(@Nullable String description) {
        this.description = description == null ? "" : description.strip();
    }
}
