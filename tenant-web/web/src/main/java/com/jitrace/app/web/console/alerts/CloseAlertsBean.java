package com.jitrace.app.web.console.alerts;

import com.jitrace.app.channel.casework.CaseDecision;
import com.jitrace.app.channel.casework.CaseDecisionService;
import com.jitrace.app.channel.casework.CaseStepResult;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Gives many alerts one decision. */
@Named
@RequestScoped
public class CloseAlertsBean {
    private String decision = CaseDecision.NOT_FOLLOWED_UP.name();
    private String reason = "";

    private final CaseDecisionService caseDecisionService;
    private final AlertsPage page;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private final Clock clock;

    @Inject
    CloseAlertsBean(
            CaseDecisionService caseDecisionService,
            AlertsPage page,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext,
            Clock clock) {
        this.caseDecisionService = caseDecisionService;
        this.page = page;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
        this.clock = clock;
    }

    /** Those that fit each kind of alert. */
    public List<String> decisions() {
        return List.of(CaseDecision.NOT_FOLLOWED_UP.name(), CaseDecision.EXPLAINED.name());
    }

    public long now() {
        return clock.millis();
    }

    public int atOnceMax() {
        return CaseDecisionService.AT_ONCE_MAX;
    }

    public @Nullable String closeTicked() {
        List<Long> ids = pageAddress.texts("row").stream()
                .filter(id -> id.matches("[0-9]{1,18}"))
                .map(Long::valueOf)
                .toList();
        return after(caseDecisionService.decideAll(ids, chosen(), reason));
    }

    public @Nullable String closeAll() {
        return after(caseDecisionService.decideAll(page.filter(), pageAddress.number("shown-at", 0), chosen(), reason));
    }

    private CaseDecision chosen() {
        return decisions().contains(decision) ? CaseDecision.valueOf(decision) : CaseDecision.NOT_FOLLOWED_UP;
    }

    private @Nullable String after(Map<CaseStepResult, Long> outcomes) {
        if (outcomes.containsKey(CaseStepResult.WORDS)) {
            return consolePageContext.refuseAt("reason", CaseStepResult.WORDS.in(consolePageContext.text()));
        }
        long closed = outcomes.getOrDefault(CaseStepResult.DONE, 0L);
        return closed == 0
                ? consolePageContext.refuse(consolePageContext.say("alerts.none-ticked"))
                : consolePageContext.go(
                        pageAddress.again(),
                        "alerts.closed",
                        closed,
                        outcomes.getOrDefault(CaseStepResult.ALREADY_DECIDED, 0L));
    }

    public String getDecision() {
        return decision;
    }

    public void setDecision(@Nullable String decision) {
        this.decision = Objects.requireNonNullElse(decision, "");
    }

    public String getReason() {
        return reason;
    }

    public void setReason(@Nullable String reason) {
        this.reason = Objects.requireNonNullElse(reason, "");
    }
}
