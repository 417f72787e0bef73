package com.jitrace.app.exchange.route;

/** Where a route meets the other system. */
public enum RouteTransportKind {
    FOLDER,
    SFTP,
    HTTP,
    HOOK
}
