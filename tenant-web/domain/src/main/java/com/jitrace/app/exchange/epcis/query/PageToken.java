package com.jitrace.app.exchange.epcis.query;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where the next page of a query begins. It needs no signature, because it reaches only the caller's own events.
 *
 * @param id of the last event that was looked at; 0 at the start
 * @param eventTime of that event
 * @param newest the id of the newest event when the first page was read, so that new events move no page
 * @param given events on the earlier pages
 */
public record PageToken(long id, long eventTime, long newest, int given) {
    private static final Pattern FORM = Pattern.compile("(\\d{1,18})_(-?\\d{1,18})_(\\d{1,18})_(\\d{1,9})");

    static PageToken read(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw EpcisEventQuery.wrong("Take the nextPageToken from the Link header of the page before.");
        }
        return new PageToken(
                Long.parseLong(parts.group(1)),
                Long.parseLong(parts.group(2)),
                Long.parseLong(parts.group(3)),
                Integer.parseInt(parts.group(4)));
    }

    public String text() {
        return id + "_" + eventTime + "_" + newest + "_" + given;
    }
}
