package com.jitrace.app.sync.projection;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.Run;
import com.jitrace.app.sync.routing.PackingList;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.Ranges;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Tells a read model what is in a unit that is being shipped to it, in place of what it may remember from an earlier stay. */
record PackingListWriter(BlockRows rows) {
    void write(PackingList list, String sender) {
        forgetContents(list);
        rows.runs()
                .preload(list.items().stream()
                        .map(some -> new BatchItems(
                                some.ref(),
                                Ranges.of(some.span().first(), some.span().last())))
                        .toList());
        list.items().forEach(some -> rows.runs().change(some.ref(), some.span(), state -> state.withUnit(some.unit())));
        Map<String, Long> lastLeaves = list.steps().stream()
                .collect(Collectors.toMap(PackingList.Step::unit, PackingList.Step::leaf, Math::max));
        Sql.insert(
                rows.session(),
                "REPLACE INTO rm_unit (id, inside, custodian, last_leaf)",
                list.units().entrySet().stream()
                        .map(unit -> List.of(
                                unit.getKey(), unit.getValue(), sender, lastLeaves.getOrDefault(unit.getKey(), 0L)))
                        .toList(),
                "");
        // the custody before these steps is left out: only a unit's last step can be corrected
        Sql.insert(
                rows.session(),
                "INSERT INTO rm_unit_event (leaf_index, unit, act, author, to_party, entry, block_time, prior_custodian, prior_addressee, prior_place)",
                list.steps().stream()
                        .map(step -> List.of(
                                step.leaf(),
                                step.unit(),
                                step.act(),
                                step.author(),
                                step.to(),
                                step.entry(),
                                step.blockTime(),
                                "",
                                "",
                                ""))
                        .toList(),
                " ON DUPLICATE KEY UPDATE act = act");
        rows.flush();
    }

    private void forgetContents(PackingList list) {
        Set<String> units = list.units().keySet();
        List<BatchItems> remembered = Sql.of("SELECT ref, first_index, last_index FROM rm_run WHERE unit IN (?)", units)
                .list(rows.session(), row -> new BatchItems(row.getString(1), Ranges.of(row.getInt(2), row.getInt(3))));
        rows.runs().preload(remembered);
        remembered.forEach(
                some -> rows.runs().change(some.batch(), Run.Span.of(some).getFirst(), state -> state.withUnit("")));
        Sql.of("UPDATE rm_unit SET inside = '', custodian = '', addressee = '' WHERE inside IN (?)", units)
                .execute(rows.session());
    }
}
