package com.jitrace.app.passport.reading;

import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.passport.grant.PassportKeys;
import com.jitrace.app.passport.subject.Granularity;
import com.jitrace.app.passport.subject.PassportSubject;
import com.jitrace.app.passport.subject.PassportSubjects;
import com.jitrace.app.passport.subject.ProductIdentifier;
import com.jitrace.app.passport.version.Audience;
import com.jitrace.app.passport.version.Passport;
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
public class ReadingPassports {
    /** The time that stands for the newest version. */
    public static final long NEWEST = Long.MAX_VALUE;

    private final Databases databases;
    private final PassportSubjects subjects;
    private final PassportVersionRepository passportVersionRepository;
    private final ChainGateway chain;
    private final PassportKeys keys;

    @Inject
    ReadingPassports(
            Databases databases,
            PassportSubjects subjects,
            PassportVersionRepository passportVersionRepository,
            ChainGateway chain,
            PassportKeys keys) {
        this.databases = databases;
        this.subjects = subjects;
        this.passportVersionRepository = passportVersionRepository;
        this.chain = chain;
        this.keys = keys;
    }

    /**
     * @param identifier what {@link ProductIdentifier#read} takes
     * @param at milliseconds since 1970, or {@link #NEWEST}
     * @param key of a grant, or ""
     */
    public PassportReading read(String identifier, long at, String key) {
        Optional<ProductIdentifier> named = ProductIdentifier.read(identifier);
        String code = named.map(ProductIdentifier::code).orElse("");
        return named.flatMap(subjects::find)
                .map(subject -> cut(subject, at, key))
                .orElseGet(() ->
                        code.isEmpty() ? new PassportReading.NoPassport() : new PassportReading.UnknownCode(code));
    }

    private PassportReading cut(PassportSubject subject, long at, String key) {
        Optional<Audience> granted = key.isBlank() ? Optional.of(Audience.PUBLIC) : keys.audience(key, subject);
        Audience audience = granted.orElse(Audience.PUBLIC);
        List<PassportVersion> layers = databases.readOnly(
                subject.brand(), () -> passportVersionRepository.finalAt(subject.keys(), at, audience));
        if (layers.isEmpty()) {
            return new PassportReading.NoPassport();
        }
        Passport passport = new Passport(subject, audience, layers);
        return granted.isPresent() ? new PassportReading.Shown(passport) : new PassportReading.KeyRefused(passport);
    }

    /** Whether this product, or any of its lots or items, has a passport. */
    public boolean hasAny(String gtin) {
        return subjects.find(new ProductIdentifier(gtin, "", ""))
                .filter(model -> databases.readOnly(
                        model.brand(), () -> passportVersionRepository.hasAny(model.productId(), Granularity.values())))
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
                        item.brand(), () -> passportVersionRepository.hasAny(item.productId(), Granularity.values()))
                && (databases.readOnly(
                                item.brand(),
                                () -> passportVersionRepository.hasAny(item.productId(), Granularity.MODEL))
                        || read(item.code().value(), NEWEST, "") instanceof PassportReading.Shown);
        return exists
                ? Optional.of(new ProductIdentifier(
                                item.gtin().value(), "", item.code().value())
                        .page())
                : Optional.empty();
    }
}
