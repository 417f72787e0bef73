package com.jitrace.app.insight.salesperson;

import com.jitrace.app.insight.numbers.Measures;
import com.jitrace.app.organisation.partner.PartnerDirectoryEntry;
import java.util.List;

/**
 * What the book of stock and sales says of a salesperson's dealers.
 *
 * @param dealers by name
 * @param days those on which goods were shipped, returned, sold or opened, newest first
 */
public record DealerTrade(List<Dealer> dealers, List<Day> days) {
    public record Dealer(PartnerDirectoryEntry entry, Measures measures) {}

    /** @param date like 2027-01-31 */
    public record Day(String date, Measures measures) {}
}
