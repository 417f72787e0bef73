package com.jitrace.app.web.console.flow;

import com.jitrace.app.channel.flow.ChannelViewService;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.web.console.insight.FilterOption;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.text.Collator;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The choices of the filters on the page Channels. */
@Named
@RequestScoped
public class ChannelFilters {
    private final ChannelViewService channelViewService;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private ChannelViewService.@Nullable Choices choices;

    @Inject
    ChannelFilters(
            ChannelViewService channelViewService, PageAddress pageAddress, ConsolePageContext consolePageContext) {
        this.channelViewService = channelViewService;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    public List<FilterOption> periods() {
        return ChannelFilterParser.OTHER_DAYS.stream()
                .map(days -> new FilterOption(days.toString(), consolePageContext.say("time.days", days)))
                .toList();
    }

    public List<FilterOption> products() {
        return options(choices().products());
    }

    public List<FilterOption> partners() {
        return options(choices().partners());
    }

    /** The countries with checks, the regions with checks of the only or the chosen country, and the place in the address. */
    public List<FilterOption> places() {
        String chosen = pageAddress.text("place");
        List<String> countries = choices().places().stream()
                .map(AreaHierarchy::country)
                .distinct()
                .toList();
        Stream<String> regions = choices().places().stream()
                .filter(place ->
                        countries.size() == 1 || AreaHierarchy.country(place).equals(AreaHierarchy.country(chosen)));
        return Stream.concat(
                        Stream.concat(countries.stream(), regions),
                        Stream.of(chosen).filter(place -> !place.isEmpty()))
                .distinct()
                .map(code -> new FilterOption(
                        code, Regions.name(code, consolePageContext.text().language())))
                .sorted(Comparator.comparing(FilterOption::label, Collator.getInstance(consolePageContext.locale())))
                .toList();
    }

    private static List<FilterOption> options(List<ChannelViewService.Subject> subjects) {
        return subjects.stream()
                .map(one -> new FilterOption(one.id(), one.name()))
                .toList();
    }

    private ChannelViewService.Choices choices() {
        if (choices == null) {
            choices = channelViewService.choices(ChannelFilterParser.filter(pageAddress::text));
        }
        return choices;
    }
}
