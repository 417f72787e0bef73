package com.jitrace.app.exchange.epcis.step;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What earlier captures have left that concerns a document.
 *
 * @param rests by the key of each waiting event: the EPCs that have not moved, or none for all
 * @param unfilledUnits those whose packing waits in another document
 * @param declaredWrong the ids of events whose error declaration came first
 */
public record EarlierCaptureLeftovers(
        Map<String, List<String>> rests, Set<String> unfilledUnits, Set<String> declaredWrong) {}
