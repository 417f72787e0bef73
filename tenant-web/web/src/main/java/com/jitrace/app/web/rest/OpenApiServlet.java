package com.jitrace.app.web.rest;

import com.jitrace.app.web.security.SecurityFilter;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** Serves the OpenAPI description that the build made, and a page to read and try it. */
@WebServlet({"/api/v1/openapi.json", "/openapi", OpenApiServlet.PAGE})
public class OpenApiServlet extends HttpServlet {
    static final String PAGE = "/openapi/ui";

    private static final long serialVersionUID = 1L;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        if (request.getServletPath().equals(PAGE)) {
            response.setContentType("text/html;charset=UTF-8");
            String nonce = (String) request.getAttribute(SecurityFilter.NONCE);
            response.getWriter()
                    .write(new String(read("description.html"), StandardCharsets.UTF_8).replace("NONCE", nonce));
        } else {
            response.setContentType("application/json");
            response.getOutputStream().write(read("openapi.json"));
        }
    }

    private static byte[] read(String name) throws IOException {
        try (InputStream file = OpenApiServlet.class.getResourceAsStream(name)) {
            return Objects.requireNonNull(file, "the build has not made " + name)
                    .readAllBytes();
        }
    }
}
