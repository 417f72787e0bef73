package com.jitrace.app.web.security;

import java.util.Optional;

/** A check that can refuse a request before any further work is done for it. */
@FunctionalInterface
interface HttpRequestGuard {
    Optional<HttpRefusal> refuse(HttpRequestGuardInput asked);
}
