package com.jitrace.app.web.console.cases;

import com.jitrace.app.channel.casework.CaseDecision;
import com.jitrace.app.channel.casework.CaseDecisionService;
import com.jitrace.app.channel.casework.CaseStepResult;
import com.jitrace.app.channel.question.AlertPartnerQuestionService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Asks the partner of a case, and decides it. */
@Named
@RequestScoped
public class CaseDecisionBean {
    private final CaseDecisionService caseDecisionService;
    private final AlertPartnerQuestionService alertPartnerQuestionService;
    private final AlertCasePage alertCasePage;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private String reason = "";
    private String question = "";

    @Inject
    CaseDecisionBean(
            CaseDecisionService caseDecisionService,
            AlertPartnerQuestionService alertPartnerQuestionService,
            AlertCasePage alertCasePage,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.caseDecisionService = caseDecisionService;
        this.alertPartnerQuestionService = alertPartnerQuestionService;
        this.alertCasePage = alertCasePage;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    /** A decision with what follows from it. */
    public record DecisionChoice(String name, String label, String effect) {}

    public List<DecisionChoice> choices() {
        return CaseDecision.of(alertCasePage.alert()).stream()
                .map(one -> new DecisionChoice(
                        one.name(),
                        consolePageContext.say("alert.decision." + one),
                        consolePageContext.say(one.mark(alertCasePage.alert())
                                .map(mark -> "code-mark." + mark + ".effect")
                                .orElse("case.effect." + one))))
                .toList();
    }

    public @Nullable String decide() {
        Optional<CaseDecision> chosen = Stream.of(CaseDecision.values())
                .filter(one -> one.name().equals(pageAddress.text("decision")))
                .findFirst();
        return alertCasePage.after(
                chosen.map(decision -> caseDecisionService.decide(alertCasePage.id(), decision, reason))
                        .orElse(CaseStepResult.WRONG_DECISION),
                "case.decided");
    }

    public @Nullable String ask() {
        return alertCasePage.after(
                alertPartnerQuestionService.ask(
                        alertCasePage.id(),
                        question,
                        !pageAddress.text("with-items").isEmpty()),
                "case.asked",
                alertCasePage.alert().partnerName());
    }

    public String getReason() {
        return reason;
    }

    public void setReason(@Nullable String reason) {
        this.reason = Objects.requireNonNullElse(reason, "");
    }

    public String getQuestion() {
        return question;
    }

    public void setQuestion(@Nullable String question) {
        this.question = Objects.requireNonNullElse(question, "");
    }
}
