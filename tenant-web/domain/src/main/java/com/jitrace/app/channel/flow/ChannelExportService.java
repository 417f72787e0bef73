package com.jitrace.app.channel.flow;

import com.jitrace.app.geo.Regions;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.table.CsvLineWriter;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Writes a table of the page Channels as CSV. The tables are sums that the page reads whole, so this is no job. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
public class ChannelExportService {
    /** Without it Excel does not read the file as UTF-8. */
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private final ChannelViewService channelViewService;

    @Inject
    ChannelExportService(ChannelViewService channelViewService) {
        this.channelViewService = channelViewService;
    }

    public String csv(ChannelTableKind table, ChannelMapFilter filter, Language language) {
        Texts texts = Texts.in(language);
        Stream<String> header = Stream.of(columns(table).split(" ")).map(column -> texts.say("flows.column." + column));
        return BYTE_ORDER_MARK
                + CsvLineWriter.of(header.toList())
                + String.join("", lines(table, filter, texts).toList());
    }

    private static String columns(ChannelTableKind table) {
        return switch (table) {
            case PLACES -> "place code checks named guessed outside outside-guessed";
            case CITIES -> "city city-code checks named guessed outside outside-guessed";
            case FLOWS -> "from from-code to to-code outside outside-guessed";
            case CITY_FLOWS -> "origin origin-code to to-code outside outside-guessed";
            case PARTNERS -> "partner outside outside-guessed placed percent top-places alerts";
            case DAYS -> "day checks named guessed outside outside-guessed";
        };
    }

    private Stream<String> lines(ChannelTableKind table, ChannelMapFilter filter, Texts texts) {
        return switch (table) {
            case PLACES, CITIES ->
                (table == ChannelTableKind.PLACES
                                ? channelViewService.places(filter)
                                : channelViewService.cities(filter))
                        .stream()
                                .map(sum -> line(
                                        List.of(place(sum.place(), texts), sum.place()), sum.checks(), sum.outside()));
            case FLOWS, CITY_FLOWS ->
                (table == ChannelTableKind.FLOWS
                                ? channelViewService.flows(filter)
                                : channelViewService.cityFlows(filter))
                        .stream()
                                .map(flow -> line(
                                        place(flow.from(), texts),
                                        flow.from(),
                                        place(flow.to(), texts),
                                        flow.to(),
                                        flow.outside().items(),
                                        flow.outside().guessed()));
            case PARTNERS ->
                channelViewService.partners(filter).stream()
                        .map(rank -> line(
                                rank.name(),
                                rank.outside().items(),
                                rank.outside().guessed(),
                                rank.placedItems(),
                                rank.percent(),
                                rank.topAreas().stream()
                                        .map(code -> place(code, texts))
                                        .collect(Collectors.joining("; ")),
                                rank.openAlerts()));
            case DAYS ->
                channelViewService.days(filter).stream()
                        .map(sum -> line(List.of(sum.day().toString()), sum.checks(), sum.outside()));
        };
    }

    private static String place(String code, Texts texts) {
        return code.isEmpty() ? texts.say("flows.no-place") : Regions.name(code, texts.language());
    }

    private static String line(List<String> names, CheckCounts checks, OutOfTerritoryItems outside) {
        Stream<String> numbers = LongStream.of(
                        checks.all(), checks.named(), checks.guessed(), outside.items(), outside.guessed())
                .mapToObj(Long::toString);
        return CsvLineWriter.of(Stream.concat(names.stream(), numbers).toList());
    }

    private static String line(Object... cells) {
        return CsvLineWriter.of(Stream.of(cells).map(Object::toString).toList());
    }
}
