package com.jitrace.app.web.publicpage.script;

import com.jitrace.app.consumer.verification.RecordedCityName;
import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.Countries;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.publicpage.ConsumerPlaceChoices;
import com.jitrace.app.web.publicpage.ItemServlet;
import jakarta.json.JsonObject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/** Gives the app an area as a purchase records it, and the provinces or cities in it. */
@WebServlet("/m/places")
public class PurchaseAreaServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String area = Objects.requireNonNullElse(request.getParameter("area"), "");
        if (!AreaHierarchy.known(area) && !AdministrativeDivisions.known(area)) {
            response.sendError(HttpServletResponse.SC_NOT_FOUND);
            return;
        }
        Language language = ItemServlet.chosen(request);
        List<Regions.Choice> parts = Countries.known(area)
                ? ConsumerPlaceChoices.provinces(area, language)
                : Regions.known(area) ? ConsumerPlaceChoices.cities(area, language) : List.of();
        byte[] body = JsonFactory.object()
                .add("place", place(area, Regions.name(area, language)))
                .add(
                        "parts",
                        JsonFactory.array(parts.stream()
                                .map(part -> place(part.code(), part.name()))
                                .toList()))
                .build()
                .toString()
                .getBytes(StandardCharsets.UTF_8);
        response.setContentType("application/json");
        response.setHeader("Vary", "Accept-Language");
        response.setContentLength(body.length);
        response.getOutputStream().write(body);
    }

    private static JsonObject place(String area, String name) {
        return JsonFactory.object()
                .add("region", AreaHierarchy.onChain(AreaHierarchy.region(area)))
                .add("city", RecordedCityName.of(area))
                .add("name", name)
                .build();
    }
}
