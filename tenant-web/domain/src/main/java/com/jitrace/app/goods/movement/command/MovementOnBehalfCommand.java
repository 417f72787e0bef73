package com.jitrace.app.goods.movement.command;

/**
 * Lets a brand record a step for a partner that records nothing, and has the goods or was sent them.
 *
 * @param command a shipment hands them on to another partner, a receipt takes them back, and a sale is one that the partner has reported
 */
public record MovementOnBehalfCommand(MovementCommand command) implements MovementCommand {
    public MovementOnBehalfCommand {
        if (!(command instanceof ShipGoodsCommand
                || command instanceof ReceiveGoodsCommand
                || command instanceof SellGoodsCommand)) {
            throw new IllegalArgumentException("no brand records this for a partner: " + command);
        }
    }
}
