package com.jitrace.app.web.console.goods;

import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.NameLotCommand;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.web.console.form.RangeForm;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.jspecify.annotations.Nullable;

/** Names the lot of items that are released already. */
@Named
@RequestScoped
public class LotNamingBean {
    private final MovementService movementService;
    private final MovementResultMessages movementResultMessages;
    private String lot = "";
    private String codes = "";
    private final RangeForm range = new RangeForm();

    @Inject
    LotNamingBean(MovementService movementService, MovementResultMessages movementResultMessages) {
        this.movementService = movementService;
        this.movementResultMessages = movementResultMessages;
    }

    public @Nullable String name() {
        GoodsSelection items =
                codes.isBlank() && !range.getBatch().isBlank() ? range.selection() : GoodsSelection.Codes.of(codes);
        return movementResultMessages.tell(
                "lots", LotRepository.ASSIGNMENT, movementService.record(new NameLotCommand(items, lot)));
    }

    public RangeForm getRange() {
        return range;
    }

    public String getLot() {
        return lot;
    }

    public void setLot(@Nullable String lot) {
        this.lot = lot == null ? "" : lot;
    }

    public String getCodes() {
        return codes;
    }

    public void setCodes(@Nullable String codes) {
        this.codes = codes == null ? "" : codes;
    }
}
