package com.jitrace.app.consumer.scananalysis;

/** What a sum of the channel map counts. All but {@link #CHECKS} count the items that were checked outside their partner's territory, each once. */
public enum ChannelMapTotalKind {
    /** By their region, or "". */
    CHECKS,
    ALL,
    /** Those of one day. */
    DAY,
    REGION,
    /** By city where it is known, else by region. */
    AREA,
    /** By the region of origin, a space, and the region of the check. */
    FLOW,
    /** The same with areas. */
    AREA_FLOW,
    /** By the partner that had them. */
    HOLDER
}
