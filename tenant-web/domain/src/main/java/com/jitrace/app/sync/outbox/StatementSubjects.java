package com.jitrace.app.sync.outbox;

import com.jitrace.app.sync.readmodel.ItemQueries;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.chain.entry.AdmitStatement;
import com.jitrace.chain.entry.AssemblyStatement;
import com.jitrace.chain.entry.AuthoriseStatement;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.CountedPartsStatement;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.IssueCodesStatement;
import com.jitrace.chain.entry.ItemReference;
import com.jitrace.chain.entry.LiftRecallStatement;
import com.jitrace.chain.entry.LotStatement;
import com.jitrace.chain.entry.MovementStatement;
import com.jitrace.chain.entry.OwnershipStatement;
import com.jitrace.chain.entry.PackingStatement;
import com.jitrace.chain.entry.ProductStatement;
import com.jitrace.chain.entry.RecallStatement;
import com.jitrace.chain.entry.Statement;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** What some statements are about, as far as that decides whether a later batch may overtake them. */
final class StatementSubjects {
    /** The form of ids and of the names of code batches, as values of JSON. */
    private static final Pattern NAME = Pattern.compile("\"([0-9a-f]{32}|[0-9A-Z]{5})\"");

    private final Map<String, BitSet> items = new HashMap<>();

    /** The units that are named or that contain what is named, and the lots of bulk stock. */
    private final Set<String> unitsAndStocks = new HashSet<>();

    /** What the statements create or fill, such as a lot or a unit. */
    private final Set<String> defined = new HashSet<>();

    private final Set<String> named = new HashSet<>();
    private boolean recalls;
    private boolean lifts;

    private final ItemQueries itemQueries;
    private final UnitRepository unitRepository;

    StatementSubjects(ItemQueries itemQueries, UnitRepository unitRepository) {
        this.itemQueries = itemQueries;
        this.unitRepository = unitRepository;
    }

    static StatementSubjects of(ItemQueries itemQueries, UnitRepository unitRepository, List<Statement> statements) {
        StatementSubjects footprint = new StatementSubjects(itemQueries, unitRepository);
        for (Statement statement : statements) {
            footprint.addGoodsOf(statement);
            definedBy(statement).ifPresent(footprint.defined::add);
            NAME.matcher(new String(statement.body().canonical(), StandardCharsets.UTF_8))
                    .results()
                    .forEach(name -> footprint.named.add(name.group(1)));
            footprint.recalls |= statement instanceof RecallStatement;
            footprint.lifts |= statement instanceof LiftRecallStatement;
        }
        footprint.addEnclosingUnits();
        return footprint;
    }

    /** A recall has no goods here, so that it passes a shipment of the recalled ones. */
    private void addGoodsOf(Statement statement) {
        switch (statement) {
            case MovementStatement movement -> add(movement.goods());
            case PackingStatement packing -> {
                unitsAndStocks.add(packing.unit());
                unitsAndStocks.addAll(packing.contents().units());
                packing.contents().items().forEach(this::add);
            }
            case AssemblyStatement building -> {
                add(building.item());
                building.parts().items().forEach(this::add);
                building.parts().stock().forEach(quantity -> unitsAndStocks.add(quantity.lot()));
            }
            case CountedPartsStatement stock -> unitsAndStocks.add(stock.lot());
            case OwnershipStatement ownership -> add(ownership.item());
            default -> {}
        }
    }

    private static Optional<String> definedBy(Statement statement) {
        return switch (statement) {
            case ProductStatement product -> Optional.of(product.product());
            case LotStatement lot -> Optional.of(lot.lot());
            case IssueCodesStatement issue -> Optional.of(issue.batch());
            case AdmitStatement admission -> Optional.of(admission.party());
            case AuthoriseStatement authorisation -> Optional.of(authorisation.auth());
            case PackingStatement packing -> Optional.of(packing.unit());
            default -> Optional.empty();
        };
    }

    private void add(EventGoods goods) {
        switch (goods) {
            case EventGoods.Loose loose -> loose.items().forEach(this::add);
            case EventGoods.OfUnit unit -> unitsAndStocks.add(unit.unit());
        }
    }

    private void add(BatchItems some) {
        some.ranges().ranges().forEach(range -> itemsOf(some.batch()).set(range.first(), range.last() + 1));
    }

    private void add(ItemReference item) {
        itemsOf(item.batch()).set(item.index());
    }

    private BitSet itemsOf(String batch) {
        return items.computeIfAbsent(batch, first -> new BitSet());
    }

    private void addEnclosingUnits() {
        items.forEach((batch, indices) -> unitsAndStocks.addAll(itemQueries.enclosingUnits(batch, indices)));
        for (String unit : List.copyOf(unitsAndStocks)) {
            unitRepository.around(unit).forEach(outer -> unitsAndStocks.add(outer.id()));
        }
    }

    /** Whether these statements could have another result if they overtook the earlier ones. */
    boolean dependsOn(StatementSubjects earlier) {
        return (recalls && earlier.lifts)
                || (lifts && earlier.recalls)
                || !Collections.disjoint(earlier.defined, named)
                || !Collections.disjoint(earlier.unitsAndStocks, unitsAndStocks)
                || items.entrySet().stream()
                        .anyMatch(some ->
                                some.getValue().intersects(earlier.items.getOrDefault(some.getKey(), new BitSet())));
    }

    /** From now on, what depends on the other statements depends on these. */
    void include(StatementSubjects other) {
        other.items.forEach((batch, indices) -> itemsOf(batch).or(indices));
        unitsAndStocks.addAll(other.unitsAndStocks);
        defined.addAll(other.defined);
        recalls |= other.recalls;
        lifts |= other.lifts;
    }
}
