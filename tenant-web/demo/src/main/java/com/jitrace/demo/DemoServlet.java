package com.jitrace.demo;

import com.jitrace.app.start.DemoSettings;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.security.address.ClientAddress;
import com.jitrace.app.web.template.Templates;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.util.Map;
import java.util.Optional;

/** {@code GET /demo} returns the demo file and sends a browser on to the tour, only if the demo was created and only to clients on this machine. */
@WebServlet({"/demo", "/demo/tour"})
public class DemoServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    @Inject
    private transient DemoSettings settings;

    @Inject
    private transient Templates templates;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        boolean local = ClientAddress.isThisMachine(request)
                && InetAddress.getByName(request.getLocalAddr()).isLoopbackAddress();
        if (!local || !settings.shown()) {
            response.sendError(HttpServletResponse.SC_NOT_FOUND);
        } else if (request.getServletPath().equals("/demo/tour")) {
            showTour(request, response);
        } else if ("document".equals(request.getHeader("Sec-Fetch-Dest")) && request.getParameter("json") == null) {
            // not by Accept, because some programs ask for HTML by default
            response.sendRedirect("/demo/tour");
        } else if (Files.exists(settings.file())) {
            response.setContentType("application/json");
            response.setCharacterEncoding("UTF-8");
            response.getOutputStream().write(Files.readAllBytes(settings.file()));
        } else {
            response.sendError(HttpServletResponse.SC_NOT_FOUND);
        }
    }

    private void showTour(HttpServletRequest request, HttpServletResponse response) throws IOException {
        Language language = Language.choose(
                Optional.ofNullable(request.getParameter("lang")),
                Optional.ofNullable(request.getHeader("Accept-Language")));
        String address = request.getScheme() + "://" + request.getHeader("Host");
        templates.answer(
                "tour.jte",
                Map.of("text", DemoTour.textsIn(language), "tour", new DemoTour(settings, address)),
                request,
                response);
    }
}
