package com.jitrace.app.organisation.factor;

import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.key.SecretSealer;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.webauthn4j.WebAuthnManager;
import com.webauthn4j.converter.AttestedCredentialDataConverter;
import com.webauthn4j.converter.util.ObjectConverter;
import com.webauthn4j.credential.CredentialRecordImpl;
import com.webauthn4j.data.AuthenticationData;
import com.webauthn4j.data.AuthenticationParameters;
import com.webauthn4j.data.RegistrationData;
import com.webauthn4j.data.RegistrationParameters;
import com.webauthn4j.data.attestation.authenticator.AttestedCredentialData;
import com.webauthn4j.data.attestation.statement.NoneAttestationStatement;
import com.webauthn4j.data.client.CollectedClientData;
import com.webauthn4j.data.client.Origin;
import com.webauthn4j.data.extension.authenticator.AuthenticationExtensionsAuthenticatorOutputs;
import com.webauthn4j.server.ServerProperty;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Checks the answers of passkeys (WebAuthn); the device must have verified its user. A challenge is its own time, encrypted, so the sign-in page
 * needs no session and each web node can check it.
 */
@ApplicationScoped
public class PasskeyVerifier {
    private static final Logger LOG = Logger.getLogger(PasskeyVerifier.class.getName());
    private static final String SEALED_AS = "passkey challenge";
    private static final Duration CHALLENGE_VALID = Duration.ofMinutes(15);
    private static final int ANSWER_CHARACTERS_MAX = 20_000;
    private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();

    /** Loaded with the first passkey, not with the first sign-in page. */
    private static final class Library {
        static final WebAuthnManager CHECKS = WebAuthnManager.createNonStrictWebAuthnManager();
        static final AttestedCredentialDataConverter KEYS = new AttestedCredentialDataConverter(new ObjectConverter());
    }

    private final PasskeyRelyingParty site;
    private final SecretSealer secretSealer;
    private final Clock clock;
    private final SecondFactorRepository secondFactorRepository;

    @Inject
    PasskeyVerifier(
            PasskeyRelyingParty site,
            SecretSealer secretSealer,
            Clock clock,
            SecondFactorRepository secondFactorRepository) {
        this.site = site;
        this.secretSealer = secretSealer;
        this.clock = clock;
        this.secondFactorRepository = secondFactorRepository;
    }

    public PasskeyRelyingParty site() {
        return site;
    }

    /** Base64url; in a signed-in session it counts for that session alone. */
    public String challenge() {
        return secretSealer.seal(SEALED_AS, RequestOrigin.current().session(), Long.toString(clock.millis()));
    }

    /** The id by which the device knows this passkey, in Base64url. */
    public String deviceId(SecondFactor passkey) {
        return BASE64.encodeToString(key(passkey).getCredentialId());
    }

    /** The passkey that the browser made; empty when its answer does not hold. */
    Optional<SecondFactor> made(String answer, String accountId, String label) {
        return checked(answer, () -> {
            RegistrationData data = Library.CHECKS.parseRegistrationResponseJSON(answer);
            CollectedClientData client = Objects.requireNonNull(data.getCollectedClientData());
            Library.CHECKS.verify(data, new RegistrationParameters(expected(client), null, true, true));
            AttestedCredentialData key = Objects.requireNonNull(Objects.requireNonNull(data.getAttestationObject())
                    .getAuthenticatorData()
                    .getAttestedCredentialData());
            SecondFactor passkey = new SecondFactor(
                    id(key.getCredentialId()),
                    accountId,
                    SecondFactor.Kind.PASSKEY,
                    label,
                    BASE64.encodeToString(Library.KEYS.convert(key)));
            passkey.use(challengedAt(client), clock.millis());
            return passkey;
        });
    }

    /** The stored passkey that gave this answer; each answer counts once. */
    Optional<SecondFactor> use(String answer) {
        return checked(answer, () -> Library.CHECKS.parseAuthenticationResponseJSON(answer))
                .flatMap(data -> Optional.ofNullable(data.getCredentialId())
                        .flatMap(bytes -> secondFactorRepository.lock(id(bytes)))
                        .filter(found -> found.kind() == SecondFactor.Kind.PASSKEY
                                && checked(answer, () -> verify(data, found)).orElse(false)));
    }

    private boolean verify(AuthenticationData data, SecondFactor passkey) {
        CollectedClientData client = Objects.requireNonNull(data.getCollectedClientData());
        CredentialRecordImpl known = new CredentialRecordImpl(
                new NoneAttestationStatement(),
                true,
                null,
                null,
                passkey.signatures(),
                key(passkey),
                new AuthenticationExtensionsAuthenticatorOutputs<>(),
                null,
                null,
                null);
        Library.CHECKS.verify(data, new AuthenticationParameters(expected(client), known, null, true, true));
        passkey.counted(known.getCounter());
        return passkey.use(challengedAt(client), clock.millis());
    }

    /** The challenge is taken from the answer; {@link #challengedAt} proves that it is ours. */
    private ServerProperty expected(CollectedClientData client) {
        return ServerProperty.builder()
                .origin(new Origin(site.origin()))
                .rpId(site.name())
                .challenge(client.getChallenge())
                .build();
    }

    private long challengedAt(CollectedClientData client) {
        long at = Long.parseLong(secretSealer.open(
                SEALED_AS,
                RequestOrigin.current().session(),
                BASE64.encodeToString(client.getChallenge().getValue())));
        if (clock.millis() - at > CHALLENGE_VALID.toMillis()) {
            throw new IllegalArgumentException("the challenge is too old");
        }
        return at;
    }

    private static AttestedCredentialData key(SecondFactor passkey) {
        return Library.KEYS.convert(Base64.getUrlDecoder().decode(passkey.material()));
    }

    private static String id(byte[] deviceId) {
        return SecretTokens.sha256(BASE64.encodeToString(deviceId));
    }

    /** The parsers throw exceptions of many kinds for a stranger's bytes. */
    private static <T> Optional<T> checked(String answer, Supplier<T> check) {
        try {
            return answer.length() > ANSWER_CHARACTERS_MAX ? Optional.empty() : Optional.of(check.get());
        } catch (RuntimeException refused) {
            LOG.log(
                    Level.INFO,
                    "the answer of a passkey was refused: {0}",
                    refused.getClass().getSimpleName());
            return Optional.empty();
        }
    }
}
