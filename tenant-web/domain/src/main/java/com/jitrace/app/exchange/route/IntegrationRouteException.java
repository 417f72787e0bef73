package com.jitrace.app.exchange.route;

/** Ends a run for a cause that the route's owner can mend, or that passes. The run is tried again. */
public final class IntegrationRouteException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient IntegrationRouteFault fault;

    public IntegrationRouteException(IntegrationRouteFault fault) {
        super(fault.code());
        this.fault = fault;
    }

    public IntegrationRouteException(String key, Object... arguments) {
        this(IntegrationRouteFault.of(key, arguments));
    }

    public IntegrationRouteFault fault() {
        return fault;
    }
}
