package com.jitrace.app.supply.trace;

import com.jitrace.app.goods.lot.MaterialUnitRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.projection.CodeBatchIssuerRepository;
import com.jitrace.app.sync.readmodel.PartQueries;
import com.jitrace.app.sync.readmodel.UncodedPartStock;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.text.ItemNumberRange;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Runs traces like the product, and returns names: {@code ref/index}, or the id of a counted lot. */
public final class Relations {
    private static final int FOUND_MAX = 10_000;

    private final Databases databases;
    private final AssemblyLinkFinder assemblyLinkFinder;

    public Relations(Databases databases, CodeBatchIssuerRepository codeBatchIssuerRepository) {
        this.databases = databases;
        this.assemblyLinkFinder = new AssemblyLinkFinder(
                databases,
                codeBatchIssuerRepository,
                TestApplication.running().the(MaterialUnitRepository.class),
                TestApplication.running().the(PartQueries.class));
    }

    /** The parts directly inside an item. */
    public Set<String> parts(String ref, int index) {
        return names(
                assemblyLinkFinder.parts(List.of(item(ref, index)), FOUND_MAX).get(0));
    }

    /** The items that directly contain an item. */
    public Set<String> uses(String ref, int index) {
        return names(
                assemblyLinkFinder.uses(List.of(item(ref, index)), FOUND_MAX).get(0));
    }

    /** Everything inside an item, at any depth. */
    public Set<String> everythingIn(String ref, int index) {
        AssemblyGraphSearch walk =
                AssemblyGraphSearch.from(List.of(item(ref, index)), assemblyLinkFinder::parts, FOUND_MAX);
        return names(walk.steps().stream()
                .filter(step -> step.depth() > 0)
                .map(AssemblyGraphSearch.Step::found)
                .toList());
    }

    /** The holders of a lot's pieces. */
    public Set<String> holders(OrganisationId organisation, String lot) {
        return databases.inTransaction(organisation, () -> {
            Set<String> holders = new TreeSet<>();
            TestApplication.running().the(PartQueries.class).stockOf(lot, FOUND_MAX).stream()
                    .map(UncodedPartStock::holder)
                    .forEach(holders::add);
            return holders;
        });
    }

    private static ItemNumberRange item(String ref, int index) {
        return new ItemNumberRange(new BatchRef(ref), index, index);
    }

    private static Set<String> names(List<AssemblyGraphSearch.Found> found) {
        Set<String> names = new TreeSet<>();
        for (AssemblyGraphSearch.Found one : found) {
            if (one instanceof AssemblyGraphSearch.Near near) {
                for (int i = near.items().first(); i <= near.items().last(); i++) {
                    names.add(near.items().ref() + "/" + i);
                }
            } else {
                names.add(((AssemblyGraphSearch.Counted) one).lot());
            }
        }
        return names;
    }
}
