package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.outcome.BlockReason;
import com.jitrace.app.goods.outcome.BlockedGoods;
import com.jitrace.app.goods.outcome.NamedGoods;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.goods.selection.BrandShare;
import com.jitrace.app.goods.selection.Pieces;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.Run;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds sales that are older than their item's last return, as in the export of a till that repeats earlier days. */
@ApplicationScoped
class LaterReturns {
    private record Return(Run.Span span, long at) {}

    private final Databases databases;

    @Inject
    LaterReturns(Databases databases) {
        this.databases = databases;
    }

    /** @param at the time of the sale, milliseconds since 1970, UTC */
    List<Refusal> refusals(OrganisationId self, List<BrandShare> shares, long at) {
        Pieces sold = Pieces.ofItems(
                shares.stream().flatMap(share -> share.items().stream()).toList());
        List<Pieces.Stretch> returned = new ArrayList<>();
        after(self, sold.refs(), at)
                .forEach((ref, returns) -> returns.forEach(one -> returned.add(new Pieces.Stretch(ref, one.span()))));
        return sold.and(Pieces.of(returned)).stretches().stream()
                .map(some -> refusal(NamedGoods.items(
                        some.ref(), some.span().first(), some.span().last())))
                .toList();
    }

    /** The same for rows of items, by their numbers. */
    Map<Integer, Refusal> refusals(OrganisationId self, List<MovementList.Row> rows) {
        Set<String> refs =
                rows.stream().map(row -> row.named().item().orElseThrow().ref()).collect(Collectors.toSet());
        Map<String, List<Return>> returns = after(
                self, refs, rows.stream().mapToLong(MovementList.Row::at).min().orElse(Long.MAX_VALUE));
        Map<Integer, Refusal> refused = new HashMap<>();
        for (MovementList.Row row : rows) {
            IssuedItem item = row.named().item().orElseThrow();
            if (returns.getOrDefault(item.ref(), List.of()).stream()
                    .anyMatch(one -> one.at() > row.at()
                            && one.span().first() <= item.index()
                            && item.index() <= one.span().last())) {
                refused.put(row.row(), refusal(NamedGoods.items(item.ref(), item.index(), item.index())));
            }
        }
        return refused;
    }

    private Map<String, List<Return>> after(OrganisationId self, Set<String> refs, long time) {
        if (refs.isEmpty()) {
            return Map.of();
        }
        Sql query = Sql.of(
                "SELECT ref, first_index, last_index, captured_at FROM rm_event WHERE ref IN (?) AND act = 'return' AND captured_at > ?",
                refs,
                time);
        return databases.read(
                self,
                session -> query
                        .list(
                                session,
                                row -> Map.entry(
                                        row.getString(1),
                                        new Return(new Run.Span(row.getInt(2), row.getInt(3)), row.getLong(4))))
                        .stream()
                        .collect(Collectors.groupingBy(
                                Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList()))));
    }

    private static Refusal refusal(NamedGoods goods) {
        return BlockedGoods.of(BlockReason.RETURNED_LATER, goods, "").refusal();
    }
}
