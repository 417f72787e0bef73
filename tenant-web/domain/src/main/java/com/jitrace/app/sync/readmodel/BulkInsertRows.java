package com.jitrace.app.sync.readmodel;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Rows to insert, of which many differ only in a few numbers, like those of a sale of scattered items. Their common values are sent once, and the numbers
 * as one JSON array, because binding and parsing every value of every row costs nearly as much as storing it.
 */
final class BulkInsertRows {

    private final Map<List<?>, List<List<Number>>> numbersByCommon = new LinkedHashMap<>();

    /** The row's columns are those of the common values, and then those of the whole numbers. */
    void add(List<?> common, List<Number> numbers) {
        numbersByCommon.computeIfAbsent(common, first -> new ArrayList<>()).add(numbers);
    }

    void forEach(BiConsumer<List<?>, List<List<Number>>> commonAndNumbers) {
        numbersByCommon.forEach(commonAndNumbers);
    }
}
