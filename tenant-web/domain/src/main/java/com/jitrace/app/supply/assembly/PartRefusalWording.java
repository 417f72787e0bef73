package com.jitrace.app.supply.assembly;

import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.recording.AssemblyItemAndPartsState;
import com.jitrace.app.supply.hold.BlockedPartFinder;
import com.jitrace.app.supply.hold.PartUsabilityCheck;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.text.IndexSpan;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Words what {@link BlockedPartFinder} has against the parts of a bench or a workshop. */
record PartRefusalWording(BlockedPartFinder blocked, long now, String region) {
    /** Only a part's holder learns what is wrong with it. */
    List<MovementRefusal> of(AssemblyItemAndPartsState bench) {
        List<MovementRefusal> refusals = new ArrayList<>();
        bench.parts().stream()
                .filter(part -> part.held() && part.state().status().equals(ItemState.RELEASED))
                .collect(Collectors.groupingBy(
                        AssemblyItemAndPartsState.Piece::ref, LinkedHashMap::new, Collectors.toList()))
                .forEach((ref, parts) -> {
                    IntSummaryStatistics indexes = parts.stream()
                            .mapToInt(AssemblyItemAndPartsState.Piece::index)
                            .summaryStatistics();
                    PartUsabilityCheck obstacles = blocked.obstacles(
                            parts.getFirst().productId(),
                            ref,
                            new IndexSpan(indexes.getMin(), indexes.getMax()),
                            now,
                            region);
                    parts.forEach(part -> refusals.addAll(of(
                            obstacles,
                            part.code(),
                            new ItemStateRun(part.index(), part.index(), part.state()),
                            "assembly.blocked-inside")));
                });
        for (AssemblyItemAndPartsState.Counted some : bench.counted()) {
            if (blocked.isHeld(some.lot())) {
                refusals.add(new MovementRefusal(some.lot(), "assembly.on-hold"));
            }
            blocked.expiry(some.lot(), now, region)
                    .filter(day -> some.there() > 0)
                    .ifPresent(day -> refusals.add(expired(some.lot(), day)));
        }
        return refusals;
    }

    /** The gravest one. A workshop's code for blocked contents is that of a hold. */
    Optional<MovementRefusal> of(IssuedItem spare, ItemState state) {
        ItemStateRun run = new ItemStateRun(spare.index(), spare.index(), state);
        return of(
                        blocked.obstacles(spare.productId(), spare.ref(), run.span(), now, region),
                        spare.code().value(),
                        run,
                        "assembly.on-hold")
                .stream()
                .findFirst();
    }

    private static List<MovementRefusal> of(
            PartUsabilityCheck obstacles, String code, ItemStateRun part, String ofContents) {
        Set<PartUsabilityCheck.Obstacle> found = obstacles.of(part, part.first());
        return found.stream()
                .flatMap(obstacle -> switch (obstacle) {
                    case RECALLED -> Stream.of(new MovementRefusal(code, "assembly.recalled"));
                    case HELD -> Stream.of(new MovementRefusal(code, "assembly.on-hold"));
                    case RECALLED_INSIDE, HELD_INSIDE ->
                        found.contains(PartUsabilityCheck.Obstacle.RECALLED)
                                ? Stream.empty()
                                : Stream.of(new MovementRefusal(code, ofContents));
                    case EXPIRED ->
                        obstacles.expiry(part.state(), part.first()).map(day -> expired(code, day)).stream();
                })
                .distinct()
                .toList();
    }

    private static MovementRefusal expired(String subject, LocalDate day) {
        return new MovementRefusal(subject, "assembly.expired").withArguments(day.toString());
    }
}
