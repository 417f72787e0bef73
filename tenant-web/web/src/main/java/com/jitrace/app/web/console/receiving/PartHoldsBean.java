package com.jitrace.app.web.console.receiving;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.hold.PartHold;
import com.jitrace.app.supply.hold.StandardHoldReasons;
import com.jitrace.app.supply.receiving.PartHoldService;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.console.trace.PartSourceView;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** Lists the holds in force on the page of what lies at the gates, and lifts them. */
@Named
@RequestScoped
public class PartHoldsBean {
    private final PartHoldService partHoldService;
    private final CurrentUser user;
    private final PartSourceView sources;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private String words = "";
    private @Nullable List<PartHold> holds;

    @Inject
    PartHoldsBean(
            PartHoldService partHoldService,
            CurrentUser user,
            PartSourceView sources,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.sources = sources;
        this.partHoldService = partHoldService;
        this.user = user;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    public List<PartHold> holds() {
        if (holds == null) {
            holds = partHoldService.inForce();
        }
        return holds;
    }

    /** The goods that the open dialog is about. */
    public String chosen() {
        String row = pageAddress.text("row");
        return holds().stream()
                .filter(one -> one.getId().equals(row))
                .map(this::name)
                .findFirst()
                .orElse("");
    }

    public String name(PartHold hold) {
        return partHoldService
                .findStoppedLot(hold)
                .map(lot -> consolePageContext.say("receiving.lot.numbered", lot))
                .orElseGet(() -> name(hold.target()));
    }

    private String name(PartHold.Target target) {
        return target.scope().equals(PartHold.LOT)
                ? consolePageContext.say("trace.lot")
                        + partHoldService
                                .findLotName(target.target())
                                .map(" "::concat)
                                .orElse("")
                : target.first() == target.last()
                        ? sources.name(target.target() + "/" + target.first())
                        : new ItemNumberRange(new BatchRef(target.target()), target.first(), target.last())
                                .in(consolePageContext.text());
    }

    public String reason(PartHold hold) {
        return StandardHoldReasons.translated(hold.reason(), consolePageContext.text());
    }

    public boolean mayLift(PartHold hold) {
        return user.required().has(Role.BRAND_ADMIN)
                && !hold.placedBy().equals(user.required().accountId());
    }

    /** Whether the open dialog is about a lot that its sample stopped. */
    public boolean isOfSample() {
        String row = pageAddress.text("row");
        return holds().stream()
                .anyMatch(one ->
                        one.getId().equals(row) && one.reason().equals(StandardHoldReasons.SAMPLE_FAILED.stored()));
    }

    public @Nullable String lift() {
        return lift(partHoldService::lift);
    }

    public @Nullable String liftForNewSample() {
        return lift(partHoldService::liftForNewSample);
    }

    private @Nullable String lift(BiPredicate<String, String> lifting) {
        if (words.isBlank() || words.length() > PartHoldService.REASON_CHARACTERS_MAX) {
            return consolePageContext.refuseAt("words", consolePageContext.say("receiving.words"));
        }
        return lifting.test(pageAddress.text("row"), words.strip())
                ? consolePageContext.go("aside", "receiving.lifted")
                : consolePageContext.refuse(consolePageContext.say("receiving.not-lifted"));
    }

    public String getWords() {
        return words;
    }

    public void setWords(@Nullable String words) {
        this.words = words == null ? "" : words;
    }
}
