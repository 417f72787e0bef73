package com.jitrace.app.web.console.supplier;

import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.ShipGoodsCommand;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.partner.PartnerLookup;
import com.jitrace.app.web.console.goods.DespatchAdviceForm;
import com.jitrace.app.web.console.goods.GoodsChoices;
import com.jitrace.app.web.console.goods.MovementResultMessages;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lets a supplier ship registered parts to their manufacturer, or to a partner that it may see. */
@Named
@RequestScoped
public class ShipPartsBean {
    private final SupplierCodeRangeBean parts;
    private final GoodsChoices choices;
    private final MovementService movementService;
    private final MovementResultMessages movementResultMessages;
    private final ConsolePageContext consolePageContext;
    private final DespatchAdviceForm numbers = new DespatchAdviceForm();
    private PartyId to = PartyId.NONE;

    @Inject
    ShipPartsBean(
            SupplierCodeRangeBean parts,
            GoodsChoices choices,
            MovementService movementService,
            MovementResultMessages movementResultMessages,
            ConsolePageContext consolePageContext) {
        this.parts = parts;
        this.choices = choices;
        this.movementService = movementService;
        this.movementResultMessages = movementResultMessages;
        this.consolePageContext = consolePageContext;
    }

    @PostConstruct
    void begin() {
        List<PartnerLookup.Addressee> first = choices.firstAddressees();
        to = first.size() == 1 ? first.getFirst().party() : PartyId.NONE;
    }

    public @Nullable String ship() {
        if (!parts.isReady()) {
            return null;
        }
        return to.isEmpty()
                ? consolePageContext.refuse(consolePageContext.say("goods.no-addressee"))
                : movementResultMessages.tell(
                        "supplies",
                        "ship",
                        movementService.record(new ShipGoodsCommand(
                                        parts.getRange().selection(),
                                        to,
                                        parts.getPlace().where())
                                .with(numbers.advice())));
    }

    public String getTo() {
        return to.value();
    }

    public void setTo(@Nullable String to) {
        this.to = new PartyId(to == null ? "" : to);
    }

    public DespatchAdviceForm getNumbers() {
        return numbers;
    }
}
