package com.jitrace.app.goods.catalogue;

import com.jitrace.app.goods.media.PictureRepository;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Manages a brand's own text on the pages of its items, in several languages. */
@ApplicationScoped
public class BrandPresentationService {
    /**
     * The text for a consumer.
     *
     * @param language of the text; it differs from the consumer's when the brand has no text in that one
     */
    public record Shown(String language, BrandText text) {}

    /** This table says whether the brand hides the names of territories. */
    public static final String SETTINGS_TABLE = "brand_colour";

    private static final QueryCache.Query<BrandAppearance> LOOK = new QueryCache.Query<>(SETTINGS_TABLE);
    private static final QueryCache.Query<Map<String, BrandText>> WORDS = new QueryCache.Query<>("brand_words");

    private final Databases databases;
    private final CurrentUser user;
    private final Clock clock;

    private final QueryCache cache;
    private final BrandPresentationRepository brandPresentationRepository;
    private final PictureRepository pictureRepository;

    @Inject
    BrandPresentationService(
            Databases databases,
            CurrentUser user,
            Clock clock,
            QueryCache cache,
            BrandPresentationRepository brandPresentationRepository,
            PictureRepository pictureRepository) {
        this.cache = cache;
        this.databases = databases;
        this.user = user;
        this.clock = clock;
        this.brandPresentationRepository = brandPresentationRepository;
        this.pictureRepository = pictureRepository;
    }

    /** The signed-in brand's texts by language. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public Map<String, BrandText> all() {
        return all(user.required().organisation());
    }

    /** Stores the texts of some languages. When one has a fault, returns the keys of the texts that say what to correct, and stores nothing. */
    @Allowed(Role.BRAND_ADMIN)
    public List<String> keep(Map<String, BrandText> words) {
        List<String> faults = words.values().stream()
                .flatMap(text -> text.faults().stream())
                .distinct()
                .toList();
        if (!faults.isEmpty()) {
            return faults;
        }
        SignedInUser who = user.required();
        databases.inTransaction(who.organisation(), () -> {
            words.forEach((language, text) -> brandPresentationRepository.merge(
                    new BrandTextEntity(language, text, who.displayName(), clock.millis())));
            return true;
        });
        return List.of();
    }

    public BrandAppearance look(OrganisationId brand) {
        return databases.readOnly(brand, () -> cache.get(LOOK, List.of(), brandPresentationRepository::readLook));
    }

    /** The signed-in brand's. */
    public BrandAppearance look() {
        return look(user.required().organisation());
    }

    /** Makes an uploaded picture the logo; "" removes it. False if the brand has no picture with this hash. */
    @Allowed(Role.BRAND_ADMIN)
    public boolean keepLogo(String picture) {
        return databases.inTransaction(user.required().organisation(), () -> {
            if (!picture.isEmpty() && !pictureRepository.exists(picture)) {
                return false;
            }
            brandPresentationRepository.storeLogo(picture);
            return true;
        });
    }

    /** Stores its colours and order; the logo stays. */
    @Allowed(Role.BRAND_ADMIN)
    public void keep(BrandAppearance look) {
        OrganisationId brand = user.required().organisation();
        databases.inTransaction(brand, () -> {
            brandPresentationRepository.storeLook(look);
            return true;
        });
    }

    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public boolean hidesTerritories() {
        return databases.readOnly(user.required().organisation(), brandPresentationRepository::hidesTerritories);
    }

    /** Sets whether consumers' pages leave out the names of partners' territories. */
    @Allowed(Role.BRAND_ADMIN)
    public void hideTerritories(boolean hidden) {
        databases.inTransaction(user.required().organisation(), () -> {
            brandPresentationRepository.setTerritoryHidden(hidden);
            return true;
        });
    }

    /** A brand's text in the reader's language, or in another one that the brand has. */
    public Optional<Shown> read(OrganisationId brand, Texts reader) {
        return choose(all(brand), reader);
    }

    static Optional<Shown> choose(Map<String, BrandText> words, Texts reader) {
        List<String> filled = words.entrySet().stream()
                .filter(one -> !one.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .toList();
        return reader.pick(filled)
                .or(() -> Texts.in(Language.ENGLISH).pick(filled))
                .or(() -> filled.stream().findFirst())
                .map(tag -> new Shown(tag, words.getOrDefault(tag, BrandText.NONE)));
    }

    private Map<String, BrandText> all(OrganisationId brand) {
        return databases.readOnly(
                brand,
                () -> cache.get(WORDS, List.of(), () -> {
                    Map<String, BrandText> words = new TreeMap<>();
                    brandPresentationRepository.allWords().forEach(row -> words.put(row.language(), row.text()));
                    return Collections.unmodifiableMap(words);
                }));
    }
}
