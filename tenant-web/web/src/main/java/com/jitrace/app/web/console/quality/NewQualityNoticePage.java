package com.jitrace.app.web.console.quality;

import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.supply.quality.ComplaintAssignment;
import com.jitrace.app.supply.quality.ComplaintService;
import com.jitrace.app.supply.quality.DefectAndRemedyText;
import com.jitrace.app.supply.quality.FaultSeverity;
import com.jitrace.app.supply.quality.QualityClaimService;
import com.jitrace.app.supply.quality.QualityNoticeService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Creates quality notices. */
@Named
@RequestScoped
public class NewQualityNoticePage {
    private final QualityNoticeService qualityNoticeService;
    private final CurrentUser user;
    private final ConsolePageContext consolePageContext;
    private final QualityClaimService qualityClaimService;

    private boolean sent = true;
    private @Nullable String of;
    private String customer = "";
    private String words = "";
    private String remedy = "";
    private String severity = "";
    private final ComplaintService complaintService;

    @Inject
    NewQualityNoticePage(
            QualityNoticeService qualityNoticeService,
            CurrentUser user,
            ConsolePageContext consolePageContext,
            QualityClaimService qualityClaimService,
            ComplaintService complaintService) {
        this.complaintService = complaintService;
        this.qualityNoticeService = qualityNoticeService;
        this.user = user;
        this.consolePageContext = consolePageContext;
        this.qualityClaimService = qualityClaimService;
    }

    public boolean isGiver() {
        SignedInUser who = user.required();
        return isSupplier() || who.has(Role.BRAND_ADMIN) || who.has(Role.BRAND_USER);
    }

    public boolean isSupplier() {
        return user.required().has(Role.SUPPLIER);
    }

    public FaultSeverity[] severities() {
        return FaultSeverity.values();
    }

    public @Nullable String give() {
        DefectAndRemedyText finding;
        try {
            finding = new DefectAndRemedyText(words.trim(), remedy.trim(), FaultSeverity.valueOf(severity));
        } catch (IllegalArgumentException e) {
            return consolePageContext.refuse(consolePageContext.say(
                    "quality.words",
                    DefectAndRemedyText.WORDS_CHARACTERS_MAX,
                    DefectAndRemedyText.REMEDY_CHARACTERS_MAX));
        }
        if (customer.length() > ComplaintAssignment.CUSTOMER_CHARACTERS_MAX) {
            return consolePageContext.refuse(consolePageContext.say("quality.assign.length"));
        }
        QualityNoticeService.Outcome outcome = qualityNoticeService.give(getOf(), finding);
        if (outcome instanceof QualityNoticeService.NotGiven not) {
            return consolePageContext.refuse(consolePageContext.say(not.code(), not.argument()));
        }
        QualityNoticeService.Given given = (QualityNoticeService.Given) outcome;
        if (!customer.isBlank() && !isSupplier()) {
            complaintService.assign(given.id(), customer, "", "", Optional.empty());
        }
        boolean told = sent
                && !isSupplier()
                && qualityClaimService.send(given.id(), QualityClaimService.USUAL_ANSWER_DAYS)
                        == QualityClaimService.Outcome.SENT;
        String done = !told
                ? "quality.done"
                : qualityClaimService.areAllNotified(given.id()) ? "quality.done-sent" : "quality.done-silent";
        return consolePageContext.go("quality", done, given.items());
    }

    /** A trace names the goods in its link. */
    public String getOf() {
        return of == null ? consolePageContext.parameter("about") : of;
    }

    public void setOf(@Nullable String of) {
        this.of = of == null ? "" : of;
    }

    public String getCustomer() {
        return customer;
    }

    public void setCustomer(@Nullable String customer) {
        this.customer = customer == null ? "" : customer;
    }

    public String getWords() {
        return words;
    }

    public void setWords(@Nullable String words) {
        this.words = words == null ? "" : words;
    }

    public String getRemedy() {
        return remedy;
    }

    public void setRemedy(@Nullable String remedy) {
        this.remedy = remedy == null ? "" : remedy;
    }

    public String getSeverity() {
        return severity;
    }

    public void setSeverity(@Nullable String severity) {
        this.severity = severity == null ? "" : severity;
    }

    public boolean isSent() {
        return sent;
    }

    public void setSent(boolean sent) {
        this.sent = sent;
    }
}
