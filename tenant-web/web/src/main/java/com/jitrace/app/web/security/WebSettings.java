package com.jitrace.app.web.security;

import com.jitrace.app.web.security.address.GeolocationSources;
import com.jitrace.app.web.security.address.TrustedProxies;
import java.net.URI;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The addresses of this server, read once at start.
 *
 * @param baseUrl the public address, without a trailing slash
 * @param port on which it listens on this machine
 * @param proxies that may name the client of a request
 * @param regions for guessing where a consumer is
 */
public record WebSettings(URI baseUrl, int port, TrustedProxies proxies, GeolocationSources regions) {
    public WebSettings {
        if (baseUrl.getHost() == null || !("http".equals(baseUrl.getScheme()) || "https".equals(baseUrl.getScheme()))) {
            throw new IllegalArgumentException("JITRACE_BASE_URL must be like https://name, not '" + baseUrl + "'");
        }
    }

    public boolean tls() {
        return "https".equals(baseUrl.getScheme());
    }

    /** With TLS there is a proxy in front, because the server itself speaks plain HTTP. */
    boolean lacksProxies() {
        return tls() && proxies.networks().isEmpty();
    }

    static WebSettings fromEnvironment() {
        return from(System::getProperty, System::getenv);
    }

    static WebSettings from(UnaryOperator<@Nullable String> property, UnaryOperator<@Nullable String> environment) {
        String port = read("JITRACE_PORT", property, environment).orElse("8080");
        String bound = "http://127.0.0.1:" + port;
        return new WebSettings(
                URI.create(read("JITRACE_BASE_URL", property, environment).orElse(bound)),
                Integer.parseInt(port),
                read("JITRACE_PROXIES", property, environment)
                        .map(TrustedProxies::read)
                        .orElse(TrustedProxies.NONE),
                GeolocationSources.read(
                        read("JITRACE_REGION_HEADERS", property, environment),
                        read("JITRACE_ADDRESS_DATABASE", property, environment)));
    }

    private static Optional<String> read(
            String name, UnaryOperator<@Nullable String> property, UnaryOperator<@Nullable String> environment) {
        String dotted = name.toLowerCase(java.util.Locale.ROOT).replace('_', '.');
        return Optional.ofNullable(property.apply(dotted))
                .or(() -> Optional.ofNullable(environment.apply(name)))
                .filter(value -> !value.isBlank());
    }
}
