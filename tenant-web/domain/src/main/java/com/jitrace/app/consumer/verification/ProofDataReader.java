package com.jitrace.app.consumer.verification;

import com.jitrace.app.goods.adoption.AdoptedSerialLookup;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.sync.readmodel.ReadModelCursor;
import com.jitrace.app.sync.readmodel.RecallCache;
import com.jitrace.app.sync.readmodel.UnitRepository;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the input for a proof from the brand's database: the opening of the code's commitment, and the log indices of the entries about the item. */
@Dependent
class ProofDataReader {
    private final CodeLookup codeLookup;
    private final RecallCache recallCache;
    private final AdoptedSerialLookup adoptedSerialLookup;
    private final UnitRepository unitRepository;

    @Inject
    ProofDataReader(
            CodeLookup codeLookup,
            RecallCache recallCache,
            AdoptedSerialLookup adoptedSerialLookup,
            UnitRepository unitRepository) {
        this.adoptedSerialLookup = adoptedSerialLookup;
        this.codeLookup = codeLookup;
        this.recallCache = recallCache;
        this.unitRepository = unitRepository;
    }

    ProofData of(IssuedItem item, ItemFactsReader.Gathered gathered) {
        List<DatedJourneyStep> journey = gathered.journey().steps();
        SortedSet<String> units = journey.stream()
                .map(DatedJourneyStep::event)
                .flatMap(event -> Stream.of(event.packedIn(), event.viaUnit()))
                .filter(unit -> !unit.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
        SortedSet<Long> leaves = new TreeSet<>();
        gathered.batch().issueLeaf().ifPresent(leaves::add);
        journey.forEach(step -> leaves.add(step.event().leafIndex()));
        leaves.addAll(unitRepository.leaves(units));
        addRecalls(item, gathered.cursor(), leaves);
        Optional<AdoptedSerialLookup.SerialOpening> serial =
                codeLookup.serial(item).flatMap(printed -> adoptedSerialLookup.open(item));
        serial.ifPresent(opening -> leaves.add(opening.leaf()));
        return new ProofData(codeLookup.open(item), leaves, units, said(gathered), serial);
    }

    /** Adds recalls of this item and their lifting. */
    private void addRecalls(IssuedItem item, ReadModelCursor cursor, Collection<Long> leaves) {
        recallCache.ofSingleItems(item.ref(), cursor).stream()
                .filter(flag ->
                        flag.target().first() <= item.index() && flag.target().last() >= item.index())
                .forEach(flag -> {
                    leaves.add(flag.leafIndex());
                    if (flag.lifted()) {
                        leaves.add(flag.liftedLeaf());
                    }
                });
    }

    private static VerdictProof.Said said(ItemFactsReader.Gathered gathered) {
        List<VerdictProof.Opened> openings = gathered.journey().steps().stream()
                .map(step -> step.event().opening())
                .distinct()
                .flatMap(commitment ->
                        Stream.ofNullable(gathered.journey().openings().get(commitment)))
                .map(opening -> new VerdictProof.Opened(opening.salt(), opening.content()))
                .toList();
        return new VerdictProof.Said(openings, gathered.batch().certifiedSheet());
    }
}
