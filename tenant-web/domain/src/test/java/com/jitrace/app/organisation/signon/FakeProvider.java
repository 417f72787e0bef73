package com.jitrace.app.organisation.signon;

import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** An identity provider on this machine that answers what a test tells it, also what a real one never would. */
public final class FakeProvider {
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final ECKey key = new ECKeyGenerator(Curve.P_256).generate();

    final Map<String, Object> claims = new ConcurrentHashMap<>();
    volatile int tokenStatus;
    volatile boolean forges;

    public FakeProvider() throws IOException, JOSEException {
        server.createContext("/", exchange -> {
            String path = exchange.getRequestURI().getPath();
            byte[] body = JSONObjectUtils.toJSONString(answer(path)).getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(path.equals("/token") ? tokenStatus : 200, body.length);
            try (exchange) {
                exchange.getResponseBody().write(body);
            }
        });
        server.setExecutor(task -> Thread.ofVirtual().start(task));
        server.start();
    }

    public String issuer() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Goes through a whole sign-in of a member of this group. */
    public SignedInUser signIn(SignOnService signOnService, OrganisationId organisation, String group)
            throws IdentityProviderException {
        String query = signOnService.begin(organisation, "attempt").getQuery();
        vouchesFor("member", group);
        claims.put("nonce", query.replaceAll(".*nonce=|&.*", ""));
        return signOnService.finish(organisation, "attempt", query.replaceAll(".*state=|&.*", ""), "code");
    }

    /** Serves another provider below this path of the one allowed origin. */
    void serve(String path, HttpHandler handler) {
        server.createContext(path, handler);
    }

    void vouchesFor(String subject, String... groups) {
        long now = System.currentTimeMillis() / 1000;
        claims.putAll(Map.of(
                "iss",
                issuer(),
                "aud",
                "jitrace",
                "sub",
                subject,
                "groups",
                List.of(groups),
                "iat",
                now,
                "exp",
                now + 3600));
        tokenStatus = 200;
        forges = false;
    }

    private Map<String, Object> answer(String path) throws IOException {
        return switch (path) {
            case "/keys" -> new JWKSet(key).toJSONObject();
            case "/token" ->
                Map.of("token_type", "Bearer", "access_token", "a", "refresh_token", "r", "id_token", token());
            default ->
                Map.of(
                        "issuer",
                        issuer(),
                        "authorization_endpoint",
                        issuer() + "/in",
                        "token_endpoint",
                        issuer() + "/token",
                        "jwks_uri",
                        issuer() + "/keys",
                        "subject_types_supported",
                        List.of("public"));
        };
    }

    private String token() throws IOException {
        try {
            SignedJWT token = new SignedJWT(new JWSHeader(JWSAlgorithm.ES256), JWTClaimsSet.parse(claims));
            token.sign(new ECDSASigner(forges ? new ECKeyGenerator(Curve.P_256).generate() : key));
            return token.serialize();
        } catch (JOSEException | ParseException e) {
            throw new IOException(e);
        }
    }
}
