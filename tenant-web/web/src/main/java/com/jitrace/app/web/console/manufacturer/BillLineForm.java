package com.jitrace.app.web.console.manufacturer;

import com.jitrace.app.supply.assembly.Bill;
import com.jitrace.app.supply.part.Tracing;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A line of a bill of material as typed. */
public final class BillLineForm {
    private String part = "";
    private String quantity = "1";
    private String tracing = Tracing.PIECE.name();

    /** Empty when the quantity is no whole number within the limit. */
    Optional<Bill.Line> line(boolean shown) {
        return Optional.of(quantity.trim())
                .filter(typed -> typed.matches("[1-9][0-9]{0,6}"))
                .map(Long::parseLong)
                .filter(count -> count <= Bill.QUANTITY_MAX)
                .map(count -> new Bill.Line(part, count, Tracing.named(tracing).orElse(Tracing.PIECE), shown));
    }

    public String getPart() {
        return part;
    }

    public void setPart(@Nullable String part) {
        this.part = part == null ? "" : part;
    }

    public String getQuantity() {
        return quantity;
    }

    public void setQuantity(@Nullable String quantity) {
        this.quantity = quantity == null ? "" : quantity;
    }

    public String getTracing() {
        return tracing;
    }

    public void setTracing(@Nullable String tracing) {
        this.tracing = tracing == null ? "" : tracing;
    }
}
