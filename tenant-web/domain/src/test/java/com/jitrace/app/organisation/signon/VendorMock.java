package com.jitrace.app.organisation.signon;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** Okta, Entra ID or Google with the differences that docs/operate/single-sign-on.md lists. Each refresh token but Google's works once. */
final class VendorMock {
    private static final AtomicInteger NUMBERS = new AtomicInteger();

    private record Answer(int status, Map<String, Object> body) {}

    final String issuer;
    final IdentityProviderKind kind;
    final Map<String, Object> person = new ConcurrentHashMap<>(Map.of("sub", "00u1", "name", "Buyer"));
    final List<String> calls = new CopyOnWriteArrayList<>();
    volatile boolean secretExpired;
    volatile int userInfoStatus = 200;
    volatile String userInfoSubject = "00u1";
    volatile Runnable beforeToken = () -> {};
    private final AtomicInteger refreshToken = new AtomicInteger();
    private volatile Map<String, List<String>> asked = Map.of();
    private volatile RSAKey key = newKey();

    VendorMock(FakeProvider host, IdentityProviderKind kind) {
        String path = "/" + NUMBERS.incrementAndGet() + "/v2.0";
        this.issuer = host.issuer() + path;
        this.kind = kind;
        host.serve(path, exchange -> {
            try (exchange) {
                Answer answer = answer(exchange);
                exchange.getResponseHeaders().add("Content-Type", "application/json; charset=utf-8");
                exchange.sendResponseHeaders(answer.status(), 0);
                exchange.getResponseBody()
                        .write(JSONObjectUtils.toJSONString(answer.body()).getBytes(StandardCharsets.UTF_8));
            }
        });
    }

    /** The browser's visit; returns the state. */
    String authorise(URI address) {
        asked = URLUtils.parseParameters(address.getRawQuery());
        assertThat(kind == IdentityProviderKind.GOOGLE && hasScope("offline_access"))
                .as("invalid_scope")
                .isFalse();
        return value(asked, "state");
    }

    void replaceKey() {
        key = newKey();
    }

    private Answer answer(HttpExchange exchange) throws IOException {
        String endpoint = exchange.getRequestURI().getPath().replaceFirst(".*/", "");
        calls.add(endpoint);
        return switch (endpoint) {
            case "keys" -> new Answer(200, new JWKSet(key).toJSONObject());
            case "token" ->
                tokens(URLUtils.parseParameters(
                        new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
            case "userinfo" ->
                "Bearer access".equals(exchange.getRequestHeaders().getFirst("Authorization"))
                        ? userInfo()
                        : new Answer(401, Map.of());
            default ->
                new Answer(
                        200,
                        Map.of(
                                "issuer",
                                issuer,
                                "authorization_endpoint",
                                issuer + "/authorize",
                                "token_endpoint",
                                issuer + "/token",
                                "jwks_uri",
                                issuer + "/keys",
                                // Entra ID has it at another origin
                                "userinfo_endpoint",
                                (kind == IdentityProviderKind.ENTRA ? issuer.replace("127.0.0.1", "localhost") : issuer)
                                        + "/userinfo",
                                "subject_types_supported",
                                List.of(kind == IdentityProviderKind.ENTRA ? "pairwise" : "public")));
        };
    }

    private Answer userInfo() {
        Map<String, Object> claims = inScope();
        claims.put("sub", userInfoSubject);
        return new Answer(userInfoStatus, claims);
    }

    private Map<String, Object> inScope() {
        Map<String, Object> claims = new HashMap<>(person);
        claims.keySet()
                .removeIf(name -> (name.equals("email") || (name.equals("groups") && kind == IdentityProviderKind.OKTA))
                        && !hasScope(name));
        return claims;
    }

    private Answer tokens(Map<String, List<String>> form) {
        beforeToken.run();
        boolean first = form.containsKey("code");
        if (secretExpired) {
            return new Answer(
                    401,
                    Map.of(
                            "error",
                            "invalid_client",
                            "error_description",
                            "AADSTS7000222: The client secret is expired.\r\nTrace ID: 1"));
        } else if (!first && !value(form, "refresh_token").equals(refreshToken.toString())) {
            return new Answer(400, Map.of("error", "invalid_grant"));
        }
        Map<String, Object> body =
                new HashMap<>(Map.of("token_type", "Bearer", "access_token", "access", "expires_in", 3599));
        if (first || value(form, "scope").contains("openid")) {
            body.put("id_token", idToken());
        }
        if (kind == IdentityProviderKind.GOOGLE
                ? first
                        && value(asked, "access_type").equals("offline")
                        && value(asked, "prompt").equals("consent")
                : hasScope("offline_access")) {
            body.put("refresh_token", String.valueOf(refreshToken.incrementAndGet()));
        }
        return new Answer(200, body);
    }

    private String idToken() {
        long now = System.currentTimeMillis() / 1000;
        Map<String, Object> claims = inScope();
        claims.putAll(Map.of(
                "iss",
                kind == IdentityProviderKind.GOOGLE ? issuer.replace("http://", "") : issuer,
                "aud",
                "jitrace",
                "iat",
                now,
                "exp",
                now + 3600,
                "nonce",
                value(asked, "nonce")));
        if (kind == IdentityProviderKind.OKTA) {
            claims.remove("groups");
        } else if (claims.get("groups") instanceof List<?> groups && groups.size() > 200) {
            claims.remove("groups");
            claims.putAll(Map.of(
                    "_claim_names",
                    Map.of("groups", "src1"),
                    "_claim_sources",
                    Map.of("src1", Map.of("endpoint", issuer + "/getMemberObjects"))));
        }
        try {
            SignedJWT token = new SignedJWT(
                    new JWSHeader.Builder(JWSAlgorithm.RS256)
                            .keyID(key.getKeyID())
                            .build(),
                    JWTClaimsSet.parse(claims));
            token.sign(new RSASSASigner(key));
            return token.serialize();
        } catch (JOSEException | ParseException e) {
            throw new IllegalStateException(e);
        }
    }

    private boolean hasScope(String scope) {
        return value(asked, "scope").contains(scope);
    }

    private static String value(Map<String, List<String>> form, String name) {
        return String.join(" ", form.getOrDefault(name, List.of()));
    }

    private static RSAKey newKey() {
        try {
            return new RSAKeyGenerator(2048).keyIDFromThumbprint(true).generate();
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
    }
}
