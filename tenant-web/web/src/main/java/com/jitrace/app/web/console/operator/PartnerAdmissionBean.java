package com.jitrace.app.web.console.operator;

import com.jitrace.app.governance.AdmissionService;
import com.jitrace.app.governance.PartnerAdmissionApplication;
import com.jitrace.app.governance.PartnerInvitationService;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Lets an operator propose to admit a partner for a brand, also at the brand's request. */
@Named
@RequestScoped
public class PartnerAdmissionBean {
    private final OrganisationsPage organisations;
    private final AdmissionService admissionService;
    private final PartnerInvitationService partnerInvitationService;
    private final ConsolePageContext consolePageContext;
    private String brand = "";
    private String partner = "";

    @Inject
    PartnerAdmissionBean(
            OrganisationsPage organisations,
            AdmissionService admissionService,
            PartnerInvitationService partnerInvitationService,
            ConsolePageContext consolePageContext) {
        this.organisations = organisations;
        this.admissionService = admissionService;
        this.partnerInvitationService = partnerInvitationService;
        this.consolePageContext = consolePageContext;
    }

    /** A partner that a brand proposed. */
    public record Wanted(String brandId, String brand, String partnerId, String partner) {}

    /** Partners that brands asked for and that no operator has proposed yet. */
    public List<Wanted> wanted() {
        return partnerInvitationService.open().stream()
                .filter(waiting -> waiting.state() == PartnerAdmissionApplication.State.OPEN)
                .map(w -> new Wanted(w.brandId(), w.brand(), w.partnerId(), w.partner()))
                .toList();
    }

    /** @param row the ids of the brand and of its partner */
    public @Nullable String admitWanted(String row) {
        String[] ids = row.split(" ", 2);
        return admit(ids[0], ids[ids.length - 1]);
    }

    /** Proposes to admit the partner. */
    private @Nullable String admit(String brandId, String partnerId) {
        brand = brandId;
        partner = partnerId;
        return admit();
    }

    public @Nullable String admit() {
        Optional<OrganisationId> to = OrganisationsPage.chosen(organisations.brands(), brand);
        Optional<OrganisationId> who = OrganisationsPage.chosen(organisations.partners(), partner)
                .or(() -> OrganisationsPage.chosen(organisations.brands(), partner));
        if (to.isEmpty() || who.isEmpty()) {
            return consolePageContext.refuse(consolePageContext.say("organisations.choose-both"));
        }
        return admissionService.admitPartner(to.get(), who.get()).isPresent()
                ? consolePageContext.go("proposals", "proposals.made")
                : consolePageContext.refuse(consolePageContext.say("organisations.admitted-already"));
    }

    public String getBrand() {
        return brand;
    }

    public void setBrand(@Nullable String brand) {
        this.brand = brand == null ? "" : brand;
    }

    public String getPartner() {
        return partner;
    }

    public void setPartner(@Nullable String partner) {
        this.partner = partner == null ? "" : partner;
    }
}
