package com.jitrace.app.insight.numbers;

/** What the rows of the book of stock and sales are named by. */
public enum BookGrouping {
    /** One row, with the name "". */
    TOTAL,
    /** The id of the party that holds, expects or has sold the goods. */
    PARTY,
    /** The product's id; for goods of another brand the batch. */
    PRODUCT,
    /** A region or country; "" where none is known. */
    PLACE,
    /** The same by country only. */
    COUNTRY,
    /** Like 2027-01-31. Stock has no such rows. */
    DAY,
    /** Like 2027-01. Stock has no such rows. */
    MONTH;

    boolean isTime() {
        return this == DAY || this == MONTH;
    }

    boolean isPlace() {
        return this == PLACE || this == COUNTRY;
    }
}
