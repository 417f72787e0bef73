package com.jitrace.app.supply.assembly;

import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.recording.AssemblyItemAndPartsState;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.supply.part.TracingMode;
import com.jitrace.app.sync.readmodel.ItemState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares what is and will be in an item with its bill of material. It has no side effects, so that tests can produce every fault directly.
 *
 * @param lines one for each line of the bill with traced parts
 * @param refusals why it cannot be built, each with the key of a text that says what to do
 * @param used the parts that were taken out of a sold item before; they may be built in
 */
public record AsBuiltComparison(List<Line> lines, List<MovementRefusal> refusals, List<String> used) {
    /** Only its brand works on a sold item. */
    static final String SOLD = "assembly.item-sold";

    /**
     * One part number.
     *
     * @param inside pieces that are in the item already
     * @param added pieces that are to be added
     */
    public record Line(BillOfMaterialView.Line designed, long inside, long added) {
        public long missing() {
            return inside + added >= designed.least() ? 0 : designed.quantity() - inside - added;
        }
    }

    public AsBuiltComparison {
        lines = List.copyOf(lines);
        refusals = List.copyOf(refusals);
    }

    AsBuiltComparison(List<Line> lines, List<MovementRefusal> refusals) {
        this(lines, refusals, List.of());
    }

    AsBuiltComparison withUsed(List<String> parts) {
        return new AsBuiltComparison(lines, refusals, parts);
    }

    public boolean complete() {
        return lines.stream().allMatch(line -> line.missing() == 0);
    }

    /** @param whole whether missing parts are a refusal */
    static AsBuiltComparison of(BillOfMaterialView bill, AssemblyItemAndPartsState bench, boolean whole) {
        List<MovementRefusal> refusals = new ArrayList<>(bench.refusals());
        bench.item().flatMap(AsBuiltComparison::fault).ifPresent(refusals::add);
        if (bill.version() == 0) {
            refusals.add(new MovementRefusal("", "assembly.no-bill"));
            return new AsBuiltComparison(List.of(), refusals);
        }
        Map<ProductId, Long> added = new HashMap<>();
        Map<ProductId, BillOfMaterialView.Line> designed = new HashMap<>();
        bill.lines().forEach(line -> designed.put(line.part(), line));
        for (AssemblyItemAndPartsState.Piece part : bench.parts()) {
            Optional<String> fault = fault(bench, part)
                    .or(() -> fits(
                            designed.get(part.productId()),
                            TracingMode.PIECE,
                            room(bill, bench, added, part.productId()),
                            1));
            fault.ifPresentOrElse(
                    code -> refusals.add(new MovementRefusal(part.code(), code)),
                    () -> added.merge(part.productId(), 1L, Long::sum));
        }
        for (AssemblyItemAndPartsState.Counted some : bench.counted()) {
            Optional<String> fault = fault(some)
                    .or(() -> fits(
                            designed.get(some.productId()),
                            TracingMode.LOT,
                            room(bill, bench, added, some.productId()),
                            some.quantity()));
            fault.ifPresentOrElse(
                    code -> refusals.add(new MovementRefusal(some.lot(), code)),
                    () -> added.merge(some.productId(), some.quantity(), Long::sum));
        }
        List<Line> lines = bill.lines().stream()
                .filter(line -> line.tracing() != TracingMode.NONE)
                .map(line -> new Line(
                        line, bench.inside().getOrDefault(line.part(), 0L), added.getOrDefault(line.part(), 0L)))
                .toList();
        if (whole) {
            lines.stream()
                    .filter(line -> line.missing() > 0 && !hasTooMuch(bench, line))
                    .forEach(line -> refusals.add(
                            new MovementRefusal(line.designed().part().value(), "assembly.missing")));
        }
        if (bench.parts().isEmpty() && bench.counted().isEmpty()) {
            refusals.add(new MovementRefusal("", "assembly.no-parts"));
        }
        return new AsBuiltComparison(lines, refusals);
    }

