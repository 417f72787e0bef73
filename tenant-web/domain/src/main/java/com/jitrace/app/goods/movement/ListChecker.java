package com.jitrace.app.goods.movement;

import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.outcome.BlockedGoods;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.goods.recording.GatedParts;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.BrandShare;
import com.jitrace.app.goods.selection.Pieces;
import com.jitrace.app.goods.selection.SelectionResolver;
import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.Goods;
import com.jitrace.chain.entry.Ranges;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Checks whether the rows of a list can be recorded, by the same rules as single records but in few queries for many rows. */
@ApplicationScoped
class ListChecker {
    /** Most rows whose items are joined in one entry; their items may all be apart. */
    static final int ROWS_PER_ENTRY = 4_000;

    /** What the rules are told of a row beside its goods. */
    private record Way(Optional<PlaceInput> region, String addressee, Optional<LocalDate> day, String lot) {
        static Way of(String act, MovementList.Row row) {
            return new Way(
                    row.where().map(place -> new PlaceInput(place.region(), "")),
                    act.equals("ship") ? row.other() : "",
                    row.where()
                            .filter(place -> act.equals("sell"))
                            .map(place -> TimeZones.day(row.at(), place.region())),
                    act.equals("release") ? row.other() : "");
        }
    }

    private final Organisations organisations;
    private final SelectionResolver resolver;
    private final MovementRules rules;
    private final CustodyRule custody;
    private final LaterReturns returns;

    @Inject
    ListChecker(
            Organisations organisations,
            SelectionResolver resolver,
            MovementRules rules,
            CustodyRule custody,
            LaterReturns returns) {
        this.returns = returns;
        this.organisations = organisations;
        this.resolver = resolver;
        this.rules = rules;
        this.custody = custody;
    }

    /** @param mended refusals of items that an earlier list of the same decision removes */
    MovementList.Checked check(SignedIn who, MovementList list, Predicate<Refusal> mended) {
        String act = list.act();
        Map<Integer, Refusal> refusals = new TreeMap<>();
        Map<String, MovementList.Row> units = new HashMap<>();
        List<MovementList.Row> items = new ArrayList<>();
        Set<String> made = act.equals("pack")
                ? list.rows().stream().map(MovementList.Row::other).collect(Collectors.toSet())
                : new HashSet<>();
        for (MovementList.Row row : list.rows()) {
            if (row.named().item().isPresent()) {
                items.add(row);
            } else {
                units.put(row.named().unit(), row);
            }
        }
        items.stream()
                .collect(Collectors.groupingBy(row -> Way.of(act, row)))
                .forEach((way, rows) -> refuseItems(who, act, way, rows, mended, refusals));
        Optional<Refusal> gated = refusals.values().stream()
                .filter(refusal -> refusal.code().equals(GatedParts.ONLY_AT_GATE))
                .findFirst();
        if (gated.isPresent()) {
            return new MovementList.Checked(who.organisation(), list, Map.of(), gated);
        }
        Map<String, BrandShare> known = resolver.units(who.organisation(), units.keySet(), refusal -> {
            if (!made.contains(refusal.subject())) {
                put(refusals, units.get(refusal.subject()), refusal);
            }
        });
        if (act.equals("sell")) {
            returns.refusals(who.organisation(), items).forEach(refusals::putIfAbsent);
            known.replaceAll((name, share) -> resolver.opened(who.organisation(), share));
            soldTwice(who, items, known).forEach(refusal -> put(refusals, units.get(refusal.subject()), refusal));
        }
        known.forEach((name, share) -> {
            MovementList.Row row = Objects.requireNonNull(units.get(name));
            rules
                    .refusals(
                            who.organisation(),
                            Movement.of(act, row.where(), List.of(share))
                                    .to(Way.of(act, row).addressee())
                                    .on(Way.of(act, row).day()))
                    .stream()
                    .findFirst()
                    .ifPresent(refusal -> put(refusals, row, refusal));
        });
        Map<Integer, MovementList.RowRefusal> all = new TreeMap<>();
        refusals.forEach((row, refusal) -> all.put(row, new MovementList.RowRefusal(refusal, false)));
        if (act.equals("pack")) {
            targets(who, list.rows(), known, refusals);
            refusals.forEach((row, refusal) -> all.putIfAbsent(row, new MovementList.RowRefusal(refusal, true)));
        }
        return new MovementList.Checked(who.organisation(), list, all, Optional.empty());
    }

