package com.jitrace.app.consumer.verification;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.jitrace.app.consumer.resolver.DigitalLinkResolver;
import com.jitrace.app.goods.adoption.AdoptedBatchQueries;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.serial.LabelLink;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.goods.serial.SerialAdoption;
import com.jitrace.app.goods.serial.store.LinkedCodeRepository;
import com.jitrace.app.goods.serial.store.SerialAdoptionRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.sync.readmodel.ItemState;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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
    private final LinkedCodeRepository linkedCodeRepository;

    @Inject
    PublicSerialLookup(
            Databases databases,
            DigitalLinkResolver digitalLinkResolver,
            CodeLookup codeLookup,
            GuessableSerialVerdictService guessableSerialVerdictService,
            QueryCache cache,
            AdoptedBatchQueries adoptedBatchQueries,
            LinkedCodeRepository linkedCodeRepository) {
        this.linkedCodeRepository = linkedCodeRepository;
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

    /** The code of the item that carries the label of this verdict's item, which is then never released. */
    Optional<Code> carrier(Verdict verdict) {
        return verdict.item()
                .filter(item -> verdict.standing().status().equals(ItemState.ISSUED))
                .flatMap(codeLookup::carrier);
    }

    /** Whether any of the brand's labels without a GTIN can be guessed; empty if it has no such serials and no linked labels. */
    public Optional<Boolean> hasGuessableLabels(OrganisationId brand) {
        Stream<Boolean> ofLinks = databases
                .readOnly(
                        brand,
                        () -> Stream.of(LabelLink.RANDOM, LabelLink.GUESSABLE, LabelLink.HIDDEN)
                                .filter(link -> linkedCodeRepository.count(link) > 0)
                                .toList())
                .stream()
                .map(LabelLink.GUESSABLE::equals);
        return Stream.concat(weakestOf(brand, "").map(SerialAdoption::guessable).stream(), ofLinks)
                .reduce(Boolean::logicalOr);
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
