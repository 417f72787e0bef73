package com.jitrace.app.web.rest;

import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import java.io.InputStream;
import java.util.Objects;
import java.io.IOException;
import com.jitrace.app.web.security.SecurityFilter;
import jakarta.servlet.http.HttpServlet;
import java.nio.charset.StandardCharsets;
import jakarta.servlet.annotation.WebServlet;
/** Serves the OpenAPI description that the build made, and a page to read and try it. */
@WebServlet({"/api/v1/openapi.json", "/openapi", DescriptionServlet.PAGE})
public class DescriptionServlet extends HttpServlet {
    static final String PAGE = "/openapi/ui";

    private static final long serialVersionUID = 1L;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        if (request.getServletPath().equals(PAGE)) {
            response.setContentType("text/html;charset=UTF-8");
            String nonce = (String) request.getAttribute(SecurityFilter.NONCE);
            response.getWriter().write(new String(read("description.html"), StandardCharsets.UTF_8).replace("NONCE", nonce));
        } else {
            response.setContentType("application/json");
            response.getOutputStream().write(read("openapi.json"));
        }
    }

    private static byte[] read(String name) throws IOException {
        try (InputStream file = DescriptionServlet.class.getResourceAsStream(name)) {
            return Objects.requireNonNull(file, "the build has not made " + name).readAllBytes();
        }
    }
}
