package com.jitrace.app.sync.readmodel;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Rows to insert, grouped so that those of a group differ only in a few numbers, like the rows of a sale of scattered items. */
final class BulkInsertRows {

    private final Map<List<?>, List<List<Number>>> numbersByCommon = new LinkedHashMap<>();

    /** The row's columns are those of the common values, which are strings or whole numbers, and then those of the numbers. */
    void add(List<?> common, List<Number> numbers) {
        numbersByCommon.computeIfAbsent(common, first -> new ArrayList<>()).add(numbers);
    }

    void forEach(BiConsumer<List<?>, List<List<Number>>> commonAndNumbers) {
        numbersByCommon.forEach(commonAndNumbers);
    }
}
