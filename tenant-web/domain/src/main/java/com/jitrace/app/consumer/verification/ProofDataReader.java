package com.jitrace.app.consumer.verification;

import com.jitrace.app.goods.adoption.AdoptedSerials;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.sync.readmodel.Cursor;
import com.jitrace.app.sync.readmodel.KnownRecalls;
import com.jitrace.app.sync.readmodel.UnitRepository;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the input for a proof from the brand's database: the opening of the code's commitment, and the log indices of the entries about the item. */
@ApplicationScoped
class ProofDataReader {
    private final CodeLookup codeLookup;
    private final KnownRecalls recalls;
    private final AdoptedSerials serials;
    private final UnitRepository unitRepository;

    @Inject
    ProofDataReader(
            CodeLookup codeLookup, KnownRecalls recalls, AdoptedSerials serials, UnitRepository unitRepository) {
        this.serials = serials;
        this.codeLookup = codeLookup;
        this.recalls = recalls;
        this.unitRepository = unitRepository;
    }

    ProofData of(IssuedItem item, ItemFactsReader.Gathered gathered) {
        List<Verdict.Step> journey = gathered.journey().steps();
        SortedSet<String> units = journey.stream()
                .map(Verdict.Step::event)
                .flatMap(event -> Stream.of(event.packedIn(), event.viaUnit()))
                .filter(unit -> !unit.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
        SortedSet<Long> leaves = new TreeSet<>();
        gathered.batch().issueLeaf().ifPresent(leaves::add);
        journey.forEach(step -> leaves.add(step.event().leafIndex()));
        leaves.addAll(unitRepository.leaves(units));
        addRecalls(item, gathered.cursor(), leaves);
        Optional<AdoptedSerials.SerialOpening> serial = codeLookup.serial(item).flatMap(printed -> serials.open(item));
        serial.ifPresent(opening -> leaves.add(opening.leaf()));
        return new ProofData(codeLookup.open(item), leaves, units, said(gathered), serial);
    }

    /** Adds recalls of this item and their lifting. */
    private void addRecalls(IssuedItem item, Cursor cursor, Collection<Long> leaves) {
        recalls.ofSingleItems(item.ref(), cursor).stream()
                .filter(flag ->
                        flag.target().first() <= item.index() && flag.target().last() >= item.index())
                .forEach(flag -> {
                    leaves.add(flag.leafIndex());
                    if (flag.lifted()) {
                        leaves.add(flag.liftedLeaf());
                    }
                });
    }

    private static Proof.Said said(ItemFactsReader.Gathered gathered) {
        List<Proof.Opened> openings = gathered.journey().steps().stream()
                .map(step -> step.event().opening())
                .distinct()
                .flatMap(commitment ->
                        Stream.ofNullable(gathered.journey().openings().get(commitment)))
                .map(opening -> new Proof.Opened(opening.salt(), opening.content()))
                .toList();
        return new Proof.Said(openings, gathered.batch().certifiedSheet());
    }
}
