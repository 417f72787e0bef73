package com.jitrace.app.supply.link;

import com.jitrace.app.goods.movement.command.DespatchAdvice;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.text.Language;
import java.util.List;
import java.util.stream.Stream;

/**
 * One shipment of goods under their maker's codes, as its sender has it.
 *
 * @param party the sender's own at the customer
 * @param orderNumbers one in each line
 * @param awaited the rows of the outbox that must be final before the next stage, with blanks between them
 */
public record SupplyShipment(
        String id,
        String party,
        String region,
        String city,
        String orderNumbers,
        String despatchNumber,
        String sentBy,
        String sentByName,
        long sentAt,
        int itemCount,
        SupplyStage stage,
        String awaited,
        String failure,
        String failureInChinese) {
    /** The REST API uses the names. */
    public enum SupplyStage {
        SELLING,
        DRAWING,
        /** This lasts while a customer with its own key has not signed. */
        ISSUING,
        REGISTERING,
        SHIPPING,
        SHIPPED,
        /** The sale was undone. */
        FAILED;

        public boolean isOver() {
            return this == SHIPPED || this == FAILED;
        }
    }

    /** Why it failed, or "". */
    public String failureIn(Language language) {
        return language.equals(Language.CHINESE) ? failureInChinese : failure;
    }

    PlaceInput where() {
        return new PlaceInput(region, city);
    }

    DespatchAdvice advice() {
        return DespatchAdvice.ofOrders(orderNumbers.lines().toList(), despatchNumber);
    }

    List<Long> awaitedRows() {
        return awaited.isEmpty()
                ? List.of()
                : Stream.of(awaited.split(" ")).map(Long::valueOf).toList();
    }
}
