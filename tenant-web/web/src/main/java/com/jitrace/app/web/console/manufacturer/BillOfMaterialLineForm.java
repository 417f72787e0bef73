package com.jitrace.app.web.console.manufacturer;

import com.jitrace.app.goods.lot.MaterialMeasureUnit;
import com.jitrace.app.supply.assembly.BillOfMaterialView;
import com.jitrace.app.supply.part.TracingMode;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A line of a bill of material as typed. */
public final class BillOfMaterialLineForm {
    private String part = "";
    private String quantity = "1";
    private String tolerance = "";
    private String tracing = TracingMode.PIECE.name();

    /** Empty when quantity or tolerance cannot be read. A material has no pieces to scan, so the form's first choice means its lot. */
    Optional<BillOfMaterialView.Line> line(MaterialMeasureUnit unit, boolean shown) {
        TracingMode chosen = TracingMode.named(tracing).orElse(TracingMode.PIECE);
        return BillOfMaterialView.Line.read(
                        part,
                        unit,
                        quantity,
                        tolerance,
                        unit != MaterialMeasureUnit.PIECE && chosen == TracingMode.PIECE ? TracingMode.LOT : chosen)
                .map(line -> line.shown(shown));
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

    public String getTolerance() {
        return tolerance;
    }

    public void setTolerance(@Nullable String tolerance) {
        this.tolerance = tolerance == null ? "" : tolerance.strip();
    }
}
