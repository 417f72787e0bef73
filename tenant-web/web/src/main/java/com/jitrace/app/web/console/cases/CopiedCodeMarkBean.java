package com.jitrace.app.web.console.cases;

import com.jitrace.app.channel.alert.AlertWording;
import com.jitrace.app.channel.casefacts.DailyCheckCount;
import com.jitrace.app.channel.casework.CaseDecisionService;
import com.jitrace.app.channel.casework.CaseStepResult;
import com.jitrace.app.channel.casework.CodeCheckHistoryViewService;
import com.jitrace.app.consumer.scananalysis.CodeCopyMark;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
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

/** Shows a brand the checks and alerts of the code on an item's page, and sets its mark. */
@Named
@RequestScoped
public class CopiedCodeMarkBean {
    private final CodeCheckHistoryViewService codeCheckHistoryViewService;
    private final CaseDecisionService caseDecisionService;
    private final CurrentUser user;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private @Nullable Optional<CodeCheckHistoryViewService.CodeChecks> code;
    private String reason = "";

    @Inject
    CopiedCodeMarkBean(
            CodeCheckHistoryViewService codeCheckHistoryViewService,
            CaseDecisionService caseDecisionService,
            CurrentUser user,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.codeCheckHistoryViewService = codeCheckHistoryViewService;
        this.caseDecisionService = caseDecisionService;
        this.user = user;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    private Optional<CodeCheckHistoryViewService.CodeChecks> found() {
        if (code == null) {
            SignedInUser who = user.required();
            code = who.has(Role.BRAND_ADMIN) || who.has(Role.BRAND_USER)
                    ? codeCheckHistoryViewService.find(pageAddress.text("code"))
                    : Optional.empty();
        }
        return code;
    }

    public boolean isOwn() {
        return found().isPresent();
    }

    /** The item's code if it is no secret any more, or "". */
    public String seenCode() {
        return found().flatMap(own -> codeCheckHistoryViewService.seenCode(pageAddress.text("code")))
                .map(Code::value)
                .orElse("");
    }

    public String mark() {
        return found().orElseThrow().history().mark().name();
    }

    public List<DailyCheckCount> checks() {
        return found().orElseThrow().days();
    }

    public List<AlertWording> alerts() {
        return found().orElseThrow().alerts().stream()
                .map(alert -> new AlertWording(alert, consolePageContext.text()))
                .toList();
    }

    public List<String> choices() {
        return Stream.of(CodeCopyMark.COPIED, CodeCopyMark.SHOWN_IN_PUBLIC, CodeCopyMark.EXPLAINED, CodeCopyMark.NONE)
                .map(CodeCopyMark::name)
                .filter(choice -> !choice.equals(CodeCopyMark.NONE.name()) || !choice.equals(mark()))
                .toList();
    }

    public @Nullable String save() {
        CaseStepResult outcome = Stream.of(CodeCopyMark.values())
                .filter(one -> one.name().equals(pageAddress.text("mark")))
                .findFirst()
                .map(mark -> caseDecisionService.mark(pageAddress.text("code"), mark, reason))
                .orElse(CaseStepResult.WRONG_DECISION);
        return outcome == CaseStepResult.DONE
                ? consolePageContext.go("item?code=" + pageAddress.encoded(pageAddress.text("code")), "code-mark.saved")
                : consolePageContext.refuse(outcome.in(consolePageContext.text()));
    }

    public String getReason() {
        return reason;
    }

    public void setReason(@Nullable String reason) {
        this.reason = Objects.requireNonNullElse(reason, "");
    }
}
