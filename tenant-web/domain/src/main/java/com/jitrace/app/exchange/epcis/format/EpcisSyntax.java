package com.jitrace.app.exchange.epcis.format;

/** How a document or an event is written. */
public enum EpcisSyntax {
    JSON,
    XML
}
