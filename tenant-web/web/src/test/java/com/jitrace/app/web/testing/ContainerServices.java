package com.jitrace.app.web.testing;

import com.jitrace.chain.adapter.http.ChainHttpApi;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.node.Node;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Provides the beans that the web gets from its server. */
@RequestScoped
class ContainerServices {
    private @Nullable HttpServletRequest request;

    void begin(HttpServletRequest begun) {
        request = begun;
    }

    @Produces
    @RequestScoped
    HttpServletRequest request() {
        return Objects.requireNonNull(request, "no HTTP request on this thread");
    }

    @Produces
    @Singleton
    static ChainHttpApi chainReads(ChainGateway chain) {
        return new ChainHttpApi((Node) chain);
    }
}
