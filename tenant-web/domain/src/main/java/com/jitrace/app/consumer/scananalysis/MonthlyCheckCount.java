package com.jitrace.app.consumer.scananalysis;

/**
 * The checks of one batch or place in a month of the brand's time zone.
 *
 * @param items how many different items were checked
 */
public record MonthlyCheckCount(String name, long checks, long items) {}
