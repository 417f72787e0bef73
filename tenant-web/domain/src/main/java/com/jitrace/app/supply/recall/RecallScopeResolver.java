package com.jitrace.app.supply.recall;

import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.sync.readmodel.CertifiedRecall;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.chain.entry.RecallScope;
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
    static List<RecallScope> toLift(List<RecallScope> named, List<CertifiedRecall> inForce) {
        List<CertifiedRecall> own = inForce.stream()
                .filter(flag -> Set.of("lot", "unit").contains(flag.target().scope())
                        && named.contains(RecalledGoodsNames.scope(List.of(flag))))
                .toList();
        List<RecallScope> scopes = new ArrayList<>(own.stream()
                .map(flag -> RecalledGoodsNames.scope(List.of(flag)))
                .distinct()
                .toList());
        Set<String> notices = own.stream().map(CertifiedRecall::doc).collect(Collectors.toSet());
        boolean emptied = named.stream().allMatch(RecallScope.OfItems.class::isInstance);
        ItemSet recalled = ItemSet.of(inForce.stream()
                .filter(flag -> flag.target().scope().equals("items") && (emptied || notices.contains(flag.doc())))
                .map(flag -> new ItemNumberRange(
                        new BatchRef(flag.target().target()),
                        flag.target().first(),
                        flag.target().last()))
                .toList());
        ItemSet former = ItemSet.ofItems(named.stream()
                .flatMap(scope -> scope instanceof RecallScope.OfItems some ? some.items().stream() : Stream.empty())
                .toList());
        scopes.addAll(scopes(former.and(recalled)));
        return scopes.isEmpty() ? named.stream().limit(1).toList() : scopes;
    }

    /** The unit, unless it is empty, and the items that have left it: the chain flags only what is inside. */
    List<RecallScope> ofUnit(String unit) {

        ItemSet inside = ItemSet.of(unitRepository.contents(unit).stream()
                .map(row -> ItemNumberRange.of(row.ref(), row.run().span()))
                .toList());
        ItemSet ever = ItemSet.of(unitRepository.packings(unit).stream()
                .map(step -> new ItemNumberRange(step.ref(), step.first(), step.last()))
                .toList());
        Stream<RecallScope> itself = inside.isEmpty() ? Stream.empty() : Stream.of(new RecallScope.OfUnit(unit));
        return Stream.concat(itself, scopes(ever.without(inside)).stream()).toList();
    }

    private static List<RecallScope> scopes(ItemSet items) {
        return AssemblyRecallService.scopes(items.stretches());
    }
}
