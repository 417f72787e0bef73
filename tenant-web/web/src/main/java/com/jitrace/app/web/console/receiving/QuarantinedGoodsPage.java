package com.jitrace.app.web.console.receiving;

import com.jitrace.app.supply.receiving.GateOverrideService;
import com.jitrace.app.supply.receiving.GateReturnService;
import com.jitrace.app.supply.receiving.WaitingPartQueries;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.console.list.DatabasePagedListSource;
import com.jitrace.app.web.console.list.ListUrlState;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What lies at the gates, with the decisions that end it. */
@Named
@RequestScoped
public class QuarantinedGoodsPage {
    private String words = "";

    private final WaitingPartQueries waitingPartQueries;
    private final GateReturnService gateReturnService;
    private final GateOverrideService gateOverrideService;
    private final ConsolePageContext consolePageContext;
    private final PageAddress pageAddress;

    @Inject
    QuarantinedGoodsPage(
            WaitingPartQueries waitingPartQueries,
            GateReturnService gateReturnService,
            GateOverrideService gateOverrideService,
            ConsolePageContext consolePageContext,
            PageAddress pageAddress) {
        this.waitingPartQueries = waitingPartQueries;
        this.gateReturnService = gateReturnService;
        this.gateOverrideService = gateOverrideService;
        this.consolePageContext = consolePageContext;
        this.pageAddress = pageAddress;
    }

    public DatabasePagedListSource<WaitingPartQueries.WaitingPart> rows() {
        return waitingPartQueries::page;
    }

    public String lots(WaitingPartQueries.WaitingPart part) {
        return String.join(", ", part.origin().lots());
    }

    public String reasons(WaitingPartQueries.WaitingPart part) {
        return Stream.concat(
                        part.reasons().stream().map(reason -> consolePageContext.say("receiving.reason." + reason)),
                        part.ruleText().stream()
                                .map(text -> text.in(consolePageContext.text().language())))
                .collect(Collectors.joining(consolePageContext.text().betweenSentences()));
    }

    public String findings(WaitingPartQueries.WaitingPart part) {
        return part.findings().stream()
                .map(finding -> finding.in(consolePageContext.text()))
                .collect(Collectors.joining(consolePageContext.text().betweenSentences()));
    }

    /** The goods that the open dialog is about. */
    public String chosen() {
        String row = pageAddress.text("row");
        return row.isEmpty()
                ? ""
                : waitingPartQueries.page(ListUrlState.mainQuery(pageAddress)).rows().stream()
                        .filter(one -> one.goods().equals(row) || one.scan().equals(row))
                        .map(one -> one.origin().part() + " · " + one.label())
                        .findFirst()
                        .orElse("");
    }

    public @Nullable String letIn() {
        String row = pageAddress.text("row");
        GateOverrideService.Asking asking = row.contains("/")
                ? gateOverrideService.askForPart(row, words)
                : gateOverrideService.ask(row.replaceAll("[^0-9a-f]", ""), words);
        return asking instanceof GateOverrideService.NotAsked not
                ? consolePageContext.refuse(consolePageContext.say(not.code()))
                : consolePageContext.go("aside", "receiving.let-in-asked");
    }

    public @Nullable String sendBack() {
        return tell(gateReturnService.sendBack(pageAddress.text("row"), words), "receiving.sent-back");
    }

    public @Nullable String open(String unit) {
        return tell(gateReturnService.open(unit), "receiving.unit-opened");
    }

    private @Nullable String tell(GateReturnService.Outcome outcome, String key) {
        return switch (outcome) {
            case GateReturnService.Cleared done -> consolePageContext.go("aside", key, done.out(), done.in());
            case GateReturnService.NotCleared not ->
                consolePageContext.refuse(not.refusal().sentence(consolePageContext.text()));
        };
    }

    public String getWords() {
        return words;
    }

    public void setWords(@Nullable String words) {
        this.words = words == null ? "" : words;
    }
}
