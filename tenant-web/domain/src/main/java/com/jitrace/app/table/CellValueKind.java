package com.jitrace.app.table;

import com.jitrace.app.text.NumberParser;

/** What the cells of a column hold. It decides how they are read, and what the import asks about them. */
public enum CellValueKind {
    /** Anything; also the values of packs, which check them themselves. */
    TEXT,
    /** A name or description, in which no word says anything about its row. */
    NAME,
    /** Names goods that exist. It is looked up as it is written. */
    CODE,
    /** Is given out by the import for good, like a serial or a voucher. */
    NEW_IDENTIFIER,
    /** Names one thing, like a lot or a GTIN. */
    IDENTIFIER,
    /** A number of another system, of which a cell may have several, like an order or a phone. */
    REFERENCE,
    AMOUNT,
    DAY,
    STATUS,
    PLACE;

    private static final int PLACE_CHARACTERS_MIN = 2;

    boolean isStoredIdentifier() {
        return this == NEW_IDENTIFIER || this == IDENTIFIER || this == REFERENCE;
    }

    /** False if a cell cannot be such a value, whatever is stored. */
    public boolean admits(String cell) {
        return switch (this) {
            case CODE, NEW_IDENTIFIER, IDENTIFIER -> !IdentifierCellCleaner.isOtherValue(cell);
            case AMOUNT -> !NumberParser.pieces(cell).isEmpty();
            case DAY -> cell.chars().anyMatch(Character::isDigit);
            case PLACE ->
                cell.length() >= PLACE_CHARACTERS_MIN
                        && cell.chars().anyMatch(Character::isLetter)
                        && StatusColumnValue.of(cell) == StatusColumnValue.UNCLEAR;
            case TEXT, NAME, REFERENCE, STATUS -> true;
        };
    }
}
