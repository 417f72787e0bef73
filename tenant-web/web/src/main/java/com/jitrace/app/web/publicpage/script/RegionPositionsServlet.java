package com.jitrace.app.web.publicpage.script;

import com.jitrace.app.geo.Cities;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.publicpage.ItemServlet;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Serves the approximate positions of all regions: one line for each region, with its name and its cells of a quarter of a degree. The browser finds
 * its own region with it, so that its position is never sent.
 */
@WebServlet("/static/region-cells.txt")
public class RegionPositionsServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;
    private static final int NUMBER_BASE = 36;
    private final transient Map<String, byte[]> prepared = new ConcurrentHashMap<>();

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        byte[] lines = prepared.computeIfAbsent(ItemServlet.chosen(request).tag(), RegionPositionsServlet::lines);
        response.setContentType("text/plain");
        response.setCharacterEncoding("UTF-8");
        response.setHeader("Cache-Control", "public, max-age=86400");
        response.setContentLength(lines.length);
        response.getOutputStream().write(lines);
    }

    /** {@code code TAB name TAB cells}: a cell is row·1440 + column from the south-west, in base 36, as the difference from the previous one. */
    private static byte[] lines(String tag) {
        Language language = new Language(tag);
        return Cities.cells().entrySet().stream()
                .map(region -> region.getKey() + "\t" + Regions.name(region.getKey(), language) + "\t"
                        + differences(region.getValue()))
                .collect(Collectors.joining("\n"))
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Each number as the difference from the previous one, in base 36. */
    static String differences(Iterable<Integer> cells) {
        StringBuilder text = new StringBuilder();
        int before = 0;
        for (int cell : cells) {
            text.append(text.isEmpty() ? "" : ",").append(Integer.toString(cell - before, NUMBER_BASE));
            before = cell;
        }
        return text.toString();
    }
}
