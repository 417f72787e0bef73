package com.jitrace.app.consumer.push;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.organisation.key.SecretSealer;
import com.jitrace.app.organisation.tenancy.Databases;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.text.ParseException;
import java.time.Clock;
import java.time.Duration;
import java.util.Date;
import java.util.concurrent.TimeUnit;
import org.bouncycastle.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The key by which push services know this installation (VAPID, RFC 8292). It is made on first use and never changes, because subscriptions are tied to it. */
@ApplicationScoped
public class PushIdentity {
    private static final String KIND = "push key";
    static final String ROW = "vapid";
    private static final byte UNCOMPRESSED = 4;
    private static final Duration TOKEN_VALID = Duration.ofHours(12);
    private static final int ORIGINS_MAX = 1_000;

    private final Databases databases;
    private final SecretSealer secretSealer;
    private final BaseUrl site;
    private final Clock clock;
    private final Cache<String, String> headers;
    private final PushIdentityRepository pushIdentityRepository;
    private volatile @Nullable ECKey key;

    @Inject
    PushIdentity(
            Databases databases,
            SecretSealer secretSealer,
            BaseUrl site,
            Clock clock,
            PushIdentityRepository pushIdentityRepository) {
        this.databases = databases;
        this.secretSealer = secretSealer;
        this.site = site;
        this.clock = clock;
        headers = Caffeine.newBuilder()
                .maximumSize(ORIGINS_MAX)
                .expireAfterWrite(TOKEN_VALID.dividedBy(2))
                .ticker(() -> TimeUnit.MILLISECONDS.toNanos(clock.millis()))
                .executor(Runnable::run)
                .build();
        this.pushIdentityRepository = pushIdentityRepository;
    }

    /** A browser's {@code applicationServerKey}, in base64url. Call it outside transactions. */
    public String publicKey() {
        return Base64URL.encode(Arrays.concatenate(
                        new byte[] {UNCOMPRESSED},
                        key().getX().decode(),
                        key().getY().decode()))
                .toString();
    }

    /** The Authorization header for a push service. */
    String authorization(String origin) {
        return headers.get(origin, audience -> "vapid t=" + token(audience) + ", k=" + publicKey());
    }

    private String token(String audience) {
        SignedJWT token = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.ES256)
                        .type(JOSEObjectType.JWT)
                        .build(),
                new JWTClaimsSet.Builder()
                        .audience(audience)
                        .subject(site.value())
                        .expirationTime(Date.from(clock.instant().plus(TOKEN_VALID)))
                        .build());
        try {
            token.sign(new ECDSASigner(key()));
            return token.serialize();
        } catch (JOSEException e) {
            throw new IllegalStateException("the push key does not sign", e);
        }
    }

    private ECKey key() {
        ECKey known = key;
        if (known == null) {
            known = readOrCreate();
            key = known;
        }
        return known;
    }

    private ECKey readOrCreate() {
        try {
            String proposed = secretSealer.seal(
                    KIND, ROW, new ECKeyGenerator(Curve.P_256).generate().toJSONString());
            String stored = databases.bookkeeping(() -> {
                pushIdentityRepository.insertIfMissing(proposed);
                return pushIdentityRepository.lockSealedKey();
            });
            return ECKey.parse(secretSealer.open(KIND, ROW, stored));
        } catch (JOSEException | ParseException e) {
            throw new IllegalStateException("the push key cannot be made or read", e);
        }
    }
}