    /** The units that other rows sell a part of, or that one entry cannot name. */
    private List<Refusal> soldTwice(SignedIn who, List<MovementList.Row> items, Map<String, BrandShare> units) {
        List<Refusal> refusals = new ArrayList<>();
        Pieces sold = Pieces.ofItems(shares(who, items).stream()
                .flatMap(share -> share.items().stream())
                .toList());
        for (Map.Entry<String, BrandShare> unit : units.entrySet()) {
            Pieces inside = Pieces.ofItems(unit.getValue().items());
            if (inside.isEmpty() || !sold.and(inside).isEmpty()) {
                refusals.add(new Refusal(unit.getKey(), inside.isEmpty() ? "capture.too-much" : "capture.unit-twice"));
            } else {
                sold = sold.or(inside);
            }
        }
        return refusals;
    }

    /** The labels of the units out of which these rows ship or sell only some items. */
    List<String> opened(SignedIn who, String act, List<MovementList.Row> rows) {
        return act.equals("ship") || act.equals("sell")
                ? custody.partlySelected(who.organisation(), shares(who, rows)).stream()
                        .map(one -> one.goods().unit())
                        .distinct()
                        .toList()
                : List.of();
    }

    /** An unknown SSCC creates a new unit; an existing unit must be able to take contents. */
    private void targets(
            SignedIn who, List<MovementList.Row> rows, Map<String, BrandShare> units, Map<Integer, Refusal> refusals) {
        Map<String, List<MovementList.Row>> byTarget =
                rows.stream().collect(Collectors.groupingBy(MovementList.Row::other));
        Map<String, String> ids = resolver.unitIds(who.organisation(), byTarget.keySet());
        byTarget.forEach((named, into) -> {
            Optional<String> unit = Optional.ofNullable(ids.get(named));
            Optional<Refusal> refusal = unit.isEmpty() && Sscc.read(named).isEmpty()
                    ? Optional.of(new Refusal(named, "capture.unknown-unit"))
                    : unit.flatMap(id -> contents(who, into.get(0), units)
                            .flatMap(share -> custody.intoUnit(who.organisation(), share, id)));
            refusal.ifPresent(wrong -> into.forEach(row -> put(refusals, row, wrong)));
        });
    }

    private Optional<BrandShare> contents(SignedIn who, MovementList.Row row, Map<String, BrandShare> units) {
        return row.named()
                .item()
                .flatMap(item -> share(who, item.brand(), List.of(item)))
                .or(() -> Optional.ofNullable(units.get(row.named().unit())));
    }

    private static void put(Map<Integer, Refusal> refusals, MovementList.@Nullable Row row, Refusal refusal) {
        if (row != null) {
            refusals.putIfAbsent(row.row(), refusal);
        }
    }

    /** Asks the rules again without the refused rows, because a later stage is asked only when the earlier ones pass. */
    private void refuseItems(
            SignedIn who,
            String act,
            Way way,
            List<MovementList.Row> rows,
            Predicate<Refusal> mended,
            Map<Integer, Refusal> refusals) {
        Function<List<MovementList.Row>, List<Refusal>> ask = some -> {
            List<BrandShare> shares = shares(who, some);
            return rules.refusals(
                    who.organisation(),
                    Movement.ofEachItem(act, way.region(), shares)
                            .to(way.addressee())
                            .on(way.day())
                            .with(StepInput.ofScans(way.lot(), shares)),
                    mended);
        };
        List<MovementList.Row> open = rows;
        while (!open.isEmpty()) {
            List<Refusal> found = ask.apply(open);
            if (found.isEmpty()) {
                return;
            }
            Map<Integer, Refusal> refused = ofItems(open, found);
            if (refused.isEmpty()) {
                refused = ofProducts(open, ask);
            }
            if (refused.isEmpty()) {
                open.forEach(row -> refusals.put(row.row(), found.getFirst()));
            }
            refusals.putAll(refused);
            open = open.stream().filter(row -> !refusals.containsKey(row.row())).toList();
        }
    }

