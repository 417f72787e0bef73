package com.jitrace.app.web.console.flow;

import com.jitrace.app.channel.flow.ReadingChannels;
import com.jitrace.app.geo.Areas;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.web.console.insight.FilterOption;
import com.jitrace.app.web.console.layout.Here;
import com.jitrace.app.web.console.layout.Shell;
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
    private final ReadingChannels channels;
    private final Here here;
    private final Shell shell;
    private ReadingChannels.@Nullable Choices choices;

    @Inject
    ChannelFilters(ReadingChannels channels, Here here, Shell shell) {
        this.channels = channels;
        this.here = here;
        this.shell = shell;
    }

    public List<FilterOption> periods() {
        return ChannelAddress.OTHER_DAYS.stream()
                .map(days -> new FilterOption(days.toString(), shell.say("time.days", days)))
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
        String chosen = here.text("place");
        List<String> countries =
                choices().places().stream().map(Areas::country).distinct().toList();
        Stream<String> regions = choices().places().stream()
                .filter(place -> countries.size() == 1 || Areas.country(place).equals(Areas.country(chosen)));
        return Stream.concat(
                        Stream.concat(countries.stream(), regions),
                        Stream.of(chosen).filter(place -> !place.isEmpty()))
                .distinct()
                .map(code ->
                        new FilterOption(code, Regions.name(code, shell.text().language())))
                .sorted(Comparator.comparing(FilterOption::label, Collator.getInstance(shell.locale())))
                .toList();
    }

    private static List<FilterOption> options(List<ReadingChannels.Subject> subjects) {
        return subjects.stream()
                .map(one -> new FilterOption(one.id(), one.name()))
                .toList();
    }

    private ReadingChannels.Choices choices() {
        if (choices == null) {
            choices = channels.choices(ChannelAddress.filter(here::text));
        }
        return choices;
    }
}
