package com.jitrace.app.supply.quality;

/**
 * Goods that were added to a notice later.
 *
 * @param items how many of them the notice did not have
 * @param addedAt milliseconds since 1970
 */
public record QualityNoticeAddition(String about, int items, String addedByName, long addedAt) {}
