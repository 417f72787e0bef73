package com.jitrace.app.web.console.partner;

import com.jitrace.app.governance.tier.PartnerTreeService;
import com.jitrace.app.governance.tier.PartnershipEndService;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.web.console.goods.MovementResultMessages;
import com.jitrace.app.web.console.input.ChoiceSource;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.console.list.SearchWords;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Ends a partnership after the partner's name was typed as a confirmation. */
@Named
@RequestScoped
public class PartnershipEndBean {
    private final PartnershipEndService partnershipEndService;

    private final MovementResultMessages movementResultMessages;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private String typed = "";
    private String to = "";
    private @Nullable List<PartnerTreeService.TierRow> concerned;

    @Inject
    PartnershipEndBean(
            PartnershipEndService partnershipEndService,
            MovementResultMessages movementResultMessages,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.partnershipEndService = partnershipEndService;

        this.movementResultMessages = movementResultMessages;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    @PostConstruct
    void begin() {
        to = items() > 0 && !isSilent() ? ownParty() : "";
    }

    /** The partner, and those below it. */
    public List<PartnerTreeService.TierRow> concerned() {
        if (concerned == null) {
            concerned = partnershipEndService.concerned(partner());
        }
        return concerned;
    }

    public long items() {
        return concerned().stream().mapToLong(PartnerTreeService.TierRow::items).sum();
    }

    /** The record has all that was ever sent to such a partner as its stock. */
    public boolean isSilent() {
        return concerned().stream()
                .anyMatch(row -> row.items() > 0 && row.receipts() != PartnerTreeService.Receipts.RECORDED);
    }

    public String ownParty() {
        return partnershipEndService.ownParty(partner()).value();
    }

    /** Who can get the stock: the brand, or a partner that is authorised. */
    public ChoiceSource receivers() {
        return (typed, countMax) -> {
            Map<String, String> found = new LinkedHashMap<>();
            if (typed.isEmpty()
                    || typed.equals(ownParty())
                    || SearchWords.of(typed).areIn(consolePageContext.say("tiers.to-us"))) {
                found.put(ownParty(), consolePageContext.say("tiers.to-us"));
            }
            partnershipEndService
                    .receivers(partner(), typed, countMax)
                    .forEach(one ->
                            found.put(one.party().value(), consolePageContext.say("tiers.to-partner", one.label())));
            return found;
        };
    }

    public @Nullable String end() {
        if (concerned().isEmpty() || !concerned().getFirst().name().equalsIgnoreCase(typed.strip())) {
            return consolePageContext.refuseAt("typed", consolePageContext.say("tiers.not-confirmed"));
        }
        return movementResultMessages.tell("partners", "end", partnershipEndService.end(partner(), new PartyId(to)));
    }

    private PartyId partner() {
        return new PartyId(pageAddress.text("partner"));
    }

    public String getTyped() {
        return typed;
    }

    public void setTyped(@Nullable String typed) {
        this.typed = typed == null ? "" : typed;
    }

    public String getTo() {
        return to;
    }

    public void setTo(@Nullable String to) {
        this.to = to == null ? "" : to;
    }
}
