package com.jitrace.app.consumer.certificate;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.app.organisation.key.OrganisationKeyRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.pdf.PdfSigner;
import com.jitrace.chain.signing.SecretKey;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.generators.HKDFBytesGenerator;
import org.bouncycastle.crypto.params.HKDFParameters;

/** The keys with which a brand signs certificates. Both come from its key on the chain, so a backup needs nothing more. */
@ApplicationScoped
public class OwnerCertificateSigningKeys {
    private static final byte[] PDF_USE = "jitrace/v1/pdf".getBytes(StandardCharsets.US_ASCII);

    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final Keyring keyring;
    private final OrganisationKeyRepository organisationKeyRepository;

    @Inject
    OwnerCertificateSigningKeys(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            Keyring keyring,
            OrganisationKeyRepository organisationKeyRepository) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.keyring = keyring;
        this.organisationKeyRepository = organisationKeyRepository;
    }

    CredentialIssuer forCredentials(OrganisationId brand) {
        return new CredentialIssuer(name(brand), SecretKey.ofSeed(seed(brand)));
    }

    PdfSigner forPdfs(OrganisationId brand) {
        HKDFBytesGenerator hkdf = new HKDFBytesGenerator(new SHA256Digest());
        hkdf.init(new HKDFParameters(seed(brand), new byte[0], PDF_USE));
        byte[] derived = new byte[SecretKey.SEED_BYTES];
        hkdf.generateBytes(derived, 0, derived.length);
        return new PdfSigner(name(brand), derived);
    }

    private String name(OrganisationId brand) {
        return organisationDirectory.find(brand).orElseThrow().name();
    }

    private byte[] seed(OrganisationId brand) {
        PartyId party = organisationDirectory.ownParty(brand).orElseThrow().id();
        return databases.inTransaction(
                brand,
                () -> keyring.seed(
                        brand, organisationKeyRepository.findPartyKey(party).orElseThrow()));
    }
}
