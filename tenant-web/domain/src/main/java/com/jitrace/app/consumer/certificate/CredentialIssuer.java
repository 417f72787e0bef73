package com.jitrace.app.consumer.certificate;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.signing.SecretKey;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;

/** Signs W3C Verifiable Credentials 2.0 with a brand's key on the chain. The issuer is that key as {@code did:key}, so a check needs no network. */
record CredentialIssuer(String name, SecretKey key) {
    private static final List<String> CONTEXT =
            List.of("https://www.w3.org/ns/credentials/v2", "https://www.w3.org/ns/credentials/undefined-terms/v2");
    private static final String BASE58 = "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz";
    private static final byte[] ED25519_MULTICODEC = {(byte) 0xed, 1};
    private static final String DID = "did:key:";

    static String did(byte[] publicKey) {
        return DID + multibase(joined(ED25519_MULTICODEC, publicKey));
    }

    CanonicalJson credential(String type, CanonicalJson subject, long now) {
        return CanonicalJson.EMPTY
                .with("@context", CONTEXT)
                .with("type", List.of("VerifiableCredential", type))
                .with(
                        "issuer",
                        CanonicalJson.EMPTY
                                .with("id", did(key.publicKey().raw()))
                                .with("name", name))
                .with("validFrom", time(now))
                .with("credentialSubject", subject);
    }

    /** Data Integrity EdDSA Cryptosuites 1.0, 3.3: eddsa-jcs-2022. */
    byte[] withProof(CanonicalJson credential) {
        CanonicalJson options = CanonicalJson.EMPTY
                .with("@context", CONTEXT)
                .with("type", "DataIntegrityProof")
                .with("cryptosuite", "eddsa-jcs-2022")
                .with("created", credential.text("validFrom"))
                .with("proofPurpose", "assertionMethod")
                .with("verificationMethod", method());
        byte[] signature = key.sign(joined(
                Hash.over(options.canonical()).bytes(),
                Hash.over(credential.canonical()).bytes()));
        return credential
                .with("proof", options.with("proofValue", multibase(signature)))
                .canonical();
    }

    /** Securing Verifiable Credentials using JOSE and COSE, 3.1.1. */
    byte[] asJwt(CanonicalJson credential) {
        CanonicalJson header = CanonicalJson.EMPTY
                .with("alg", "EdDSA")
                .with("typ", "vc+jwt")
                .with("cty", "vc")
                .with("kid", method());
        String signed = base64url(header.canonical()) + "." + base64url(credential.canonical());
        return (signed + "." + base64url(key.sign(signed.getBytes(StandardCharsets.US_ASCII))))
                .getBytes(StandardCharsets.US_ASCII);
    }

    private String method() {
        String did = did(key.publicKey().raw());
        return did + "#" + did.substring(DID.length());
    }

    static String time(long millis) {
        return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS).toString();
    }

    static String base64url(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    static String multibase(byte[] bytes) {
        BigInteger base = BigInteger.valueOf(BASE58.length());
        StringBuilder digits = new StringBuilder();
        for (BigInteger rest = new BigInteger(1, bytes); rest.signum() > 0; rest = rest.divide(base)) {
            digits.append(BASE58.charAt(rest.mod(base).intValue()));
        }
        for (int i = 0; i < bytes.length && bytes[i] == 0; i++) {
            digits.append(BASE58.charAt(0));
        }
        return "z" + digits.reverse();
    }

    private static byte[] joined(byte[] first, byte[] second) {
        return ByteBuffer.allocate(first.length + second.length)
                .put(first)
                .put(second)
                .array();
    }
}
