package com.jitrace.app.web.console.receiving;

import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.hold.PartHold;
import com.jitrace.app.supply.receiving.ClearingGates;
import com.jitrace.app.supply.receiving.HoldingParts;
import com.jitrace.app.supply.receiving.ListingAside;
import com.jitrace.app.supply.receiving.OverridingDecisions;
import com.jitrace.app.text.ItemNumbers;
import com.jitrace.app.web.console.layout.Here;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What lies at the gates and what is held, with the decisions that end it. */
@Named
@RequestScoped
public class AsidePage {
    private String words = "";
    private @Nullable List<ListingAside.Lying> rows;
    private @Nullable List<PartHold> holds;

    private final ListingAside listing;
    private final ClearingGates clearing;
    private final OverridingDecisions overriding;
    private final HoldingParts holding;
    private final Shell shell;

    @Inject
    private Here here;

    @Inject
    private CurrentUser user;

    @Inject
    AsidePage(
            ListingAside listing,
            ClearingGates clearing,
            OverridingDecisions overriding,
            HoldingParts holding,
            Shell shell) {
        this.listing = listing;
        this.clearing = clearing;
        this.overriding = overriding;
        this.holding = holding;
        this.shell = shell;
    }

    public List<ListingAside.Lying> rows() {
        if (rows == null) {
            rows = listing.page(here.pageNumber());
        }
        return rows;
    }

    public List<PartHold> holds() {
        if (holds == null) {
            holds = holding.inForce();
        }
        return holds;
    }

    public boolean isFull() {
        return rows().size() == ListingAside.ROWS_MAX;
    }

    /** The goods that the open dialog is about. */
    public String chosen() {
        String row = here.text("row");
        return Stream.concat(
                        rows().stream()
                                .filter(one ->
                                        one.goods().equals(row) || one.scan().equals(row))
                                .map(one -> one.origin().part() + " · " + one.label()),
                        holds().stream().filter(one -> one.id().equals(row)).map(this::name))
                .findFirst()
                .orElse("");
    }

    public String name(PartHold hold) {
        PartHold.Target target = hold.target();
        return target.scope().equals(PartHold.LOT)
                ? shell.say("trace.lot")
                : new ItemNumbers(target.target(), target.first(), target.last()).in(shell.text());
    }

    public boolean mayLift(PartHold hold) {
        return user.required().has(Role.BRAND_ADMIN)
                && !hold.placedBy().equals(user.required().accountId());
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

    public @Nullable String lift() {
        if (words.isBlank() || words.length() > HoldingParts.REASON_CHARACTERS_MAX) {
            return shell.refuseAt("words", shell.say("receiving.words"));
        }
        return holding.lift(here.text("row"), words.strip())
                ? shell.go("aside", "receiving.lifted")
                : shell.refuse(shell.say("receiving.not-lifted"));
    }

    private @Nullable String tell(ClearingGates.Outcome outcome, String key) {
        return switch (outcome) {
            case ClearingGates.Cleared done -> shell.go("aside", key, done.out(), done.in());
            case ClearingGates.NotCleared not -> shell.refuse(shell.say(not.code()));
        };
    }

    public String getWords() {
        return words;
    }

    public void setWords(@Nullable String words) {
        this.words = words == null ? "" : words;
    }
}
