package com.jitrace.app.exchange.route;

/** Ends a run for a cause that the route's owner can mend, or that passes. The run is tried again. */
public final class RouteException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient RouteFault fault;

    public RouteException(RouteFault fault) {
        super(fault.code());
        this.fault = fault;
    }

    public RouteException(String key, Object... arguments) {
        this(RouteFault.of(key, arguments));
    }

    public RouteFault fault() {
        return fault;
    }
}
