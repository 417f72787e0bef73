package com.jitrace.app.web.console.flow;

import com.jitrace.app.channel.flow.CheckCounts;
import com.jitrace.app.channel.flow.OutOfTerritoryGoodsFlow;
import com.jitrace.app.channel.flow.OutOfTerritoryItems;
import com.jitrace.app.channel.flow.PlaceCheckTotal;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.MapOutline;
import com.jitrace.app.geo.MapOutline.Box;
import com.jitrace.app.geo.MapOutlines;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.text.Texts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lays out the {@link ChannelMap} of one view. */
final class MapDrawing {
    private static final int SHADES = 5;
    private static final int ARROWS_MAX = 12;
    private static final int LABELS_MAX = 40;
    private static final int VISIBLE_PIXELS_MIN = 9;
    private static final int LABEL_HEIGHT_PIXELS = 13;
    private static final int LABEL_BELOW_PIXELS = 14;
    private static final double BEND = 0.2;
    private static final double ARROW_PIXELS_MIN = 1.5;
    private static final double ARROW_PIXELS_MAX = 5;
    /** The map of a province is narrower. */
    private static final int INSET_FROM_WIDTH_UNITS = 5_000;

    private static final Box SOUTH_CHINA_SEA = new Box(28_600, 15_400, 30_300, 17_750);

    private final MapViewport view;
    private final Texts texts;
    /** The regions or cities in sight that have checks, the one with most first. */
    private final Map<String, PlaceCheckTotal> sums = new LinkedHashMap<>();

    private final List<MapOutline> checked = new ArrayList<>();
    private final List<ChannelMap.Shade> shades;

    private MapDrawing(MapViewport view, List<PlaceCheckTotal> places, Texts texts) {
        this.view = view;
        this.texts = texts;
        for (PlaceCheckTotal sum : places) {
            outline(sum.place()).filter(view::shows).ifPresent(outline -> {
                sums.put(sum.place(), sum);
                checked.add(outline);
            });
        }
        this.shades = shades(sums.values().stream()
                .mapToLong(sum -> sum.checks().all())
                .max()
                .orElse(0));
    }

    /** A country has a path only on the map of the world. */
    private static Optional<MapOutline> outline(String place) {
        return MapOutlines.find(place)
                .map(found -> MapOutlines.world().stream()
                        .filter(country -> country.code().equals(place))
                        .findFirst()
                        .map(country ->
                                new MapOutline(place, found.kind(), found.x(), found.y(), found.box(), country.path()))
                        .orElse(found));
    }

    /** Empty while no check has a place. */
    static Optional<ChannelMap> of(List<PlaceCheckTotal> places, List<OutOfTerritoryGoodsFlow> flows, Texts texts) {
        return MapViewport.of(places, flows).map(view -> new MapDrawing(view, places, texts).draw(flows));
    }

    /** The cities of one region as dots, with the flows that end there. */
    static Optional<ChannelMap> ofRegion(
            String region, List<PlaceCheckTotal> cities, List<OutOfTerritoryGoodsFlow> flows, Texts texts) {
        return MapViewport.ofRegion(region, cities).map(view -> new MapDrawing(view, cities, texts).draw(flows));
    }

    private ChannelMap draw(List<OutOfTerritoryGoodsFlow> flows) {
        List<MapOutline> parts = view.countries().stream()
                .flatMap(country -> MapOutlines.of(country).stream())
                .filter(view::shows)
                .toList();
        String atSea = parts.stream()
                .filter(part -> part.kind() == MapOutline.Kind.AT_SEA)
                .map(MapOutline::path)
                .collect(Collectors.joining());
        boolean inset = view.countries().getFirst().equals("CN")
                && view.box().bottom() < SOUTH_CHINA_SEA.bottom()
                && view.box().width() > INSET_FROM_WIDTH_UNITS;
        return new ChannelMap(
                MapViewport.viewBox(view.box()),
                MapOutlines.world().stream()
                        .filter(view::shows)
                        .map(MapOutline::path)
                        .toList(),
                areas(parts),
                atSea,
                inset ? MapViewport.viewBox(SOUTH_CHINA_SEA) : "",
                checked.reversed().stream()
                        .filter(region ->
                                isSmall(region) || !view.countries().contains(MapViewport.country(region.code())))
                        .map(region -> new ChannelMap.Dot(view.x(region), view.y(region), style(region), title(region)))
                        .toList(),
                arrows(flows),
                labels(),
                shades);
    }

    /** Regions lie over their countries, districts over their regions, and marked borders over those of the neighbours. */
    private List<ChannelMap.Area> areas(List<MapOutline> parts) {
        return Stream.concat(
                        checked.stream().filter(one -> one.kind() == MapOutline.Kind.COUNTRY && !isSmall(one)),
                        parts.stream().filter(this::isDrawn))
                .sorted(Comparator.comparing(MapOutline::kind)
                        .thenComparing(part -> sum(part).outside().items() > 0)
                        .thenComparing(part -> sums.containsKey(part.code())))
                .map(part -> new ChannelMap.Area(part.code(), part.path(), style(part), title(part)))
                .toList();
    }

    /** A region without checks must not hide those of its whole country. */
    private boolean isDrawn(MapOutline part) {
        return switch (part.kind()) {
            case REGION -> sums.containsKey(part.code()) || !sums.containsKey(AreaHierarchy.country(part.code()));
            case DISTRICT -> sums.containsKey(part.code());
            case COUNTRY, AT_SEA -> false;
        };
    }

