package com.jitrace.app.web.rest.lives;

/** The ways into the product. */
enum Door {
    /** The use case that a page of the console calls. */
    CONSOLE,
    REST,
    FILE,
    EPCIS,
    /** One request for each scan, as the shop's app sends them. */
    APP
}
