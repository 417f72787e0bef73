package com.jitrace.app.consumer.certificate;

import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.consumer.ownership.OwnableItemFinder;
import com.jitrace.app.consumer.ownership.OwnerRequestRefusalReason;
import com.jitrace.app.consumer.ownership.OwnerRequestResult;
import com.jitrace.app.consumer.ownership.SignedOwnerRequest;
import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.limit.MemoryWorkSlots;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.ItemOwnership;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;

/** Gives an owner a certificate, and remembers the file's hash, so that a later check needs no upload and reads no stranger's PDF. */
@ApplicationScoped
public class OwnerCertificateService {
    /** For one ownership of an item, so that no owner can displace the certificates of another. */
    static final int REMEMBERED_FILES_MAX = 100;

    private static final long WAIT_MILLIS_MAX = 10_000;
    private static final MemoryWorkSlots SLOTS = new MemoryWorkSlots("certificates", 1, WAIT_MILLIS_MAX);

    /** The forms that an owner can ask for, with their media types. */
    public static final Map<String, String> FORMS =
            Map.of("pdf", "application/pdf", "json", "application/vc", "jwt", "application/vc+jwt");

    /** @param holds whether the owner for whom it was made still has the item */
    public record KnownCertificate(OwnableItem item, boolean holds) {}

    private final Databases databases;
    private final OwnableItemFinder ownableItemFinder;
    private final OwnerCertificateSigningKeys ownerCertificateSigningKeys;
    private final OwnerCertificatePdf ownerCertificatePdf;
    private final CredentialStatusListService credentialStatusListService;
    private final OwnerCertificateRepository ownerCertificateRepository;

    @Inject
    OwnerCertificateService(
            Databases databases,
            OwnableItemFinder ownableItemFinder,
            OwnerCertificateSigningKeys ownerCertificateSigningKeys,
            OwnerCertificatePdf ownerCertificatePdf,
            CredentialStatusListService credentialStatusListService,
            OwnerCertificateRepository ownerCertificateRepository) {
        this.databases = databases;
        this.ownableItemFinder = ownableItemFinder;
        this.ownerCertificateSigningKeys = ownerCertificateSigningKeys;
        this.ownerCertificatePdf = ownerCertificatePdf;
        this.credentialStatusListService = credentialStatusListService;
        this.ownerCertificateRepository = ownerCertificateRepository;
    }

    /** @param request its subject is one of the {@link #FORMS} */
    public OwnerRequestResult<byte[]> certify(OwnableItem item, SignedOwnerRequest request, Language language) {
        return item.askedBy("certificate", request, SignedOwnerRequest.VALID_MAX)
                .then(owner -> write(item, owner, request.subject(), language)
                        .then(file -> databases.inControlTransaction(() -> {
                            ownerCertificateRepository.remember(item, owner, file);
                            return OwnerRequestResult.of(file);
                        })));
    }

    private OwnerRequestResult<byte[]> write(OwnableItem item, ItemOwnership owner, String form, Language language) {
        OrganisationId brand = item.issued().brand();
        if (!FORMS.containsKey(form)) {
            return OwnerRequestRefusalReason.WORDS.answer();
        } else if (form.equals("pdf")) {
            return SLOTS.work(() -> ownerCertificatePdf
                    .draw(item, owner, Texts.in(language))
                    .then(pdf -> OwnerRequestResult.of(
                            ownerCertificateSigningKeys.forPdfs(brand).sign(pdf, Instant.ofEpochMilli(item.now())))));
        }
        CredentialIssuer issuer = ownerCertificateSigningKeys.forCredentials(brand);
        CanonicalJson credential = issuer.credential("OwnershipCredential", subject(item, owner), item.now())
                .with("credentialStatus", credentialStatusListService.entries(owner, form.equals("jwt")));
        return OwnerRequestResult.of(form.equals("jwt") ? issuer.asJwt(credential) : issuer.withProof(credential));
    }

    private static CanonicalJson subject(OwnableItem item, ItemOwnership owner) {
        return CanonicalJson.EMPTY
                .with("id", CredentialIssuer.did(Base64.getDecoder().decode(owner.key())))
                .with("certificate", owner.certificate())
                .with("backing", owner.registration().backing())
                .with("chain", item.chain())
                .with("item", item.id())
                .with("entry", owner.since().entry())
                .with("gtin", item.issued().gtin().value())
                .with("code", item.verdict().code())
                .withText("product", item.verdict().productAsReleased().map(ProductData::name))
                .with("state", item.verdict().state().name())
                .with("heldSince", CredentialIssuer.time(owner.since().blockTime()));
    }

    /** Empty unless a file with this SHA-256 was given out here. */
    public Optional<KnownCertificate> check(String sha256) {
        return databases.inControlTransaction(() -> ownerCertificateRepository.findByHash(sha256)).stream()
                .findFirst()
                .flatMap(row -> ownableItemFinder
                        .findStored(row.getKey())
                        .map(item -> new KnownCertificate(item, item.isOwnedSince(row.getValue()))));
    }
}
