package com.jitrace.app.web.console.care;

import com.jitrace.app.consumer.service.AfterSalesRefusal;
import com.jitrace.app.consumer.service.WarrantyService;
import com.jitrace.app.consumer.service.WorkshopAppointmentService;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A brand's warranties and workshops. */
@Named
@RequestScoped
public class AfterSalesPage {
    private final WarrantyService warrantyService;
    private final WorkshopAppointmentService workshopAppointmentService;
    private final ConsolePageContext consolePageContext;
    private @Nullable List<WarrantyService.OfferedWarranty> warranties;
    private @Nullable List<WorkshopAppointmentService.WorkshopChoice> partners;
    private String product = "";
    private String months = "";
    private String terms = "";
    private String partner = "";

    @Inject
    AfterSalesPage(
            WarrantyService warrantyService,
            WorkshopAppointmentService workshopAppointmentService,
            ConsolePageContext consolePageContext) {
        this.warrantyService = warrantyService;
        this.workshopAppointmentService = workshopAppointmentService;
        this.consolePageContext = consolePageContext;
    }

    public List<WarrantyService.OfferedWarranty> warranties() {
        if (warranties == null) {
            warranties = warrantyService.all();
        }
        return warranties;
    }

    public List<WorkshopAppointmentService.WorkshopChoice> partners() {
        if (partners == null) {
            partners = workshopAppointmentService.all();
        }
        return partners;
    }

    public List<WorkshopAppointmentService.WorkshopChoice> workshops() {
        return partners().stream()
                .filter(WorkshopAppointmentService.WorkshopChoice::appointed)
                .toList();
    }

    public @Nullable String offer() {
        return months.strip().matches("[0-9]{1,4}")
                ? told(
                        warrantyService.offer(new ProductId(product), Integer.parseInt(months.strip()), terms),
                        "aftersales.warranty-set")
                : consolePageContext.refuseAt("months", consolePageContext.say(AfterSalesRefusal.MONTHS.textKey()));
    }

    public @Nullable String appoint() {
        return told(workshopAppointmentService.appoint(new PartyId(partner)), "aftersales.appointed");
    }

    public @Nullable String dismiss(String party) {
        return told(workshopAppointmentService.dismiss(new PartyId(party)), "aftersales.dismissed");
    }

    private @Nullable String told(Optional<AfterSalesRefusal> refusal, String done) {
        return refusal.isPresent()
                ? consolePageContext.refuse(consolePageContext.say(refusal.get().textKey()))
                : consolePageContext.go("aftersales", done);
    }

    public String getProduct() {
        return product;
    }

    public void setProduct(@Nullable String product) {
        this.product = product == null ? "" : product;
    }

    public String getMonths() {
        return months;
    }

    public void setMonths(@Nullable String months) {
        this.months = months == null ? "" : months;
    }

    public String getTerms() {
        return terms;
    }

    public void setTerms(@Nullable String terms) {
        this.terms = terms == null ? "" : terms;
    }

    public String getPartner() {
        return partner;
    }

    public void setPartner(@Nullable String partner) {
        this.partner = partner == null ? "" : partner;
    }
}
