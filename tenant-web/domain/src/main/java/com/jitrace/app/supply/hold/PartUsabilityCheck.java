package com.jitrace.app.supply.hold;

import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import java.time.LocalDate;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The one answer to "may this part be used?" for gate, bench and workshop, for some items of one batch. Each of them checks custody itself. */
public final class PartUsabilityCheck {
    /** The gravest first. */
    public enum Obstacle {
        RECALLED,
        HELD,
        /** It contains a recalled part, at any level. */
        RECALLED_INSIDE,
        HELD_INSIDE,
        /** Its lot has expired. A best-before day stops nothing. */
        EXPIRED
    }

    private record OfRun(BitSet recalled, BitSet held) {}

    private final BlockedPartFinder blocked;
    private final ItemsWithBlockedPartsFinder.Found contents;
    private final List<SupplierLotRepository.DatedParts> supplierLots;
    private final ProductId product;
    private final BatchRef ref;
    private final long now;
    private final String region;
    private final Map<ItemStateRun, OfRun> runs = new HashMap<>();

    PartUsabilityCheck(
            BlockedPartFinder blocked,
            ItemsWithBlockedPartsFinder.Found contents,
            List<SupplierLotRepository.DatedParts> supplierLots,
            ProductId product,
            BatchRef ref,
            long now,
            String region) {
        this.blocked = blocked;
        this.contents = contents;
        this.supplierLots = supplierLots;
        this.product = product;
        this.ref = ref;
        this.now = now;
        this.region = region;
    }

    /** Empty when the item of this run may be used. */
    public Set<Obstacle> of(ItemStateRun run, int index) {
        OfRun known = runs.computeIfAbsent(
                run, first -> new OfRun(blocked.recalled(product, ref, run), blocked.held(ref, run)));
        Set<Obstacle> found = EnumSet.noneOf(Obstacle.class);
        for (Obstacle obstacle : Obstacle.values()) {
            boolean applies = switch (obstacle) {
                case RECALLED -> known.recalled().get(index - run.first());
                case HELD -> known.held().get(index - run.first());
                case RECALLED_INSIDE -> contents.recalled().get(index);
                case HELD_INSIDE -> contents.held().get(index);
                case EXPIRED -> expiry(run.state(), index).isPresent();
            };
            if (applies) {
                found.add(obstacle);
            }
        }
        return found;
    }

    /** The last day of the item's lot or of its supplier's lot, if that has passed. */
    public Optional<LocalDate> expiry(ItemState state, int index) {
        String where = region.isEmpty() ? state.region() : region;
        return blocked.expiry(state.lot(), now, where)
                .or(() -> supplierLots.stream()
                        .filter(lot -> lot.parts().first() <= index
                                && index <= lot.parts().last())
                        .filter(lot -> lot.days().isExpiredOn(TimeZones.day(now, where)))
                        .findFirst()
                        .flatMap(lot -> lot.days().expires()));
    }
}
