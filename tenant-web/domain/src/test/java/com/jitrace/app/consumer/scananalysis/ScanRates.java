package com.jitrace.app.consumer.scananalysis;

import java.util.List;

/**
 * How much people scan. No such figures are published, so these are three assumptions a factor of three apart.
 *
 * @param shoppers mean number of people who scan one item on the shelf
 * @param buyers share of buyers who scan what they bought
 * @param again mean number of later days on which such a buyer scans once more
 * @param place share of people who name their place
 * @param recorded share of sales that the shop records
 * @param claims share of scanning buyers who type the hidden code
 */
record ScanRates(
        String name, double shoppers, double buyers, double again, double place, double recorded, double claims) {
    static final List<ScanRates> ALL = List.of(
            new ScanRates("low", 0.1, 0.10, 0.3, 0.20, 0.8, 0.05),
            new ScanRates("middle", 0.3, 0.25, 0.5, 0.30, 0.6, 0.10),
            new ScanRates("high", 1.0, 0.50, 0.8, 0.40, 0.4, 0.20));

    @Override
    public String toString() {
        return name;
    }
}
