package com.jitrace.app.web.console.operator;

import com.jitrace.app.governance.AdmissionService;
import com.jitrace.app.governance.BrandApplication;
import com.jitrace.app.governance.BrandApplicationDecisionService;
import com.jitrace.app.governance.BrandApplicationForm;
import com.jitrace.app.governance.ProposalService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Applications of brands for admission. */
@Named
@RequestScoped
public class BrandApplicationsPage {
    private static final int DAYS_MAX = 3650;
    private final BrandApplicationDecisionService brandApplicationDecisionService;
    private final Clock clock;
    private final ConsolePageContext consolePageContext;
    private @Nullable List<Row> all;
    private String chosen = "";
    private @Nullable Long codes;
    private int days = 365;
    private boolean licenceSeen;

    @Inject
    private ProposalService proposalService;

    @Inject
    @SuppressWarnings("NullAway.Init")
    BrandApplicationsPage(
            BrandApplicationDecisionService brandApplicationDecisionService,
            Clock clock,
            ConsolePageContext consolePageContext) {
        this.brandApplicationDecisionService = brandApplicationDecisionService;
        this.clock = clock;
        this.consolePageContext = consolePageContext;
    }

    /**
     * An application.
     *
     * @param signed the operators who have signed its proposal
     */
    public record Row(
            String id,
            String reference,
            String name,
            String legalName,
            String registrationNumber,
            String domain,
            String prefixes,
            String contact,
            long codes,
            String state,
            String proof,
            boolean proved,
            String signed,
            String at) {}

    public List<Row> all() {
        if (all == null) {
            all = brandApplicationDecisionService.all().stream().map(this::row).toList();
        }
        return all;
    }

    public List<Row> open() {
        return all().stream().filter(row -> row.state().equals("OPEN")).toList();
    }

    private Row row(BrandApplication a) {
        String proof = a.provedAt() > 0
                ? consolePageContext.say("applications.proved." + a.provedBy(), consolePageContext.minute(a.provedAt()))
                : consolePageContext.say(a.checkedAt() > 0 ? "applications.not-proved" : "applications.not-checked");
        return new Row(
                a.id(),
                a.reference(),
                a.displayName(),
                a.legalName(),
                a.registrationNumber(),
                a.domain(),
                a.prefixes(),
                a.contact(),
                a.codes(),
                a.state().name(),
                proof,
                a.provedAt() > 0,
                a.state() == BrandApplication.State.PROPOSED ? signed(a.proposal()) : "",
                consolePageContext.minute(a.createdAt()));
    }

    private String signed(String proposal) {
        return proposalService
                .find(proposal)
                .map(view -> consolePageContext.say(
                        "proposals.signed", view.signedBy().size(), view.needed(), String.join(", ", view.signedBy())))
                .orElse("");
    }

    public @Nullable String check(String id) {
        Optional<BrandApplication> found = brandApplicationDecisionService.check(id);
        if (found.isEmpty()) {
            return consolePageContext.refuse(consolePageContext.say("applications.unknown"));
        }
        return found.get().provedAt() > 0
                ? consolePageContext.go(
                        "applications", "applications.proof-found", found.get().domain())
                : consolePageContext.refuse(consolePageContext.say("applications.no-proof"));
    }

    public @Nullable String propose() {
        long granted = codes == null ? asked() : codes;
        if (granted < 1 || granted > BrandApplicationForm.CODES_MAX || days < 1 || days > DAYS_MAX) {
            return consolePageContext.refuse(
                    consolePageContext.say("organisations.grant-bad", BrandApplicationForm.CODES_MAX, DAYS_MAX));
        }
        ProposalService.Outcome outcome = brandApplicationDecisionService.propose(
                chosen,
                new AdmissionService.Grant(
                        granted, clock.millis() + Duration.ofDays(days).toMillis()),
                licenceSeen);
        return outcome instanceof ProposalService.NotTaken not
                ? consolePageContext.refuse(consolePageContext.say(not.code()))
                : consolePageContext.go("proposals", "proposals.made");
    }

    public @Nullable String decline(String id) {
        return brandApplicationDecisionService.decline(id)
                ? consolePageContext.go("applications", "applications.declined")
                : consolePageContext.refuse(consolePageContext.say("applications.not-open"));
    }

    public boolean isLicenceSeen() {
        return licenceSeen;
    }

    public void setLicenceSeen(boolean licenceSeen) {
        this.licenceSeen = licenceSeen;
    }

    /** The chosen application, else the one in the address, else the only open one. */
    public String getChosen() {
        if (!chosen.isEmpty()) {
            return chosen;
        }
        String named = consolePageContext.parameter("chosen");
        return open().stream()
                .map(Row::id)
                .filter(id -> id.equals(named) || open().size() == 1)
                .findFirst()
                .orElse("");
    }

    public void setChosen(@Nullable String chosen) {
        this.chosen = chosen == null ? "" : chosen;
    }

    /** The number of codes in the chosen application; 0 when none is chosen. */
    public long asked() {
        String id = getChosen();
        return open().stream()
                .filter(row -> row.id().equals(id))
                .mapToLong(Row::codes)
                .findFirst()
                .orElse(0);
    }

    /** The typed number of codes, or the one in the application. */
    public @Nullable Long getCodes() {
        return codes != null || asked() == 0 ? codes : Long.valueOf(asked());
    }

    public void setCodes(@Nullable Long codes) {
        this.codes = codes;
    }

    public int getDays() {
        return days;
    }

    public void setDays(int days) {
        this.days = days;
    }
}
