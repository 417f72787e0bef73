package com.jitrace.app.supply.receiving;

import com.jitrace.app.identifier.ProductId;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.Table;
import java.io.Serializable;
import java.util.Optional;

/** What was measured of one lot, at all gates together. */
@Entity
@Table(name = "receiving_lot")
public class LotInspection {
    /** The lot is {@link GatePartFacts#lot}. */
    @Embeddable
    public record Id(String productId, String lot) implements Serializable {
        static Id of(GatePartFacts part) {
            return new Id(part.item().product().value(), part.lot());
        }
    }

    @EmbeddedId
    private Id id;

    private String number;
    private int measured;
    private int failed;
    private String holdCause = "";

    @SuppressWarnings("NullAway.Init")
    protected LotInspection() {}

    LotInspection(Id id) {
        this.id = id;
        this.number = "";
    }

    int measured() {
        return measured;
    }

    int failed() {
        return failed;
    }

    /** Counts a part once, however often it is measured. A part that has failed stays failed. */
    void count(GatePartState.Sample before, GatePartState.Sample now) {
        measured += before.isMeasured() ? 0 : 1;
        failed += now == GatePartState.Sample.FAILED && before != now ? 1 : 0;
    }

    /** Forgets what was measured, so that a whole new sample is due. */
    void beginAgain() {
        measured = 0;
        failed = 0;
    }

    /** Stands for the lot as the placer of the holds that stop it; empty if it was never stopped. */
    Optional<String> holdCause() {
        return Optional.of(holdCause).filter(cause -> !cause.isEmpty());
    }

    /** @param lotNumber by which the list of holds names the lot */
    void stop(String cause, String lotNumber) {
        holdCause = cause;
        number = lotNumber;
    }

    String number() {
        return number;
    }

    ProductId productId() {
        return new ProductId(id.productId());
    }
}
