package com.jitrace.app.web.console.trace;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.supply.trace.ItemStateCounts;
import com.jitrace.app.supply.trace.Trace;
import com.jitrace.app.supply.trace.TraceAffectedItemCountService;
import com.jitrace.app.supply.trace.TraceNode;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.web.console.insight.DisplayNameLookup;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Words the states of items: "5 sold (Hamburg 3, Bavaria 2), 95 at Nordlicht, 400 not released". */
@RequestScoped
class ItemStateWording {
    private final DisplayNameLookup displayNameLookup;
    private final ConsolePageContext consolePageContext;
    private final TraceAffectedItemCountService traceAffectedItemCountService;
    private @Nullable Map<Integer, TraceAffectedItemCountService.Warning> warnings;

    @Inject
    ItemStateWording(
            DisplayNameLookup displayNameLookup,
            ConsolePageContext consolePageContext,
            TraceAffectedItemCountService traceAffectedItemCountService) {
        this.displayNameLookup = displayNameLookup;
        this.consolePageContext = consolePageContext;
        this.traceAffectedItemCountService = traceAffectedItemCountService;
    }

    /** How many items of a stop are held or recalled. A request has one trace, whose warnings are read once. */
    TraceAffectedItemCountService.Warning warning(Trace trace, TraceNode node) {
        if (warnings == null) {
            warnings = traceAffectedItemCountService.of(trace);
        }
        return warnings.getOrDefault(node.id(), new TraceAffectedItemCountService.Warning(0, 0, 0));
    }

    String of(ItemStateCounts standings) {
        if (standings.all().size() == 1) {
            ItemStateCounts.Standing one = standings.all().get(0);
            return one.addressee().isEmpty()
                    ? consolePageContext.say("status." + one.status())
                    : consolePageContext.say("trace.on-the-way");
        }
        return sentence(standings.all(), consolePageContext::say, displayNameLookup::party, displayNameLookup::region);
    }

    /** The same with the party that has the items, also if they are all alike. */
    String withHolder(ItemStateCounts standings) {
        return sentence(standings.all(), consolePageContext::say, displayNameLookup::party, displayNameLookup::region);
    }

    /** Gives a text with its arguments. */
    interface Saying {
        String say(String key, Object... values);
    }

    /** Items with the same state and party. */
    private record Group(String how, PartyId party) {}

    /** First the sold items, then those with a holder, then the rest; each part with its number. */
    static String sentence(
            List<ItemStateCounts.Standing> all,
            Saying saying,
            Function<PartyId, String> party,
            Function<String, String> region) {
        List<String> parts = new ArrayList<>();
        List<ItemStateCounts.Standing> sold =
                all.stream().filter(one -> one.status().equals(ItemState.SOLD)).toList();
        if (!sold.isEmpty()) {
            String places = sold.stream()
                    .map(one -> saying.say("trace.standing.place", region.apply(one.place()), one.items()))
                    .collect(Collectors.joining(saying.say("trace.comma")));
            parts.add(saying.say(
                    "trace.standing.sold",
                    sold.stream().mapToLong(ItemStateCounts.Standing::items).sum(),
                    places));
        }
        Map<Group, Long> others = new LinkedHashMap<>();
        all.stream()
                .filter(one -> !one.status().equals(ItemState.SOLD))
                .forEach(one -> others.merge(group(one), one.items(), Long::sum));
        others.forEach((group, items) ->
                parts.add(saying.say("trace.standing." + group.how(), items, party.apply(group.party()))));
        return String.join(saying.say("trace.comma"), parts);
    }

    private static Group group(ItemStateCounts.Standing one) {
        if (!one.status().equals(ItemState.RELEASED)) {
            return new Group(one.status().isEmpty() ? "untold" : one.status(), PartyId.NONE);
        }
        return one.addressee().isEmpty() ? new Group("held", one.custodian()) : new Group("under-way", one.addressee());
    }
}
