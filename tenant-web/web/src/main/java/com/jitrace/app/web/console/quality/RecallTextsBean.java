package com.jitrace.app.web.console.quality;

import com.jitrace.app.geo.Regions;
import com.jitrace.app.supply.recall.RecallMarketService;
import com.jitrace.app.supply.recall.RecallNotice;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.chain.entry.RecallScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a recall says in each language, beside its first words. A missing language is named, but never holds a recall up. */
@Named
@RequestScoped
public class RecallTextsBean {
    /** Stands for the language in the names of the fields whose language is chosen from a list. */
    private static final String FURTHER = "further";

    /** @param markets the countries that read it and have no words yet, or "" */
    public record LanguageRow(Language language, String markets) {}

    private final Map<List<RecallScope>, List<RecallMarketService.RecallMarket>> markets = new HashMap<>();
    private final RecallMarketService recallMarketService;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;

    @Inject
    RecallTextsBean(
            RecallMarketService recallMarketService, PageAddress pageAddress, ConsolePageContext consolePageContext) {
        this.recallMarketService = recallMarketService;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    /** Empty when a reason or remedy is missing or too long; a language needs both or none. */
    Optional<RecallNotice> notice(String reason, String remedy) {
        try {
            Map<String, RecallNotice> translations = new HashMap<>();
            RecallNotice first = new RecallNotice(reason.strip(), remedy.strip());
            if (!Language.CONSOLE.contains(firstLanguage())) {
                // its readers would otherwise get an English translation
                translations.put(firstLanguage().tag(), first);
            }
            for (String row : filledRows()) {
                translations.put(
                        languageOf(row)
                                .orElseThrow(IllegalArgumentException::new)
                                .tag(),
                        new RecallNotice(pageAddress.text("reason-" + row), pageAddress.text("remedy-" + row)));
            }
            return Optional.of(new RecallNotice(first.reason(), first.remedy(), translations));
        } catch (IllegalArgumentException incomplete) {
            return Optional.empty();
        }
    }

    private List<String> filledRows() {
        return pageAddress.texts("words-row").stream()
                .filter(row -> !(pageAddress.text("reason-" + row) + pageAddress.text("remedy-" + row)).isEmpty())
                .toList();
    }

    private Optional<Language> languageOf(String row) {
        return Language.ofTag(row.equals(FURTHER) ? pageAddress.text("language-further") : row);
    }

    public Language firstLanguage() {
        return Language.ofTag(pageAddress.text("language-first"))
                .orElse(consolePageContext.text().language());
    }

    /** The languages of the markets, then the console's and those that were filled in. */
    public List<LanguageRow> rows(List<RecallScope> scopes) {
        Map<Language, LanguageRow> rows = new LinkedHashMap<>();
        for (RecallMarketService.RecallMarket market : markets.computeIfAbsent(scopes, recallMarketService::of)) {
            rows.put(
                    market.language(),
                    new LanguageRow(
                            market.language(),
                            market.countries().stream()
                                    .map(code -> Regions.countryName(
                                            code, consolePageContext.text().language()))
                                    .collect(Collectors.joining(", "))));
        }
        Stream.concat(Language.CONSOLE.stream(), filledRows().stream().flatMap(row -> Language.ofTag(row).stream()))
                .forEach(language -> rows.putIfAbsent(language, new LanguageRow(language, "")));
        return List.copyOf(rows.values());
    }

    public boolean isLacking(LanguageRow row) {
        return !row.markets().isEmpty()
                && !row.language().equals(firstLanguage())
                && !filledRows().contains(row.language().tag());
    }

    /** The countries that this notice has no words for, or "". */
    String lacking(List<RecallScope> scopes, RecallNotice notice) {
        Set<String> written = recallMarketService.languagesOf(notice);
        return rows(scopes).stream()
                .filter(row ->
                        isLacking(row) && !written.contains(row.language().tag()))
                .map(LanguageRow::markets)
                .distinct()
                .collect(Collectors.joining(", "));
    }
}
