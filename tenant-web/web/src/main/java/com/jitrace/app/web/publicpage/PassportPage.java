package com.jitrace.app.web.publicpage;

import com.jitrace.app.goods.catalogue.BrandAppearance;
import com.jitrace.app.passport.reading.PassportTranslator;
import com.jitrace.app.passport.reading.PublicPassportService;
import com.jitrace.app.passport.subject.PassportGranularity;
import com.jitrace.app.passport.subject.ProductIdentifier;
import com.jitrace.app.passport.version.Passport;
import com.jitrace.app.passport.version.PassportAudience;
import com.jitrace.app.passport.version.PassportVersionRepository;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.MinuteFormat;
import com.jitrace.app.text.Texts;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What passport.jte shows.
 *
 * @param item the page of the item, for an item's passport
 * @param at the time that was asked for
 * @param key the accepted access key, which the page's forms send again; or ""
 */
public record PassportPage(
        Passport passport,
        Optional<ItemPage> item,
        List<PassportVersionRepository.Revision> history,
        Texts texts,
        PassportTranslator.PassportWords words,
        long at,
        String key,
        boolean keyRefused) {
    /** @param translation the brand's, which the proof does not cover; or "" */
    public record ShownField(String id, String label, String value, String translation, boolean closed) {
        public boolean isLink() {
            return value.matches("https://\\S+");
        }
    }

    public String title() {
        return words.label(passport.newest().schema().title(texts.language()));
    }

    /** The product comes first, as on the item's page. */
    public PageBand band() {
        return item.map(ItemPage::band)
                .orElseGet(() -> new PageBand(
                        BrandAppearance.PLAIN,
                        "",
                        passport.brandName(),
                        "",
                        passport.subject().productName(),
                        null,
                        ""));
    }

    /** None or one: the verdict of the item, if it warns. The passport of a recalled battery must not look like any other. */
    public List<VerdictCard> warning() {
        return item.filter(ItemPage::warns).map(ItemPage::card).stream().toList();
    }

    public String about() {
        ProductIdentifier named = passport.subject().identifier();
        return texts.say("passport.about." + named.granularity().id(), named.gtin(), named.lot(), named.code());
    }

    public boolean isOfItem() {
        return passport.subject().granularity() == PassportGranularity.ITEM;
    }

    public boolean isDated() {
        return at != PublicPassportService.NEWEST;
    }

    /** By their titles. */
    public Map<String, List<ShownField>> chapters() {
        Language language = texts.language();
        return passport.values().stream()
                .collect(Collectors.groupingBy(
                        one -> words.label(one.field().chapter(language)),
                        LinkedHashMap::new,
                        Collectors.mapping(this::shown, Collectors.toList())));
    }

    private ShownField shown(Passport.FieldValue one) {
        String value = one.field().shown(one.value(), texts.language());
        String translation = words.values().say(one.value(), texts);
        return new ShownField(
                one.field().id(),
                words.label(one.field().label(texts.language())),
                one.field().isChoice(one.value()) ? words.label(value) : value,
                translation.equals(one.value()) ? "" : translation,
                !PassportAudience.PUBLIC.reads(one.field().access()));
    }

    public String written() {
        return MinuteFormat.of(passport.newest().writtenAt());
    }

    public String name(PassportVersionRepository.Revision revision) {
        return MinuteFormat.of(revision.writtenAt()) + " · "
                + texts.say("passports.granularity." + revision.granularity().id());
    }

    /** Of the newest version. */
    public String address() {
        return passport.subject().identifier().page() + "?lang="
                + texts.language().tag();
    }

    /** The part of a query that keeps the time, or "". */
    public String sameTime() {
        return isDated() ? "&at=" + at : "";
    }

    public String itemAddress() {
        return passport.subject().identifier().path() + "?lang="
                + texts.language().tag();
    }

    public String proofAddress() {
        return "/api/v1/dpps/"
                + URLEncoder.encode(passport.subject().identifier().path().substring(1), StandardCharsets.UTF_8)
                + "/proofs?date=" + Instant.ofEpochMilli(passport.newest().writtenAt());
    }
}
