package com.jitrace.app.consumer.certificate;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.projection.CodeBatchIssuerRepository;
import com.jitrace.app.sync.readmodel.ItemOwnership;
import com.jitrace.app.sync.readmodel.OwnerHistoryQueries;
import com.jitrace.app.sync.readmodel.ReadModelCursorRepository;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Json;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;

/**
 * Says which credentials have ended or rest (W3C Bitstring Status List 1.0). A credential's bit is the place in the log of the entry that made its
 * owner, so the lists follow from the read model and nothing is stored for them.
 */
@ApplicationScoped
public class CredentialStatusListService {
    /** The smallest list that the standard allows. */
    static final int BITS = 131_072;

    private static final String REVOCATION = "revocation";
    private static final List<String> PURPOSES = List.of(REVOCATION, "suspension");

    private static final int LISTS_KEPT_MAX = 1_000;
    private static final Duration LIST_KEPT = Duration.ofMinutes(1);

    /** A list as of the last block that concerned its brand, so that a change shows at once. */
    private record Edition(String address, long height) {}

    private final Cache<Edition, byte[]> signed = Caffeine.newBuilder()
            .maximumSize(LISTS_KEPT_MAX)
            .expireAfterWrite(LIST_KEPT)
            .build();
    private final Databases databases;
    private final CodeBatchIssuerRepository codeBatchIssuerRepository;
    private final OwnerCertificateSigningKeys ownerCertificateSigningKeys;
    private final BaseUrl base;
    private final Clock clock;
    private final ReadModelCursorRepository readModelCursorRepository;
    private final OwnerHistoryQueries ownerHistoryQueries;

    @Inject
    CredentialStatusListService(
            Databases databases,
            CodeBatchIssuerRepository codeBatchIssuerRepository,
            OwnerCertificateSigningKeys ownerCertificateSigningKeys,
            BaseUrl base,
            Clock clock,
            ReadModelCursorRepository readModelCursorRepository,
            OwnerHistoryQueries ownerHistoryQueries) {
        this.databases = databases;
        this.codeBatchIssuerRepository = codeBatchIssuerRepository;
        this.ownerCertificateSigningKeys = ownerCertificateSigningKeys;
        this.base = base;
        this.clock = clock;
        this.readModelCursorRepository = readModelCursorRepository;
        this.ownerHistoryQueries = ownerHistoryQueries;
    }

    /** The value of a credential's {@code credentialStatus}. Its lists are secured like the credential itself. */
    Json entries(ItemOwnership owner, boolean jwt) {
        long leaf = owner.since().leafIndex();
        return new Json.Array(PURPOSES.stream()
                .<Json>map(purpose -> CanonicalJson.EMPTY
                        .with("type", "BitstringStatusListEntry")
                        .with("statusPurpose", purpose)
                        .with("statusListIndex", String.valueOf(leaf % BITS))
                        .with("statusListCredential", address(owner.since().ref(), purpose, leaf / BITS, jwt)))
                .toList());
    }

    /** A signed list; empty for an unknown batch or purpose. */
    public Optional<byte[]> list(BatchRef ref, String purpose, int number, boolean jwt) {
        if (!PURPOSES.contains(purpose) || number < 0 || !ref.value().matches("[0-9A-Z]{5}")) {
            return Optional.empty();
        }
        String address = address(ref, purpose, number, jwt);
        return codeBatchIssuerRepository.owner(ref).map(brand -> {
            Edition edition = new Edition(address, databases.readOnly(brand, readModelCursorRepository::height));
            return signed.get(
                            edition,
                            missing -> sign(brand, address, purpose, setBits(brand, ref, purpose, number), jwt))
                    .clone();
        });
    }

    private List<Integer> setBits(OrganisationId brand, BatchRef ref, String purpose, int number) {
        long first = (long) number * BITS;
        long last = first + BITS - 1;
        List<Long> leaves = databases.inTransaction(
                brand,
                () -> purpose.equals(REVOCATION)
                        ? ownerHistoryQueries.endedOwnerships(ref, first, last)
                        : ownerHistoryQueries.ownershipsOfStolenItems(ref, first, last));
        return leaves.stream().map(leaf -> (int) (leaf - first)).toList();
    }

    private byte[] sign(OrganisationId brand, String address, String purpose, List<Integer> set, boolean jwt) {
        CanonicalJson subject = CanonicalJson.EMPTY
                .with("type", "BitstringStatusList")
                .with("statusPurpose", purpose)
                .with("encodedList", encoded(set));
        CredentialIssuer issuer = ownerCertificateSigningKeys.forCredentials(brand);
        CanonicalJson list = issuer.credential("BitstringStatusListCredential", subject, clock.millis())
                .with("id", address);
        return jwt ? issuer.asJwt(list) : issuer.withProof(list);
    }

    private String address(BatchRef ref, String purpose, long number, boolean jwt) {
        return base + "/api/v1/certificates/status/" + ref + "/" + purpose + "/" + number + (jwt ? "?format=jwt" : "");
    }

    private static String encoded(List<Integer> set) {
        byte[] bits = new byte[BITS / Byte.SIZE];
        set.forEach(index -> bits[index / Byte.SIZE] |= (byte) (0x80 >> (index % Byte.SIZE)));
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
            out.write(bits);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return "u" + CredentialIssuer.base64url(packed.toByteArray());
    }
}
