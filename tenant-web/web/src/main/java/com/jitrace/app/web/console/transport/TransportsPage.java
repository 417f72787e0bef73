package com.jitrace.app.web.console.transport;

import com.jitrace.app.geo.Cities;
import com.jitrace.app.geo.ImplausibleTravel;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.goods.transport.Transport;
import com.jitrace.app.goods.transport.TransportQueries;
import com.jitrace.app.goods.transport.VisibleTransport;
import com.jitrace.app.goods.transport.Waypoint;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.console.flow.TransportRouteMap;
import com.jitrace.app.web.console.insight.DisplayNameLookup;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.console.list.DatabasePagedListSource;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Lists transports, or shows one with its way. */
@Named
@RequestScoped
public class TransportsPage {
    private static final int POINTS_LISTED_MAX = 10;
    private static final int RANGES_SHOWN_MAX = 10;

    private @Nullable List<TransportQueries.TransportWay> chosen;
    private @Nullable List<TransportRouteMap> maps;

    private final TransportQueries transportQueries;
    private final DisplayNameLookup displayNameLookup;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private final Clock clock;

    @Inject
    TransportsPage(
            TransportQueries transportQueries,
            DisplayNameLookup displayNameLookup,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext,
            Clock clock) {
        this.transportQueries = transportQueries;
        this.displayNameLookup = displayNameLookup;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
        this.clock = clock;
    }

    public DatabasePagedListSource<Transport> rows() {
        return query -> ItemNumberRange.read(query.text())
                .filter(ItemNumberRange::isOne)
                .map(item -> transportQueries.of(ItemSet.of(item.ref(), item.first(), item.last())))
                .filter(found -> !found.isEmpty())
                .map(found -> ListRows.of(found, query))
                .orElseGet(() -> transportQueries.page(query).map(VisibleTransport::transport));
    }

    /** The one that the address names, or none. */
    public List<TransportQueries.TransportWay> chosen() {
        if (chosen == null) {
            chosen = transportQueries.readWay(pageAddress.text("transport")).stream()
                    .toList();
        }
        return chosen;
    }

    /** None before the first position. */
    public List<TransportRouteMap> maps() {
        if (maps == null) {
            maps = chosen().stream()
                    .filter(way -> !way.points().isEmpty())
                    .map(way -> TransportRouteMap.of(
                            way.points(), consolePageContext.text().language()))
                    .toList();
        }
        return maps;
    }

    public boolean isOnTheWay() {
        return chosen().stream().anyMatch(way -> way.seen().transport().endsAt() > clock.millis());
    }

    public boolean isChangeable() {
        return isOnTheWay() && chosen().getFirst().seen().mayChangeForwarder();
    }

    /** Whether the chosen transport is another party's watch. */
    public boolean isWatched() {
        return chosen().stream().anyMatch(way -> !way.seen().ownsWatch());
    }

    public String state(Transport transport) {
        return consolePageContext.say("transport.state." + transport.state(clock.millis()));
    }

    public List<Waypoint> newest() {
        return chosen().stream()
                .flatMap(way -> way.points().reversed().stream())
                .limit(POINTS_LISTED_MAX)
                .toList();
    }

    public String last(Transport transport) {
        return transport
                .last()
                .map(fix -> place(fix) + " · " + consolePageContext.minute(fix.at()))
                .orElseGet(() -> consolePageContext.say("transport.no-position"));
    }

    public String place(ImplausibleTravel.Fix fix) {
        Language language = consolePageContext.text().language();
        return Cities.nearest(fix.point().latitude(), fix.point().longitude())
                .map(city -> consolePageContext.say(
                        "transport.near", city.name(language), Regions.countryName(city.country(), language)))
                .orElseGet(() -> degrees(fix));
    }

    public String degrees(ImplausibleTravel.Fix fix) {
        return String.format(
                        Locale.ROOT,
                        "%.5f, %.5f",
                        fix.point().latitude(),
                        fix.point().longitude())
                + (fix.accuracy() == 0 ? "" : " ± " + fix.accuracy() + " m");
    }

    public String goods(ItemSet goods) {
        return goods.stretches().stream()
                .limit(RANGES_SHOWN_MAX)
                .map(some -> displayNameLookup.productOf(some.ref()) + " "
                        + consolePageContext.items(ItemRangeOrUnit.items(some.ref(), some.first(), some.last())
                                .toString()))
                .collect(Collectors.joining("; ", "", goods.stretches().size() > RANGES_SHOWN_MAX ? " …" : ""));
    }
}
