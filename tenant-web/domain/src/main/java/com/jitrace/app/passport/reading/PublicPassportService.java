package com.jitrace.app.passport.reading;

import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.passport.grant.PassportKeyLookup;
import com.jitrace.app.passport.subject.PassportGranularity;
import com.jitrace.app.passport.subject.PassportSubject;
import com.jitrace.app.passport.subject.PassportSubjectFinder;
import com.jitrace.app.passport.subject.ProductIdentifier;
import com.jitrace.app.passport.version.Passport;
import com.jitrace.app.passport.version.PassportAudience;
import com.jitrace.app.passport.version.PassportVersion;
import com.jitrace.app.passport.version.PassportVersionRepository;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.gateway.EntryProof;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Shows final versions to anybody. It asks for no pack, licence or account, because a passport outlives them all. */
@ApplicationScoped
public class PublicPassportService {
    /** The time that stands for the newest version. */
    public static final long NEWEST = Long.MAX_VALUE;

    private final Databases databases;
    private final PassportSubjectFinder passportSubjectFinder;
    private final PassportVersionRepository passportVersionRepository;
    private final ChainGateway chain;
    private final PassportKeyLookup passportKeyLookup;

    @Inject
    PublicPassportService(
            Databases databases,
            PassportSubjectFinder passportSubjectFinder,
            PassportVersionRepository passportVersionRepository,
            ChainGateway chain,
            PassportKeyLookup passportKeyLookup) {
        this.databases = databases;
        this.passportSubjectFinder = passportSubjectFinder;
        this.passportVersionRepository = passportVersionRepository;
        this.chain = chain;
        this.passportKeyLookup = passportKeyLookup;
    }

    /**
     * @param identifier what {@link ProductIdentifier#read} takes
     * @param at milliseconds since 1970, or {@link #NEWEST}
     * @param key of a grant, or ""
     */
    public PassportReadResult read(String identifier, long at, String key) {
        Optional<ProductIdentifier> named = ProductIdentifier.read(identifier);
        String code = named.map(ProductIdentifier::code).orElse("");
        return named.flatMap(passportSubjectFinder::find)
                .map(subject -> cut(subject, at, key))
                .orElseGet(() -> code.isEmpty()
                        ? new PassportReadResult.NoPassport()
                        : new PassportReadResult.UnknownCode(code));
    }

    private PassportReadResult cut(PassportSubject present, long at, String key) {
        PassportSubject subject = at == NEWEST ? present : passportSubjectFinder.at(present, at);
        Optional<PassportAudience> granted =
                key.isBlank() ? Optional.of(PassportAudience.PUBLIC) : passportKeyLookup.audience(key, subject);
        PassportAudience audience = granted.orElse(PassportAudience.PUBLIC);
        List<PassportVersion> layers = databases.readOnly(
                subject.brand(), () -> passportVersionRepository.finalAt(subject.keys(), at, audience));
        if (layers.isEmpty()) {
            return new PassportReadResult.NoPassport();
        }
        Passport passport = new Passport(subject, audience, layers);
        return granted.isPresent()
                ? new PassportReadResult.Shown(passport)
                : new PassportReadResult.KeyRefused(passport);
    }

    /** Whether this product, or any of its lots or items, has a passport. */
    public boolean hasAny(String gtin) {
        return passportSubjectFinder
                .find(new ProductIdentifier(gtin, "", ""))
                .filter(model -> databases.readOnly(
                        model.brand(),
                        () -> passportVersionRepository.hasAny(model.productId(), PassportGranularity.values())))
                .isPresent();
    }

    /** This version and those before it, newest first. */
    public List<PassportVersionRepository.Revision> history(Passport passport) {
        return databases.readOnly(
                passport.subject().brand(),
                () -> passportVersionRepository.history(
                        passport.subject().keys(), passport.newest().writtenAt()));
    }

    /** Empty until a published checkpoint covers the version. */
    public Optional<EntryProof> proof(PassportVersion version) {
        return version.anchor().leaf().flatMap(chain::proof);
    }

    /** The path of the item's passport page, if it has one. Cached, unless only lots or items of its product have versions. Call it outside a transaction. */
    public Optional<String> pageOf(IssuedItem item) {
        boolean exists = databases.readOnly(
                        item.brand(),
                        () -> passportVersionRepository.hasAny(item.productId(), PassportGranularity.values()))
                && (databases.readOnly(
                                item.brand(),
                                () -> passportVersionRepository.hasAny(item.productId(), PassportGranularity.MODEL))
                        || read(item.code().value(), NEWEST, "") instanceof PassportReadResult.Shown);
        return exists
                ? Optional.of(new ProductIdentifier(
                                item.gtin().value(), "", item.code().value())
                        .page())
                : Optional.empty();
    }
}
