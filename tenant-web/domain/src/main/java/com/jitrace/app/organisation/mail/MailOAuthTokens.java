package com.jitrace.app.organisation.mail;

import com.jitrace.app.outbound.OutboundGuard;
import com.jitrace.app.outbound.OutboundPolicy;
import com.jitrace.app.outbound.OutboundRequest;
import com.jitrace.app.outbound.OutboundResponse;
import com.nimbusds.oauth2.sdk.AuthorizationGrant;
import com.nimbusds.oauth2.sdk.ClientCredentialsGrant;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.RefreshTokenGrant;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.TokenResponse;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.token.AccessToken;
import com.nimbusds.oauth2.sdk.token.RefreshToken;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.MessagingException;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;

/** Gets the access tokens for XOAUTH2: by a refresh token if there is one (RFC 6749, 6), else by the client's credentials (4.4). */
public final class MailOAuthTokens {
    private static final Duration RENEWED_BEFORE_END = Duration.ofMinutes(5);

    /** Scope and refresh token may be "". */
    public record Client(URI tokenUrl, String id, String secret, String scope, String refreshToken) {
        @Override
        public String toString() {
            return id + " at " + tokenUrl;
        }
    }

    private final Client client;
    private final Clock clock;
    private String token = "";
    private long renewAt;

    public MailOAuthTokens(Client client, Clock clock) {
        this.client = client;
        this.clock = clock;
    }

    synchronized String current() throws MessagingException {
        if (token.isEmpty() || clock.millis() >= renewAt) {
            AccessToken fresh = fetch();
            token = fresh.getValue();
            renewAt = clock.millis()
                    + Duration.ofSeconds(fresh.getLifetime())
                            .minus(RENEWED_BEFORE_END)
                            .toMillis();
        }
        return token;
    }

    /** After the mail server has refused it. */
    synchronized void forget() {
        token = "";
    }

    private AccessToken fetch() throws MessagingException {
        try {
            TokenResponse answer = TokenResponse.parse(post());
            if (answer.indicatesSuccess()) {
                return answer.toSuccessResponse().getTokens().getAccessToken();
            }
            ErrorObject error = answer.toErrorResponse().getErrorObject();
            if (error.getCode() == null) {
                throw new MessagingException("JITRACE_MAIL_TOKEN_URL answers " + error.getHTTPStatusCode());
            }
            throw new AuthenticationFailedException("JITRACE_MAIL_TOKEN_URL refuses: " + error.getCode() + " "
                    + Objects.requireNonNullElse(error.getDescription(), ""));
        } catch (ParseException | IOException e) {
            throw new MessagingException(
                    "no token", new IOException("JITRACE_MAIL_TOKEN_URL gives no token: " + e.getMessage(), e));
        }
    }

    private HTTPResponse post() throws IOException {
        AuthorizationGrant grant = client.refreshToken().isEmpty()
                ? new ClientCredentialsGrant()
                : new RefreshTokenGrant(new RefreshToken(client.refreshToken()));
        String form = new TokenRequest.Builder(
                        client.tokenUrl(),
                        new ClientSecretPost(new ClientID(client.id()), new Secret(client.secret())),
                        grant)
                .scope(Scope.parse(client.scope()))
                .build()
                .toHTTPRequest()
                .getBody();
        OutboundResponse answer = new OutboundGuard(OutboundPolicy.listing(client.tokenUrl()))
                .send(OutboundRequest.of(
                        "POST",
                        client.tokenUrl(),
                        Map.of("Content-Type", "application/x-www-form-urlencoded"),
                        form.getBytes(StandardCharsets.UTF_8)));
        HTTPResponse response = new HTTPResponse(answer.status());
        response.setHeader("Content-Type", "application/json");
        response.setBody(answer.text());
        return response;
    }
}
