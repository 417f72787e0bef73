package com.jitrace.app.web.console.flow;

import com.jitrace.app.channel.flow.ChannelMapFilter;
import com.jitrace.app.channel.flow.ChannelTableKind;
import com.jitrace.app.identifier.ProductId;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Reads the filter from the address of the page or of its export. */
final class ChannelFilterParser {
    static final List<Integer> OTHER_DAYS = List.of(7, 90, 365);

    private ChannelFilterParser() {}

    /** @param parameter gives "" for a missing one */
    static ChannelMapFilter filter(UnaryOperator<String> parameter) {
        int days = OTHER_DAYS.stream()
                .filter(offered -> offered.toString().equals(parameter.apply("days")))
                .findFirst()
                .orElse(ChannelMapFilter.USUAL_DAYS);
        return new ChannelMapFilter(
                days, new ProductId(parameter.apply("product")), parameter.apply("with"), parameter.apply("place"));
    }

    static ChannelTableKind table(UnaryOperator<String> parameter) {
        return Stream.of(ChannelTableKind.values())
                .filter(table -> table.id().equals(parameter.apply("tab")))
                .findFirst()
                .orElse(ChannelTableKind.PLACES);
    }
}
