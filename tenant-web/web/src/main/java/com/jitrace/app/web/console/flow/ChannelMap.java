package com.jitrace.app.web.console.flow;

import java.util.List;

/**
 * What the map of channels draws. Outlines are in the units of {@link MapOutline}, all else in pixels. The tables have the same numbers.
 *
 * @param land paths of the countries around
 * @param atSea path of China's islands and dashes, or ""
 * @param inset the viewBox of the South China Sea, if the map has China and ends north of it; or ""
 */
public record ChannelMap(
        String viewBox,
        List<String> land,
        List<Area> areas,
        String atSea,
        String inset,
        List<Dot> dots,
        List<Arrow> arrows,
        List<Label> labels,
        List<Shade> shades) {
    /** A region with its CSS classes and its tooltip. */
    public record Area(String code, String path, String style, String title) {}

    /** Stands for a region that is too small to see. */
    public record Dot(int x, int y, String style, String title) {}

    /** A flow; {@code head} is the path of its tip. */
    public record Arrow(String path, String head, double width, String style, String title) {}

    /** The name of a region. */
    public record Label(int x, int y, String text) {}

    /** A colour of the legend, for regions with so many checks. */
    public record Shade(int number, long from, long to) {}
}
