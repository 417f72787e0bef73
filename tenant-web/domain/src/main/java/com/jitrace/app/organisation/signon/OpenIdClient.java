package com.jitrace.app.organisation.signon;

import com.jitrace.app.organisation.account.FederatedAccountService;
import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.signon.IdentityProviderException.Reason;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jwt.JWT;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.AuthorizationGrant;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.RefreshTokenGrant;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.token.RefreshToken;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.UserInfoRequest;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One conversation with a provider: discovery, the code flow with PKCE, and refresh (OpenID Connect Core 3.1 and 12). */
final class OpenIdClient {
    record Vouched(FederatedAccountService.Person person, String refreshToken) {}

    private static final Set<JWSAlgorithm> SIGNATURES =
            Set.of(JWSAlgorithm.RS256, JWSAlgorithm.PS256, JWSAlgorithm.ES256);

    private final IdentityProviderClient calls;
    private final IdentityProvider provider;
    private final OIDCProviderMetadata metadata;

    OpenIdClient(IdentityProviderClient calls, IdentityProvider provider) throws IdentityProviderException {
        this.calls = calls;
        this.provider = provider;
        try {
            metadata = OIDCProviderMetadata.parse(calls.document(
                    new URI(provider.issuer().replaceFirst("/$", "") + "/.well-known/openid-configuration")));
        } catch (ParseException | URISyntaxException e) {
            throw new IdentityProviderException(Reason.UNREADABLE, e);
        }
        if (!metadata.getIssuer().getValue().equals(provider.issuer())) {
            throw new IdentityProviderException(Reason.UNREADABLE);
        }
        calls.allowed(metadata.getAuthorizationEndpointURI());
        calls.allowed(metadata.getTokenEndpointURI());
        calls.allowed(metadata.getJWKSetURI());
        if (provider.kind().needsUserInfo()) {
            calls.allowed(metadata.getUserInfoEndpointURI());
        }
    }

    /** @param attempt a random secret that only the browser's cookie has; state, nonce and verifier follow from it */
    URI signInAt(URI back, String attempt) {
        AuthenticationRequest.Builder request = new AuthenticationRequest.Builder(
                        ResponseType.CODE,
                        provider.kind().scope(provider.scopes()),
                        new ClientID(provider.clientId()),
                        back)
                .endpointURI(metadata.getAuthorizationEndpointURI())
                .state(new State(state(back, attempt)))
                .nonce(nonce(attempt))
                .codeChallenge(verifier(attempt), CodeChallengeMethod.S256);
        provider.kind().parameters().forEach(request::customParameter);
        return request.build().toURI();
    }

    static String state(URI back, String attempt) {
        return SecretTokens.sha256("state " + back + " " + attempt);
    }

    private static Nonce nonce(String attempt) {
        return new Nonce(SecretTokens.sha256("nonce " + attempt));
    }

    private static CodeVerifier verifier(String attempt) {
        return new CodeVerifier(SecretTokens.sha256("verifier " + attempt));
    }

    Vouched redeem(String code, URI back, String attempt) throws IdentityProviderException {
        OIDCTokens tokens =
                tokens(request(new AuthorizationCodeGrant(new AuthorizationCode(code), back, verifier(attempt))));
        if (tokens.getIDToken() == null || tokens.getRefreshToken() == null) {
            throw new IdentityProviderException(Reason.NO_REFRESH);
        }
        return new Vouched(
                person(tokens, nonce(attempt)), tokens.getRefreshToken().getValue());
    }

    /** @param keep gets the next refresh token at once, because the old one may be spent although a later call fails */
    Vouched refresh(String token, Consumer<String> keep) throws IdentityProviderException {
        TokenRequest.Builder request = request(new RefreshTokenGrant(new RefreshToken(token)));
        OIDCTokens tokens = tokens(
                provider.kind().repeatsScopeAtRefresh()
                        ? request.scope(provider.kind().scope(provider.scopes()))
                        : request);
        String next = tokens.getRefreshToken() == null
                ? token
                : tokens.getRefreshToken().getValue();
        keep.accept(next);
        return new Vouched(person(tokens, null), next);
    }

    private TokenRequest.Builder request(AuthorizationGrant grant) {
        return new TokenRequest.Builder(
                metadata.getTokenEndpointURI(),
                new ClientSecretBasic(new ClientID(provider.clientId()), new Secret(provider.secret())),
                grant);
    }

    private OIDCTokens tokens(TokenRequest.Builder request) throws IdentityProviderException {
        HTTPResponse answer = calls.send(request.build().toHTTPRequest());
        try {
            if (answer.indicatesSuccess()) {
                return OIDCTokenResponse.parse(answer).getOIDCTokens();
            }
            ErrorObject error = ErrorObject.parse(answer);
            boolean ofClient = answer.getStatusCode() == HTTPResponse.SC_UNAUTHORIZED
                    ? !"invalid_grant".equals(error.getCode())
                    : "invalid_client".equals(error.getCode());
            throw new IdentityProviderException(
                    ofClient ? Reason.CLIENT : Reason.REFUSED,
                    Objects.toString(error.getCode(), "status " + answer.getStatusCode()) + " "
                            + Objects.toString(error.getDescription(), ""));
        } catch (ParseException e) {
            throw new IdentityProviderException(Reason.UNREADABLE, e);
        }
    }

    private FederatedAccountService.Person person(OIDCTokens tokens, @Nullable Nonce nonce)
            throws IdentityProviderException {
        try {
            IdentityProviderUserClaims claims = new IdentityProviderUserClaims(
                    provider, tokens.getIDToken() == null ? Map.of() : checked(tokens.getIDToken(), nonce));
            if (claims.groups().isPresent()
                    || claims.hasTooManyGroups()
                    || !calls.allows(metadata.getUserInfoEndpointURI())) {
                return claims.person();
            }
            HTTPResponse answer = calls.send(
                    new UserInfoRequest(metadata.getUserInfoEndpointURI(), tokens.getAccessToken()).toHTTPRequest());
            if (!answer.indicatesSuccess()) {
                throw new IdentityProviderException(Reason.REFUSED, "UserInfo answered " + answer.getStatusCode());
            }
            return claims.with(answer.getBodyAsJSONObject()).person();
        } catch (ParseException | java.text.ParseException | BadJOSEException | JOSEException e) {
            throw new IdentityProviderException(Reason.UNREADABLE, e);
        }
    }

    private Map<String, Object> checked(JWT token, @Nullable Nonce nonce)
            throws IdentityProviderException, java.text.ParseException, BadJOSEException, JOSEException {
        try {
            return validator(token, calls.document(metadata.getJWKSetURI()))
                    .validate(token, nonce)
                    .toJSONObject();
        } catch (BadJOSEException perhapsByANewKey) {
            return validator(token, calls.freshDocument(metadata.getJWKSetURI()))
                    .validate(token, nonce)
                    .toJSONObject();
        }
    }

    /** Google also names itself without the scheme. */
    private IDTokenValidator validator(JWT token, String keys) throws java.text.ParseException {
        String host = provider.issuer().replaceFirst("^https?://", "");
        boolean byHost = provider.kind() == IdentityProviderKind.GOOGLE
                && host.equals(token.getJWTClaimsSet().getIssuer());
        return new IDTokenValidator(
                byHost ? new Issuer(host) : metadata.getIssuer(),
                new ClientID(provider.clientId()),
                new JWSVerificationKeySelector<>(SIGNATURES, new ImmutableJWKSet<>(JWKSet.parse(keys))),
                null);
    }
}