    private boolean isSmall(MapOutline region) {
        return region.path().isEmpty()
                || Math.max(region.box().width(), region.box().height()) * view.pixelsPerUnit() < VISIBLE_PIXELS_MIN;
    }

    private PlaceCheckTotal sum(MapOutline region) {
        return sums.getOrDefault(
                region.code(), new PlaceCheckTotal(region.code(), CheckCounts.NONE, OutOfTerritoryItems.NONE));
    }

    /** The steps grow as squares, so that one large market does not leave all others pale. */
    private static List<ChannelMap.Shade> shades(long most) {
        List<ChannelMap.Shade> shades = new ArrayList<>();
        long from = 1;
        for (int number = 1; number <= SHADES; number++) {
            long to = most * number * number / (SHADES * SHADES);
            if (to >= from) {
                shades.add(new ChannelMap.Shade(number, from, to));
                from = to + 1;
            }
        }
        return List.copyOf(shades);
    }

    private String style(MapOutline region) {
        PlaceCheckTotal sum = sum(region);
        int shade = shades.stream()
                .filter(one -> sum.checks().all() >= one.from())
                .mapToInt(ChannelMap.Shade::number)
                .max()
                .orElse(0);
        return "shade-" + shade + (sum.outside().items() > 0 ? " outside" : "");
    }

    private String title(MapOutline region) {
        PlaceCheckTotal sum = sum(region);
        return region.code().isEmpty()
                ? ""
                : texts.say(
                        "flows.map.region",
                        name(region.code()),
                        sum.checks().all(),
                        sum.checks().guessed(),
                        sum.outside().items());
    }

    private String name(String region) {
        return Regions.shortName(region, texts.language());
    }

    private List<ChannelMap.Arrow> arrows(List<OutOfTerritoryGoodsFlow> flows) {
        long most =
                flows.stream().mapToLong(flow -> flow.outside().items()).max().orElse(1);
        return flows.stream()
                .flatMap(flow -> MapOutlines.find(flow.from())
                        .flatMap(from -> MapOutlines.find(flow.to())
                                .filter(to -> view.shows(from) || view.shows(to))
                                .filter(to -> view.x(from) != view.x(to) || view.y(from) != view.y(to))
                                .map(to -> arrow(flow, from, to, most)))
                        .stream())
                .limit(ARROWS_MAX)
                .toList()
                .reversed();
    }

    /** Bent to its left, so that flows in both directions do not cover each other. */
    private ChannelMap.Arrow arrow(OutOfTerritoryGoodsFlow flow, MapOutline from, MapOutline to, long most) {
        int x = view.x(to);
        int y = view.y(to);
        double bendX = (view.x(from) + x) / 2.0 + (y - view.y(from)) * BEND;
        double bendY = (view.y(from) + y) / 2.0 - (x - view.x(from)) * BEND;
        double width = ARROW_PIXELS_MIN
                + (ARROW_PIXELS_MAX - ARROW_PIXELS_MIN) * flow.outside().items() / most;
        double direction = Math.atan2(y - bendY, x - bendX);
        double backX = (6 + 1.5 * width) * Math.cos(direction);
        double backY = (6 + 1.5 * width) * Math.sin(direction);
        OutOfTerritoryItems items = flow.outside();
        return new ChannelMap.Arrow(
                String.format(
                        Locale.ROOT,
                        "M%d %dQ%.0f %.0f %.1f %.1f",
                        view.x(from),
                        view.y(from),
                        bendX,
                        bendY,
                        x - backX,
                        y - backY),
                String.format(
                        Locale.ROOT,
                        "M%d %dl%.1f %.1f %.1f %.1fz",
                        x,
                        y,
                        -backX - backY / 2,
                        -backY + backX / 2,
                        backY,
                        -backX),
                Math.round(width * 10) / 10.0,
                items.guessed() == items.items() ? "guessed" : "",
                texts.say("flows.map.flow", name(flow.from()), name(flow.to()), items.items(), items.guessed()));
    }

    /** Names the regions with most items outside, then those with most checks, as far as the names do not cover each other. */
    private List<ChannelMap.Label> labels() {
        List<ChannelMap.Label> labels = new ArrayList<>();
        List<Box> taken = new ArrayList<>();
        for (MapOutline region : checked.stream()
                .sorted(Comparator.comparingLong(one -> -sum(one).outside().items()))
                .limit(LABELS_MAX)
                .toList()) {
            String name = name(region.code());
            int half = name.chars()
                                    .map(letter -> Character.isIdeographic(letter) ? 12 : 6)
                                    .sum()
                            / 2
                    + 1;
            int x = Math.max(half, Math.min(view.x(region), MapViewport.WIDTH - half));
            int y = view.y(region) + (isSmall(region) || sum(region).outside().items() > 0 ? LABEL_BELOW_PIXELS : 4);
            Box room = new Box(x - half, y - LABEL_HEIGHT_PIXELS, x + half, y);
            if (taken.stream().noneMatch(room::overlaps)) {
                taken.add(room);
                labels.add(new ChannelMap.Label(x, y, name));
            }
        }
        return List.copyOf(labels);
    }
}