    /** For an item that is unknown or with another organisation: its bill of material is not for this one. */
    static AsBuiltComparison withoutBill(AssemblyItemAndPartsState bench) {
        return new AsBuiltComparison(List.of(), bench.refusals())
                .and(bench.item().flatMap(AsBuiltComparison::fault).stream().toList());
    }

    /** The same with further reasons against building in these parts. */
    AsBuiltComparison and(List<MovementRefusal> more) {
        return new AsBuiltComparison(
                lines, Stream.concat(refusals.stream(), more.stream()).toList(), used);
    }

    AsBuiltComparison without(String code) {
        return new AsBuiltComparison(
                lines,
                refusals.stream()
                        .filter(refusal -> !refusal.code().equals(code))
                        .toList(),
                used);
    }

    /** A refused amount is not added, and must not count as missing too. */
    private static boolean hasTooMuch(AssemblyItemAndPartsState bench, Line line) {
        return line.inside()
                        + bench.counted().stream()
                                .filter(some ->
                                        some.productId().equals(line.designed().part()))
                                .mapToLong(AssemblyItemAndPartsState.Counted::quantity)
                                .sum()
                > line.designed().most();
    }

    private static long room(
            BillOfMaterialView bill, AssemblyItemAndPartsState bench, Map<ProductId, Long> added, ProductId product) {
        long wanted = bill.lines().stream()
                .filter(line -> line.part().equals(product))
                .mapToLong(BillOfMaterialView.Line::most)
                .sum();
        return wanted - bench.inside().getOrDefault(product, 0L) - added.getOrDefault(product, 0L);
    }

    private static Optional<String> fits(
            BillOfMaterialView.@Nullable Line line, TracingMode tracing, long room, long pieces) {
        if (line == null) {
            return Optional.of("assembly.not-on-bill");
        } else if (line.tracing() == TracingMode.NONE) {
            return Optional.of("assembly.not-traced");
        } else if (line.tracing() != tracing) {
            return Optional.of(tracing == TracingMode.PIECE ? "assembly.not-by-code" : "assembly.not-counted");
        }
        return pieces > room ? Optional.of("assembly.surplus") : Optional.empty();
    }

    private static Optional<MovementRefusal> fault(AssemblyItemAndPartsState.Piece item) {
        String code = switch (item.state().status()) {
            case ItemState.RELEASED ->
                !item.held() ? "assembly.item-not-here" : item.state().unit().isEmpty() ? "" : "assembly.item-packed";
            case ItemState.ISSUED -> "assembly.item-not-commissioned";
            case ItemState.SOLD -> SOLD;
            default -> "assembly.item-not-here";
        };
        return code.isEmpty() ? Optional.empty() : Optional.of(new MovementRefusal(item.code(), code));
    }

    private static Optional<String> fault(AssemblyItemAndPartsState bench, AssemblyItemAndPartsState.Piece part) {
        if (bench.item().filter(item -> item.code().equals(part.code())).isPresent()) {
            return Optional.of("assembly.itself");
        } else if (bench.item()
                .filter(item -> !item.brand().equals(part.brand()))
                .isPresent()) {
            return Optional.of("assembly.foreign");
        }
        return switch (part.state().status()) {
            case ItemState.RELEASED -> part.held() ? Optional.empty() : Optional.of("assembly.not-here");
            case ItemState.CONSUMED -> Optional.of("assembly.consumed");
            case ItemState.DESTROYED, ItemState.CANCELLED -> Optional.of("assembly.scrapped");
            case ItemState.ISSUED -> Optional.of("assembly.not-commissioned");
            default -> Optional.of("assembly.not-here");
        };
    }

    private static Optional<String> fault(AssemblyItemAndPartsState.Counted some) {
        if (some.productId().isEmpty()) {
            return Optional.of("assembly.lot-unknown");
        }
        if (some.quantity() == 0) {
            return Optional.of(UncodedStockReader.UNREADABLE);
        }
        return some.quantity() > some.there() ? Optional.of("assembly.stock") : Optional.empty();
    }
}
