package com.jitrace.app.web.console.receiving;

import com.jitrace.app.supply.receiving.ClearingGates;
import com.jitrace.app.supply.receiving.OverridingDecisions;
import com.jitrace.app.supply.receiving.WaitingPartQueries;
import com.jitrace.app.web.console.layout.Here;
import com.jitrace.app.web.console.layout.Shell;
import com.jitrace.app.web.console.list.ListAddress;
import com.jitrace.app.web.console.list.RowSource;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.jspecify.annotations.Nullable;

/** What lies at the gates, with the decisions that end it. */
@Named
@RequestScoped
public class AsidePage {
    private String words = "";

    private final WaitingPartQueries waitingPartQueries;
    private final ClearingGates clearing;
    private final OverridingDecisions overriding;
    private final Shell shell;
    private final Here here;

    @Inject
    AsidePage(
            WaitingPartQueries waitingPartQueries,
            ClearingGates clearing,
            OverridingDecisions overriding,
            Shell shell,
            Here here) {
        this.waitingPartQueries = waitingPartQueries;
        this.clearing = clearing;
        this.overriding = overriding;
        this.shell = shell;
        this.here = here;
    }

    public RowSource<WaitingPartQueries.WaitingPart> rows() {
        return waitingPartQueries::page;
    }

    /** The goods that the open dialog is about. */
    public String chosen() {
        String row = here.text("row");
        return row.isEmpty()
                ? ""
                : waitingPartQueries.page(ListAddress.mainQuery(here)).rows().stream()
                        .filter(one -> one.goods().equals(row) || one.scan().equals(row))
                        .map(one -> one.origin().part() + " · " + one.label())
                        .findFirst()
                        .orElse("");
    }

    public @Nullable String letIn() {
        String row = here.text("row");
        OverridingDecisions.Asking asking = row.contains("/")
                ? overriding.askForPart(row, words)
                : overriding.ask(row.replaceAll("[^0-9a-f]", ""), words);
        return asking instanceof OverridingDecisions.NotAsked not
                ? shell.refuse(shell.say(not.code()))
                : shell.go("aside", "receiving.let-in-asked");
    }

    public @Nullable String sendBack() {
        return tell(clearing.sendBack(here.text("row"), words), "receiving.sent-back");
    }

    public @Nullable String open(String unit) {
        return tell(clearing.open(unit), "receiving.unit-opened");
    }

    private @Nullable String tell(ClearingGates.Outcome outcome, String key) {
        return switch (outcome) {
            case ClearingGates.Cleared done -> shell.go("aside", key, done.out(), done.in());
            case ClearingGates.NotCleared not -> shell.refuse(not.refusal().sentence(shell.text()));
        };
    }

    public String getWords() {
        return words;
    }

    public void setWords(@Nullable String words) {
        this.words = words == null ? "" : words;
    }
}
