package com.jitrace.app.supply.trace;

import com.jitrace.app.goods.lot.MaterialUnitRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.projection.CodeBatchIssuerRepository;
import com.jitrace.app.sync.readmodel.CountedPartsMovement;
import com.jitrace.app.sync.readmodel.InstalledPartRange;
import com.jitrace.app.sync.readmodel.PartQueries;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Finds the parts and the parents of items in the database of the brand that issued them, because a brand sees every entry about its own codes. It
 * returns only what the chain publishes anyway: the names of parent and part, and their two entries. Product, state and holder come from the reading
 * organisation's own read model.
 */
@ApplicationScoped
public class AssemblyLinkFinder {
    private final Databases databases;
    private final CodeBatchIssuerRepository codeBatchIssuerRepository;
    private final MaterialUnitRepository materialUnitRepository;
    private final PartQueries partQueries;

    @Inject
    AssemblyLinkFinder(
            Databases databases,
            CodeBatchIssuerRepository codeBatchIssuerRepository,
            MaterialUnitRepository materialUnitRepository,
            PartQueries partQueries) {
        this.databases = databases;
        this.codeBatchIssuerRepository = codeBatchIssuerRepository;
        this.materialUnitRepository = materialUnitRepository;
        this.partQueries = partQueries;
    }

    /** What is or was built into these items. */
    List<List<AssemblyGraphSearch.Found>> parts(List<ItemNumberRange> level, int foundMax) {
        return each(level, (genealogy, items) -> {
            List<AssemblyGraphSearch.Found> found = new ArrayList<>();
            for (InstalledPartRange use : genealogy.partsOf(items.ref(), items.span(), foundMax)) {
                found.add(new AssemblyGraphSearch.Near(AssemblyGraphSearch.part(use), use.in(), use.out()));
            }
            for (CountedPartsMovement event : genealogy.countedInto(items.ref(), items.span(), foundMax)) {
                InstalledPartRange.Deed in = new InstalledPartRange.Deed(
                        event.leafIndex(), event.author(), event.blockTime(), event.region());
                found.add(new AssemblyGraphSearch.Counted(
                        event.lot(), event.flow().qty(), materialUnitRepository.ofLot(event.lot()), in));
            }
            return found;
        });
    }

    /** The items into which these are or were built. */
    List<List<AssemblyGraphSearch.Found>> uses(List<ItemNumberRange> level, int foundMax) {
        return each(
                level,
                (genealogy, items) -> genealogy.usesOf(items.ref(), items.span(), foundMax).stream()
                        .<AssemblyGraphSearch.Found>map(use ->
                                new AssemblyGraphSearch.Near(AssemblyGraphSearch.parent(use), use.in(), use.out()))
                        .toList());
    }

    private List<List<AssemblyGraphSearch.Found>> each(
            List<ItemNumberRange> level,
            BiFunction<PartQueries, ItemNumberRange, List<AssemblyGraphSearch.Found>> question) {
        Map<Optional<OrganisationId>, List<Integer>> byBrand = new LinkedHashMap<>();
        for (int i = 0; i < level.size(); i++) {
            byBrand.computeIfAbsent(codeBatchIssuerRepository.owner(level.get(i).ref()), brand -> new ArrayList<>())
                    .add(i);
        }
        List<List<AssemblyGraphSearch.Found>> found =
                new ArrayList<>(Stream.<List<AssemblyGraphSearch.Found>>generate(List::of)
                        .limit(level.size())
                        .toList());
        byBrand.forEach((brand, places) -> brand.ifPresent(owner -> databases.inTransaction(owner, () -> {
            places.forEach(place -> found.set(place, question.apply(partQueries, level.get(place))));
            return true;
        })));
        return found;
    }
}
