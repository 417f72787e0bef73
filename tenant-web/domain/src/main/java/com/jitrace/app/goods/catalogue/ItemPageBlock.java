package com.jitrace.app.goods.catalogue;

import java.util.List;
import java.util.stream.Stream;

/** The parts of an item's page whose order the brand sets, in their usual order. The verdict is none of them: it is always first. */
public enum ItemPageBlock {
    PICTURES,
    VOUCHER,
    STORY,
    VIDEO,
    SIGNS,
    LINKS;

    /** Each block once: first those that are named, with commas between them, and then the rest. */
    public static List<ItemPageBlock> inOrder(String names) {
        return Stream.concat(
                        Stream.of(names.split(",", -1))
                                .flatMap(name -> Stream.of(values())
                                        .filter(block -> block.name().equals(name))),
                        Stream.of(values()))
                .distinct()
                .toList();
    }
}
