package com.jitrace.app.exchange.epcis.query;

import java.util.List;
import java.util.Optional;

/**
 * One page of a query's events.
 *
 * @param <E> an event as it is stored, or as its reader gets it
 */
public record EpcisPagedQueryResult<E>(List<E> events, Optional<PageToken> next) {}
