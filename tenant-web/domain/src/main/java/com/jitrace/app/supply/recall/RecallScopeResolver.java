package com.jitrace.app.supply.recall;

import com.jitrace.app.goods.selection.Pieces;
import com.jitrace.app.supply.trace.TraceOrigin;
import com.jitrace.app.sync.readmodel.RecallFlag;
import com.jitrace.app.sync.readmodel.Run;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.chain.entry.Scope;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The scopes that one name stands for, where the chain needs several. */
@Dependent
class RecallScopeResolver {

    private final UnitRepository unitRepository;

    @Inject
    RecallScopeResolver(UnitRepository unitRepository) {
        this.unitRepository = unitRepository;
    }

    /** What a recall by this name has left in force. Items are lifted with a unit only if they were recalled with the same words. */
    static List<Scope> toLift(List<Scope> named, List<RecallFlag> inForce) {
        List<RecallFlag> own = inForce.stream()
                .filter(flag -> Set.of("lot", "unit").contains(flag.target().scope())
                        && named.contains(RecalledGoodsNames.scope(List.of(flag))))
                .toList();
        List<Scope> scopes = new ArrayList<>(own.stream()
                .map(flag -> RecalledGoodsNames.scope(List.of(flag)))
                .distinct()
                .toList());
        Set<String> notices = own.stream().map(RecallFlag::doc).collect(Collectors.toSet());
        boolean emptied = named.stream().allMatch(Scope.OfItems.class::isInstance);
        Pieces recalled = Pieces.of(inForce.stream()
                .filter(flag -> flag.target().scope().equals("items") && (emptied || notices.contains(flag.doc())))
                .map(flag -> new Pieces.Stretch(
                        flag.target().target(),
                        new Run.Span(flag.target().first(), flag.target().last())))
                .toList());
        Pieces former = Pieces.ofItems(named.stream()
                .flatMap(scope -> scope instanceof Scope.OfItems some ? some.items().stream() : Stream.empty())
                .toList());
        scopes.addAll(scopes(former.and(recalled)));
        return scopes.isEmpty() ? named.stream().limit(1).toList() : scopes;
    }

    /** The unit, unless it is empty, and the items that have left it: the chain flags only what is inside. */
    List<Scope> ofUnit(String unit) {

        Pieces inside = Pieces.of(unitRepository.contents(unit).stream()
                .map(row -> new Pieces.Stretch(row.ref(), row.run().span()))
                .toList());
        Pieces ever = Pieces.of(unitRepository.packings(unit).stream()
                .map(step -> new Pieces.Stretch(step.ref(), new Run.Span(step.first(), step.last())))
                .toList());
        Stream<Scope> itself = inside.isEmpty() ? Stream.empty() : Stream.of(new Scope.OfUnit(unit));
        return Stream.concat(itself, scopes(ever.without(inside)).stream()).toList();
    }

    private static List<Scope> scopes(Pieces items) {
        return ContentRecallService.scopes(items.stretches().stream()
                .map(some -> new TraceOrigin.Stretch(some.ref(), some.span()))
                .toList());
    }
}
