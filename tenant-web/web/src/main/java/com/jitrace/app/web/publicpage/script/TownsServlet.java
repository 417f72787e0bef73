package com.jitrace.app.web.publicpage.script;

import com.jitrace.app.geo.Countries;
import com.jitrace.app.geo.NearestTownFinder;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** Serves the towns of one country, with which a browser finds its own city without sending its position. An unknown country has none. */
@WebServlet("/static/towns.txt")
public class TownsServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;
    private static final int PARTS_PER_DEGREE = 100;

    private final transient Map<String, byte[]> prepared = new ConcurrentHashMap<>();

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String country = Optional.ofNullable(request.getParameter("country"))
                .filter(Countries::known)
                .orElse("");
        byte[] lines = prepared.computeIfAbsent(country, TownsServlet::lines);
        response.setContentType("text/plain");
        response.setCharacterEncoding("UTF-8");
        response.setHeader("Cache-Control", "public, max-age=86400");
        response.setContentLength(lines.length);
        response.getOutputStream().write(lines);
    }

    /** First {@code tolerance TAB reach} in km, then for each city {@code code TAB latitudes TAB longitudes}, in hundredths of a degree. */
    private static byte[] lines(String country) {
        StringBuilder lines =
                new StringBuilder(NearestTownFinder.TOLERANCE_KILOMETRES + "\t" + NearestTownFinder.REACH_KILOMETRES);
        List<NearestTownFinder.Town> all = country.isEmpty() ? List.of() : NearestTownFinder.of(country);
        all.stream()
                .sorted(Comparator.comparingDouble(NearestTownFinder.Town::latitude))
                .collect(Collectors.groupingBy(NearestTownFinder.Town::city, TreeMap::new, Collectors.toList()))
                .forEach((city, towns) -> lines.append('\n')
                        .append(String.join(
                                "\t",
                                city,
                                column(towns, NearestTownFinder.Town::latitude),
                                column(towns, NearestTownFinder.Town::longitude))));
        return lines.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static String column(List<NearestTownFinder.Town> towns, ToDoubleFunction<NearestTownFinder.Town> degrees) {
        return RegionPositionsServlet.differences(towns.stream()
                .map(town -> (int) Math.round(degrees.applyAsDouble(town) * PARTS_PER_DEGREE))
                .toList());
    }
}
