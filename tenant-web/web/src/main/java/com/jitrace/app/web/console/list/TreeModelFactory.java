package com.jitrace.app.web.console.list;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;
import org.primefaces.model.DefaultTreeNode;
import org.primefaces.model.TreeNode;

/** Makes the model of a {@code p:tree}. */
public final class TreeModelFactory {
    private TreeModelFactory() {}

    /** An open tree of rows that come depth first; the top level is 1. */
    public static <T> TreeNode<T> of(List<T> rows, ToIntFunction<T> level) {
        List<TreeNode<T>> path = new ArrayList<>();
        path.add(new DefaultTreeNode<>());
        for (T row : rows) {
            path.subList(Math.clamp(level.applyAsInt(row), 1, path.size()), path.size())
                    .clear();
            path.add(new DefaultTreeNode<>(row, path.getLast()));
            path.getLast().setExpanded(true);
        }
        return path.getFirst();
    }
}
