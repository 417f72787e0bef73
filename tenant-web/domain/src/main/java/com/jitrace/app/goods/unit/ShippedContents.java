package com.jitrace.app.goods.unit;

import com.jitrace.app.sync.outbox.OutboxRepository;
import com.jitrace.app.sync.readmodel.PackedUnit;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.PackGoodsStatement;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What leaves with some units. One list of steps can pack and ship them, so the read model alone does not have it all.
 *
 * @param units these, and all inside them
 * @param furtherItems those that the read model does not have in them
 */
public record ShippedContents(List<String> units, List<BatchItems> furtherItems) {
    /** In a transaction on the sender's database. */
    public static ShippedContents of(
            OutboxRepository outboxRepository, UnitRepository unitRepository, List<String> shipped) {
        Map<String, List<PackGoodsStatement>> open =
                outboxRepository.openPackings().stream().collect(Collectors.groupingBy(PackGoodsStatement::unit));
        Set<String> units = new LinkedHashSet<>(shipped);
        List<BatchItems> items = new ArrayList<>();
        for (List<String> level = List.copyOf(units); !level.isEmpty(); ) {
            List<PackGoodsStatement> packings = level.stream()
                    .flatMap(unit -> open.getOrDefault(unit, List.of()).stream())
                    .toList();
            packings.forEach(one -> items.addAll(one.contents().items()));
            level = Stream.concat(
                            unitRepository.insideAny(level).stream().map(PackedUnit::id),
                            packings.stream().flatMap(one -> one.contents().units().stream()))
                    .filter(units::add)
                    .toList();
        }
        return new ShippedContents(List.copyOf(units), items);
    }
}
