package com.jitrace.app.goods.fileimport;

import com.jitrace.app.extension.FieldSet;
import com.jitrace.app.extension.PackDescription;
import com.jitrace.app.goods.movement.step.TableAct;
import com.jitrace.app.table.Table;
import com.jitrace.app.text.Spelling;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The columns of a file of movements that hold values for industry packs. Their headers are like {@code luxury.destination}.
 *
 * @param names {@code pack.attribute} by the number of the column
 */
record ValueColumns(Map<Integer, String> names) {

    /** A misspelt field of a pack counts, so that its rows are refused and its values not dropped. Fields of products and lots do not. */
    static ValueColumns of(List<String> header, List<PackDescription> packs, TableAct act) {
        Map<Integer, String> names = new TreeMap<>();
        for (int column = 0; column < header.size(); column++) {
            String name = Spelling.plain(header.get(column)).toLowerCase(Locale.ROOT);
            if (packs.stream()
                    .anyMatch(pack -> pack.owns(name)
                            && (has(ofSteps(pack, act), name)
                                    || !has(Stream.of(pack.productFields(), pack.lotFields()), name)))) {
                names.put(column, name);
            }
        }
        return new ValueColumns(names);
    }

    private static Stream<FieldSet> ofSteps(PackDescription pack, TableAct act) {
        return act == TableAct.STEP
                ? pack.businessSteps().stream().map(step -> new FieldSet(pack, step.attributes()))
                : Stream.of(pack.stepFields(act.written()));
    }

    private static boolean has(Stream<FieldSet> sets, String name) {
        return sets.flatMap(set -> set.fields().stream())
                .anyMatch(field -> field.name().equals(name));
    }

    /** Without the empty cells. */
    Map<String, String> in(List<String> row) {
        Map<String, String> values = new HashMap<>();
        names.forEach((column, name) -> {
            if (!Table.cell(row, column).isEmpty()) {
                values.putIfAbsent(name, Table.cell(row, column));
            }
        });
        return values;
    }
}