    /** The rows whose items the refusals name. */
    private static Map<Integer, Refusal> ofItems(List<MovementList.Row> rows, List<Refusal> found) {
        Map<String, Integer> byItem = new HashMap<>();
        for (MovementList.Row row : rows) {
            IssuedItem item = row.named().item().orElseThrow();
            byItem.put(item.ref() + "/" + item.index(), row.row());
        }
        Map<Integer, Refusal> refused = new HashMap<>();
        for (Refusal refusal : found) {
            refusal.blocked().map(BlockedGoods::goods).ifPresent(goods -> {
                for (int index = goods.first(); index <= goods.last(); index++) {
                    Integer row = byItem.get(goods.ref() + "/" + index);
                    if (row != null) {
                        refused.putIfAbsent(row, refusal);
                    }
                }
            });
        }
        return refused;
    }

    /** A refusal that names no items, like a missing authorisation, may concern only some of the products. */
    private static Map<Integer, Refusal> ofProducts(
            List<MovementList.Row> rows, Function<List<MovementList.Row>, List<Refusal>> ask) {
        Map<Integer, Refusal> refused = new HashMap<>();
        rows.stream()
                .collect(Collectors.groupingBy(
                        row -> row.named().item().orElseThrow().productId()))
                .values()
                .forEach(some -> ask.apply(some).stream()
                        .filter(refusal -> refusal.blocked().isEmpty())
                        .findFirst()
                        .ifPresent(refusal -> some.forEach(row -> refused.put(row.row(), refusal))));
        return refused;
    }

    /** The items of the rows by brand, in portions of a size that one entry can name. */
    private List<BrandShare> shares(SignedIn who, List<MovementList.Row> rows) {
        Map<OrganisationId, List<IssuedItem>> byBrand = new HashMap<>();
        rows.stream()
                .flatMap(row -> row.named().item().stream())
                .forEach(item -> byBrand.computeIfAbsent(item.brand(), brand -> new ArrayList<>())
                        .add(item));
        List<BrandShare> shares = new ArrayList<>();
        byBrand.forEach((brand, items) -> {
            for (int from = 0; from < items.size(); from += ROWS_PER_ENTRY) {
                share(who, brand, items.subList(from, Math.min(items.size(), from + ROWS_PER_ENTRY)))
                        .ifPresent(shares::add);
            }
        });
        return shares;
    }

    private Optional<BrandShare> share(SignedIn who, OrganisationId brand, List<IssuedItem> items) {
        Optional<Party> party = organisations.findParty(who.organisation(), brand);
        return party.map(signer -> new BrandShare(
                signer,
                brand.equals(who.organisation()),
                new Goods.Loose(items(items)),
                items.stream().map(IssuedItem::productId).collect(Collectors.toSet()),
                items.size()));
    }

    static List<BatchItems> items(List<IssuedItem> items) {
        Map<String, List<Integer>> indices = new TreeMap<>();
        items.forEach(item ->
                indices.computeIfAbsent(item.ref(), ref -> new ArrayList<>()).add(item.index()));
        return indices.entrySet().stream()
                .map(one -> new BatchItems(
                        one.getKey(),
                        Ranges.ofIndices(one.getValue().stream()
                                .mapToInt(Integer::intValue)
                                .toArray())))
                .toList();
    }
}
