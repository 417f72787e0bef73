package com.jitrace.app.web.console.flow;

import com.jitrace.app.channel.flow.ChannelFilter;
import com.jitrace.app.channel.flow.ChannelTable;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Reads the filter from the address of the page or of its export. */
final class ChannelAddress {
    static final List<Integer> OTHER_DAYS = List.of(7, 90, 365);

    private ChannelAddress() {}

    /** @param parameter gives "" for a missing one */
    static ChannelFilter filter(UnaryOperator<String> parameter) {
        int days = OTHER_DAYS.stream()
                .filter(offered -> offered.toString().equals(parameter.apply("days")))
                .findFirst()
                .orElse(ChannelFilter.USUAL_DAYS);
        return new ChannelFilter(days, parameter.apply("product"), parameter.apply("with"), parameter.apply("place"));
    }

    static ChannelTable table(UnaryOperator<String> parameter) {
        return Stream.of(ChannelTable.values())
                .filter(table -> table.id().equals(parameter.apply("tab")))
                .findFirst()
                .orElse(ChannelTable.PLACES);
    }
}
