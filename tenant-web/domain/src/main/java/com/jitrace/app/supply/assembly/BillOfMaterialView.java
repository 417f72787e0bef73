package com.jitrace.app.supply.assembly;

import com.jitrace.app.goods.lot.MaterialMeasureUnit;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.supply.part.TracingMode;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The bill of material of a product.
 *
 * @param version from 1; 0 = there is no bill yet
 */
public record BillOfMaterialView(ProductId product, int version, List<Line> lines) {
    /** Most part numbers in one bill. */
    public static final int LINES_MAX = 500;
    /** Most pieces of one part number in one item. */
    public static final long QUANTITY_MAX = 1_000_000;

    /**
     * A number of pieces of one part number.
     *
     * @param part product id of the part number
     * @param quantity a count of its unit, up to 1,000,000 whole ones
     * @param tracing piece: every one is scanned; lot: counted out of a production lot; none: not recorded
     * @param shown whether the product's page shows these parts
     * @param tolerance by which count an item may have more or less
     */
    public record Line(
            ProductId part,
            long quantity,
            TracingMode tracing,
            boolean shown,
            long tolerance,
            MaterialMeasureUnit unit) {
        public Line {
            if (quantity < 1 || unit.whole(quantity) > QUANTITY_MAX) {
                throw new IllegalArgumentException("a quantity is 1 to " + QUANTITY_MAX + ", not " + quantity);
            }
        }

        /** A line of exactly so many pieces. */
        public Line(ProductId part, long quantity, TracingMode tracing, boolean shown) {
            this(part, quantity, tracing, shown, 0, MaterialMeasureUnit.PIECE);
        }

        /** A line that the product's page does not show. */
        public Line(ProductId part, long quantity, TracingMode tracing) {
            this(part, quantity, tracing, false);
        }

        /** The same line, shown on the product's page or not. */
        public Line shown(boolean onThePage) {
            return new Line(part, quantity, tracing, onThePage, tolerance, unit);
        }

        /** Empty when amount or tolerance cannot be read in this unit, or the amount is outside the limits. */
        public static Optional<Line> read(
                String part, MaterialMeasureUnit unit, String amount, String tolerance, TracingMode tracing) {
            return unit.read(amount)
                    .filter(count -> count > 0 && unit.whole(count) <= QUANTITY_MAX)
                    .flatMap(count -> unit.readTolerance(tolerance, count)
                            .map(spread -> new Line(new ProductId(part), count, tracing, false, spread, unit)));
        }

        /** Like "35 g ± 2 g". */
        public String written() {
            return unit.written(quantity) + (tolerance == 0 ? "" : " ± " + unit.written(tolerance));
        }

        long least() {
            return quantity - tolerance;
        }

        long most() {
            return quantity + tolerance;
        }
    }

    public BillOfMaterialView {
        lines = List.copyOf(lines);
    }

    /** Whether the product's page shows any of its parts. */
    boolean showsParts() {
        return lines.stream().anyMatch(Line::shown);
    }

    /** Key of a text about the first fault that the bill shows without further data; empty when there is none. */
    Optional<String> fault() {
        Set<ProductId> seen = new HashSet<>();
        if (lines.isEmpty()) {
            return Optional.of("assembly.bill-empty");
        } else if (lines.size() > LINES_MAX) {
            return Optional.of("assembly.bill-long");
        } else if (lines.stream().anyMatch(line -> line.part().equals(product))) {
            return Optional.of("assembly.bill-itself");
        } else if (!lines.stream().allMatch(line -> seen.add(line.part()))) {
            return Optional.of("assembly.bill-twice");
        } else if (lines.stream().anyMatch(line -> line.shown() && line.tracing() == TracingMode.NONE)) {
            return Optional.of("assembly.bill-shown");
        } else if (lines.stream().anyMatch(line -> line.least() < 1)) {
            return Optional.of("material.tolerance-large");
        } else if (lines.stream()
                .anyMatch(line -> line.unit() != MaterialMeasureUnit.PIECE && line.tracing() == TracingMode.PIECE)) {
            return Optional.of("material.by-piece");
        }
        return Optional.empty();
    }

    /** The same bill for a bench on which the lots of these part numbers lie as codes. */
    BillOfMaterialView withCodesFor(Set<ProductId> parts) {
        return new BillOfMaterialView(
                product,
                version,
                lines.stream()
                        .map(line -> line.tracing() == TracingMode.LOT && parts.contains(line.part())
                                ? new Line(
                                        line.part(),
                                        line.quantity(),
                                        TracingMode.PIECE,
                                        line.shown(),
                                        line.tolerance(),
                                        line.unit())
                                : line)
                        .toList());
    }
}
