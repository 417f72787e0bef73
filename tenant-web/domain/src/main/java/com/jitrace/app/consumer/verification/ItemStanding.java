package com.jitrace.app.consumer.verification;

import com.jitrace.app.consumer.scananalysis.CheckHistory;
import com.jitrace.app.consumer.unsealing.SealStatus;

/**
 * The item's status and its checks.
 *
 * @param status in the record, or "" without an item
 * @param lot its label, or ""
 * @param checks how often the code was checked
 * @param regions number of different regions that were chosen
 * @param firstCheck its day, or only its month, ISO 8601; or ""
 * @param checksSinceSale 0 for an item that is not sold
 */
public record ItemStanding(
        String status, String lot, int checks, int regions, String firstCheck, int checksSinceSale, SealStatus seal) {
    /** From this number on, checks are more than a buyer and a few friends make. */
    static final int MANY_CHECKS = 6;

    /** For a verdict without an item. */
    public static final ItemStanding NONE = new ItemStanding("", "", 0, 0, "", 0);

    /** For a product whose hidden codes do not mean "opened". */
    public ItemStanding(String status, String lot, int checks, int regions, String firstCheck, int checksSinceSale) {
        this(status, lot, checks, regions, firstCheck, checksSinceSale, SealStatus.UNWATCHED);
    }

    public String firstMonth() {
        return CheckHistory.month(firstCheck);
    }
}
