package com.jitrace.app.channel.alert;

import java.util.Map;

/**
 * What became of a brand's alerts in a period.
 *
 * @param openedByPartner "" for those that name none
 * @param openAtEnd including older ones
 */
public record AlertCounts(Map<String, Long> openedByPartner, Map<String, Long> closedByDecision, long openAtEnd) {

    public long opened() {
        return openedByPartner.values().stream().mapToLong(Long::longValue).sum();
    }
}
