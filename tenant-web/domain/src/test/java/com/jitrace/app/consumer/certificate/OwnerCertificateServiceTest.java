package com.jitrace.app.consumer.certificate;

import static com.jitrace.app.consumer.ownership.TestOwner.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.ownership.OwnerRequestRefusalReason;
import com.jitrace.app.consumer.ownership.TestOwner;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.text.Language;
import com.jitrace.chain.entry.OwnerSignedStatement;
import com.jitrace.chain.merkle.Hash;
import jakarta.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

class OwnerCertificateServiceTest {
    private final TestApplication application = TestApplication.running();
    private final OwnerCertificateService ownerCertificateService = application.the(OwnerCertificateService.class);

    @Test
    void aCredentialRestsWhileTheItemIsStolenAndEndsWithTheHandOver() throws IOException {
        TestOwner owner = TestOwner.withAnItem();
        assertThat(ownerCertificateService.certify(
                        owner.item(), owner.another().request("certificate", "json"), Language.ENGLISH))
                .isEqualTo(OwnerRequestRefusalReason.SIGNATURE.answer());
        byte[] file = done(
                ownerCertificateService.certify(owner.item(), owner.request("certificate", "json"), Language.ENGLISH));
        assertThat(setIn(file)).isEmpty();
        assertThat(ownerCertificateService
                        .check(Hash.over(file).hex())
                        .orElseThrow()
                        .holds())
                .isTrue();

        done(owner.say(OwnerSignedStatement.Kind.STOLEN));
        assertThat(setIn(file)).containsExactly("suspension");

        done(owner.say(OwnerSignedStatement.Kind.FOUND));
        owner.presentTo(owner.another());
        assertThat(setIn(file)).containsExactly("revocation");
        assertThat(ownerCertificateService
                        .check(Hash.over(file).hex())
                        .orElseThrow()
                        .holds())
                .isFalse();
    }

    @Test
    void onlyTheNewestCertificatesOfAnOwnerAreRemembered() {
        TestOwner owner = TestOwner.withAnItem();
        List<String> hashes = new ArrayList<>();
        for (int i = 0; i <= OwnerCertificateService.REMEMBERED_FILES_MAX; i++) {
            application.clock().move(Duration.ofSeconds(1));
            hashes.add(Hash.over(done(ownerCertificateService.certify(
                            owner.item(), owner.request("certificate", "json"), Language.ENGLISH)))
                    .hex());
        }

        assertThat(ownerCertificateService.check(hashes.get(0))).isEmpty();
        assertThat(ownerCertificateService.check(hashes.get(1))).isPresent();
        assertThat(ownerCertificateService.check(hashes.getLast())).isPresent();
    }

    /** The purposes of the lists in which the credential's bit is set. */
    private List<String> setIn(byte[] credential) throws IOException {
        List<String> purposes = new ArrayList<>();
        for (JsonObject status :
                json(credential).getJsonArray("credentialStatus").getValuesAs(JsonObject.class)) {
            String[] path = status.getString("statusListCredential")
                    .replaceFirst(".*/status/", "")
                    .split("/");
            String list = json(application
                            .the(CredentialStatusListService.class)
                            .list(new BatchRef(path[0]), path[1], Integer.parseInt(path[2]), false)
                            .orElseThrow())
                    .getJsonObject("credentialSubject")
                    .getString("encodedList");
            byte[] bits = new GZIPInputStream(
                            new ByteArrayInputStream(Base64.getUrlDecoder().decode(list.substring(1))))
                    .readAllBytes();
            if (new BigInteger(1, bits)
                    .testBit(CredentialStatusListService.BITS
                            - 1
                            - Integer.parseInt(status.getString("statusListIndex")))) {
                purposes.add(status.getString("statusPurpose"));
            }
        }
        return purposes;
    }

    private static JsonObject json(byte[] bytes) {
        return JsonFactory.read(new String(bytes, StandardCharsets.UTF_8));
    }

    /** The examples of draft-msporny-base58. */
    @Test
    void base58KeepsLeadingZeros() {
        assertThat(CredentialIssuer.multibase("Hello World!".getBytes(StandardCharsets.US_ASCII)))
                .isEqualTo("z2NEpo7TZRRrLZSi2U");
        assertThat(CredentialIssuer.multibase(HexFormat.of().parseHex("0000287fb4cd")))
                .isEqualTo("z11233QC4");
    }
}
