package com.jitrace.app.web.console.operator;

import com.jitrace.app.governance.AdmissionService;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Lets an operator propose a licence for a brand. */
@Named
@RequestScoped
public class LicenceProposalBean {
    private static final long CODES_MAX = 1_000_000_000L;
    private static final int DAYS_MAX = 3650;

    private final OrganisationsPage organisations;
    private final AdmissionService admissionService;
    private final Clock clock;
    private final ConsolePageContext consolePageContext;
    private String brand = "";
    private long codes = 10_000;
    private int days = 365;

    @Inject
    LicenceProposalBean(
            OrganisationsPage organisations,
            AdmissionService admissionService,
            Clock clock,
            ConsolePageContext consolePageContext) {
        this.organisations = organisations;
        this.admissionService = admissionService;
        this.clock = clock;
        this.consolePageContext = consolePageContext;
    }

    public @Nullable String grant() {
        Optional<OrganisationId> to = OrganisationsPage.chosen(organisations.brands(), brand);
        if (to.isEmpty() || codes < 1 || codes > CODES_MAX || days < 1 || days > DAYS_MAX) {
            return consolePageContext.refuse(consolePageContext.say("organisations.grant-bad", CODES_MAX, DAYS_MAX));
        }
        long until = clock.millis() + Duration.ofDays(days).toMillis();
        admissionService.grantLicence(to.get(), new AdmissionService.Grant(codes, until));
        return consolePageContext.go("proposals", "proposals.made");
    }

    public long getCodes() {
        return codes;
    }

    public void setCodes(long codes) {
        this.codes = codes;
    }

    public int getDays() {
        return days;
    }

    public void setDays(int days) {
        this.days = days;
    }

    public String getBrand() {
        return brand;
    }

    public void setBrand(@Nullable String brand) {
        this.brand = brand == null ? "" : brand;
    }
}
