package com.jitrace.app.web.console.insight;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.insight.stock.GoodsNameQueries;
import com.jitrace.app.organisation.partner.PartnerDirectory;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.console.list.SearchWords;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Narrows a filter's partners down by a search, where they are too many for its menu. */
@Named
@RequestScoped
public class PartnerFilter {
    private static final int OPTIONS_MAX = 50;

    private final GoodsNameQueries goodsNameQueries;
    private final PageAddress pageAddress;

    @Inject
    PartnerFilter(GoodsNameQueries goodsNameQueries, PageAddress pageAddress) {
        this.goodsNameQueries = goodsNameQueries;
        this.pageAddress = pageAddress;
    }

    public boolean needsSearch(List<FilterOption> options) {
        return options.size() > OPTIONS_MAX;
    }

    /** The chosen one, and the first that the parameter {@code who} finds. Partners get their numbers. */
    public List<FilterOption> shown(String parameter, List<FilterOption> options) {
        String chosen = pageAddress.text(parameter);
        Stream<FilterOption> first = Stream.concat(
                options.stream().filter(one -> one.value().equals(chosen)),
                found(options).limit(OPTIONS_MAX));
        return (needsSearch(options) ? first.distinct() : options.stream())
                .map(this::numbered)
                .toList();
    }

    private Stream<FilterOption> found(List<FilterOption> options) {
        String text = pageAddress.text("who");
        if (text.isEmpty()) {
            return options.stream();
        }
        PartnerDirectory directory = goodsNameQueries.directory();
        Map<String, FilterOption> byParty =
                options.stream().collect(Collectors.toMap(FilterOption::value, one -> one, (first, again) -> first));
        SearchWords words = SearchWords.of(text);
        return Stream.concat(
                directory
                        .search(text)
                        .flatMap(entry ->
                                Stream.ofNullable(byParty.get(entry.party().value()))),
                options.stream()
                        .filter(one -> directory.find(new PartyId(one.value())).isEmpty() && words.areIn(one.label())));
    }

    private FilterOption numbered(FilterOption option) {
        return goodsNameQueries
                .directory()
                .find(new PartyId(option.value()))
                .map(entry -> new FilterOption(
                        entry.party().value(), entry.asAddressee().label()))
                .orElse(option);
    }
}
