package com.jitrace.app.web.console.quality;

import com.jitrace.app.supply.recall.AssemblyRecallService;
import com.jitrace.app.supply.recall.RecallNotice;
import com.jitrace.app.supply.trace.LotChoice;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Requests the recall of everything that contains a part, a lot or a batch. */
@Named
@RequestScoped
public class AssemblyRecallPage {
    private final AssemblyRecallService assemblyRecallService;
    private final ConsolePageContext consolePageContext;

    @Inject
    private RecallTextsBean wordsForm;

    private String of = "";
    private String reason = "";
    private String remedy = "";
    private String confirmation = "";

    @Inject
    AssemblyRecallPage(AssemblyRecallService assemblyRecallService, ConsolePageContext consolePageContext) {
        this.assemblyRecallService = assemblyRecallService;
        this.consolePageContext = consolePageContext;
    }

    public @Nullable String recall() {
        if (of.isBlank() || !confirmation.trim().equals(of.trim())) {
            return consolePageContext.refuse(consolePageContext.say("recalls.contents.not-confirmed"));
        }
        Optional<RecallNotice> notice = wordsForm.notice(reason, remedy);
        if (notice.isEmpty()) {
            return consolePageContext.refuse(consolePageContext.say("recalls.words", RecallRequestPage.CHARACTERS_MAX));
        }
        AssemblyRecallService.Asking asking = assemblyRecallService.ask(of.trim(), notice.get());
        List<LotChoice> choices =
                asking instanceof AssemblyRecallService.NotAsked ? assemblyRecallService.choices(of) : List.of();
        if (!choices.isEmpty()) {
            return consolePageContext.refuse(
                    consolePageContext.say("trace.several-lots", LotChoice.listed(choices, consolePageContext.text())));
        }
        return asking instanceof AssemblyRecallService.Asked asked
                ? consolePageContext.go(
                        "recalls",
                        "recalls.contents.asked",
                        asked.items(),
                        asked.approvalIds().size())
                : consolePageContext.refuse(consolePageContext.say(((AssemblyRecallService.NotAsked) asking).code()));
    }

    public String getOf() {
        return of;
    }

    public void setOf(@Nullable String of) {
        this.of = of == null ? "" : of;
    }

    public String getReason() {
        return reason;
    }

    public void setReason(@Nullable String reason) {
        this.reason = reason == null ? "" : reason;
    }

    public String getRemedy() {
        return remedy;
    }

    public void setRemedy(@Nullable String remedy) {
        this.remedy = remedy == null ? "" : remedy;
    }

    public String getConfirmation() {
        return confirmation;
    }

    public void setConfirmation(@Nullable String confirmation) {
        this.confirmation = confirmation == null ? "" : confirmation;
    }
}
