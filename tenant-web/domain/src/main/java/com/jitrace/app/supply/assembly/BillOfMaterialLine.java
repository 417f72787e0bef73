package com.jitrace.app.supply.assembly;

import com.jitrace.app.goods.lot.MaterialMeasureUnit;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.supply.part.TracingMode;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Table;
import java.io.Serializable;

/** A line of a bill, as a row. */
@Entity
@Table(name = "bill_line")
public class BillOfMaterialLine {
    @Embeddable
    public record Id(String billId, String partId) implements Serializable {}

    @EmbeddedId
    private Id id;

    private long quantity;

    @Enumerated(EnumType.STRING)
    private TracingMode tracing;

    private boolean shown;
    private long tolerance;

    @Enumerated(EnumType.STRING)
    private MaterialMeasureUnit unit;

    @SuppressWarnings("NullAway.Init")
    protected BillOfMaterialLine() {}

    BillOfMaterialLine(String bill, BillOfMaterialView.Line line) {
        this.id = new Id(bill, line.part().value());
        this.quantity = line.quantity();
        this.tracing = line.tracing();
        this.shown = line.shown();
        this.tolerance = line.tolerance();
        this.unit = line.unit();
    }

    BillOfMaterialView.Line line() {
        return new BillOfMaterialView.Line(new ProductId(id.partId()), quantity, tracing, shown, tolerance, unit);
    }
}
