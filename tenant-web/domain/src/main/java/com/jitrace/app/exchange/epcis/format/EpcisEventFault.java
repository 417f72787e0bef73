package com.jitrace.app.exchange.epcis.format;

/**
 * What is wrong with an event, or worth knowing about it.
 *
 * @param event its place in the document, from 1; 0 for the document as a whole
 */
public record EpcisEventFault(int event, String code, String detail) {
    /** Most faults in one answer. */
    public static final int LISTED_MAX = 100;

    private static final int DETAIL_CHARACTERS_MAX = 600;

    public EpcisEventFault {
        detail = detail.length() > DETAIL_CHARACTERS_MAX ? detail.substring(0, DETAIL_CHARACTERS_MAX) + "…" : detail;
    }
}
