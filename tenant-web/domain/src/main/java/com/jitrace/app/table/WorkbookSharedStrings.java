package com.jitrace.app.table;

import java.util.ArrayList;
import java.util.List;

/**
 * The texts that the cells of a workbook share. They are kept here and not by the library, which would make a string of each: a million of them in
 * one file. The library sees a reference in each such cell.
 */
final class WorkbookSharedStrings {
    /** Begins a reference. Unicode keeps this character free for the inner use of programs. */
    private static final String MARK = "\uFDD0";

    private static final int BLOCK_TEXTS = 64;

    private final List<List<String>> blocks = new ArrayList<>();
    private final List<String> latest = new ArrayList<>();
    private long characters;

    void add(String text) {
        characters += text.length();
        latest.add(text);
        if (latest.size() == BLOCK_TEXTS) {
            blocks.add(new CompactStringList(latest));
            latest.clear();
        }
    }

    int size() {
        return blocks.size() * BLOCK_TEXTS + latest.size();
    }

    long characters() {
        return characters;
    }

    /** @param number of a text, counted from 0 */
    static String reference(int number) {
        return MARK + number;
    }

    /** The text that a reference names, or any other value as it is. Throws an unchecked exception for a text that does not exist. */
    String resolve(String value) {
        if (!value.startsWith(MARK)) {
            return value;
        }
        int number = Integer.parseInt(value.substring(MARK.length()));
        int block = number / BLOCK_TEXTS;
        return (block == blocks.size() ? latest : blocks.get(block)).get(number % BLOCK_TEXTS);
    }
}
