package com.jitrace.app.web.console.manufacturer;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.supply.part.PartFileService;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Serves a drawing or certificate of a part, by {@code ?hash=}; a supplier also needs {@code party} and {@code product} for a manufacturer's
 * drawing.
 */
@WebServlet("/console/partfile")
public class PartFileServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    private final transient PartFileService partFileService;

    @Inject
    public PartFileServlet(PartFileService partFileService) {
        this.partFileService = partFileService;
    }

    private static String given(@Nullable String parameter) {
        return parameter == null ? "" : parameter;
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String hash = given(request.getParameter("hash"));
        PartyId party = new PartyId(given(request.getParameter("party")));
        Optional<PartFileService.Shown> shown = party.isEmpty()
                ? partFileService.find(hash)
                : partFileService.findDrawing(party, new ProductId(given(request.getParameter("product"))), hash);
        if (shown.isEmpty()) {
            response.sendError(HttpServletResponse.SC_NOT_FOUND);
            return;
        }
        long bytes = shown.get().file().bytes();
        response.setContentType(shown.get().file().kind().mediaType());
        response.setContentLengthLong(bytes);
        response.setHeader("Cache-Control", "no-store");
        response.setHeader(
                "Content-Disposition", "attachment; filename=\"" + shown.get().fileName() + "\"");
        shown.get().content().write(0, bytes - 1, response.getOutputStream());
    }
}
