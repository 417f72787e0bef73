package com.jitrace.app.exchange.epcis.query;

import com.jitrace.app.exchange.epcis.format.EpcisDocumentWriter;
import java.util.List;
import java.util.Optional;

/** @param next present unless it is known that no further event matches */
public record EpcisPagedQueryResult(List<EpcisDocumentWriter.Dated> events, Optional<PageToken> next) {}
