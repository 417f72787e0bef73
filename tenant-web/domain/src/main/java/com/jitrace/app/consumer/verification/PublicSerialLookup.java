package com.jitrace.app.consumer.verification;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.jitrace.app.consumer.resolver.DigitalLinkResolver;
import com.jitrace.app.goods.adoption.AdoptedBatchQueries;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.goods.serial.SerialAdoption;
import com.jitrace.app.goods.serial.store.SerialAdoptionRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.QueryCache;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Looks up adopted serials for anybody: a random one leads to its code, and a guessable one only to its product. */
@ApplicationScoped
public class PublicSerialLookup {
    static final String ADOPTED = "serial.adopted";
    static final String GUESSABLE = "serial.guessable";

    private static final int GTINS_MAX = 10_000;

    private final Cache<String, OrganisationId> brands = Caffeine.newBuilder()
            .maximumSize(GTINS_MAX)
            .expireAfterWrite(Duration.ofMinutes(1))
            .build();
    private final Databases databases;
    private final DigitalLinkResolver digitalLinkResolver;
    private final CodeLookup codeLookup;
    private final GuessableSerialVerdictService guessableSerialVerdictService;
    private final QueryCache cache;
    private final AdoptedBatchQueries adoptedBatchQueries;

    @Inject
    PublicSerialLookup(
            Databases databases,
            DigitalLinkResolver digitalLinkResolver,
            CodeLookup codeLookup,
            GuessableSerialVerdictService guessableSerialVerdictService,
            QueryCache cache,
            AdoptedBatchQueries adoptedBatchQueries) {
        this.databases = databases;
        this.digitalLinkResolver = digitalLinkResolver;
        this.codeLookup = codeLookup;
        this.guessableSerialVerdictService = guessableSerialVerdictService;
        this.cache = cache;
        this.adoptedBatchQueries = adoptedBatchQueries;
    }

    private Optional<OrganisationId> brandOf(String gtin) {
        return Optional.ofNullable(brands.getIfPresent(gtin)).or(() -> {
            Optional<OrganisationId> found = digitalLinkResolver.brandOf(gtin);
            found.ifPresent(brand -> brands.put(gtin, brand));
            return found;
        });
    }

    public Optional<Code> code(String gtin, String serial) {
        return PrintedSerial.of(gtin, serial)
                .filter(PrintedSerial::hasGtin)
                .flatMap(printed -> brandOf(gtin).flatMap(brand -> codeLookup.readRandom(brand, printed)));
    }

    /** See {@link AdoptedBatchQueries#weakestOf}. */
    public Optional<SerialAdoption> weakestOf(OrganisationId brand, String gtin) {
        return databases.readOnly(
                brand,
                () -> cache.get(
                        SerialAdoptionRepository.WEAKEST, List.of(gtin), () -> adoptedBatchQueries.weakestOf(gtin)));
    }

    /**
     * The verdict on a text that led to no item; empty if the product has no adopted serials, or the text claims to be one of its brand's codes.
     *
     * @param unknown the verdict for a product whose serials are all random
     */
    Optional<Verdict> withoutItem(String gtin, Verdict unknown) {
        return brandOf(gtin)
                .flatMap(brand -> weakestOf(brand, gtin)
                        .filter(any -> Code.read(unknown.code())
                                .flatMap(codeLookup::issuer)
                                .filter(brand::equals)
                                .isEmpty())
                        .map(adoption -> adoption.guessable()
                                ? guessableSerialVerdictService.of(brand, adoption.productId(), unknown)
                                : unknown));
    }
}
