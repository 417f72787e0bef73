package com.jitrace.spi;

import java.util.List;

/**
 * A table about the steps of a period. The platform writes it as CSV, with days and numbers in their canonical form.
 *
 * @param id {@code [a-z][a-z0-9-]{0,29}}
 */
public record Report(String id, String titleKey, List<String> columnKeys) {
    public Report {
        columnKeys = List.copyOf(columnKeys);
        if (!id.matches("[a-z][a-z0-9-]{0,29}") || columnKeys.isEmpty()) {
            throw new IllegalArgumentException("a report needs a valid id and columns: " + id);
        }
    }

    /** @param name the batch and the numbers of the items, like {@code 7F3KQ/0-11} */
    public record Goods(String name, int count) {}
}
