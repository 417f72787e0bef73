package com.jitrace.app.web.template;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletMapping;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import jakarta.servlet.http.MappingMatch;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Renders the facelets of industry packs with Faces. The HTML is cached, because it is the same for all items of a product. */
final class IndustryPackPanelRenderer {
    private static final Logger LOG = Logger.getLogger(IndustryPackPanelRenderer.class.getName());
    private static final int PANELS_MAX = 1_000;
    private static final String FACELET = "/WEB-INF/consumer/panel.xhtml";

    private final Cache<PackPanel, String> rendered =
            Caffeine.newBuilder().maximumSize(PANELS_MAX).build();

    /** "" for a facelet that fails, so that the verdict is shown all the same. */
    String html(PackPanel panel, HttpServletRequest request, HttpServletResponse response) {
        String html = rendered.getIfPresent(panel);
        if (html != null) {
            return html;
        }
        try {
            html = render(panel, request, response);
        } catch (ServletException | IOException | RuntimeException e) {
            LOG.log(Level.WARNING, "the panel " + panel.facelet() + " fails and is left out", e);
            return "";
        }
        rendered.put(panel, html);
        return html;
    }

    private static String render(PackPanel panel, HttpServletRequest request, HttpServletResponse response)
            throws ServletException, IOException {
        Capture capture = new Capture(response);
        request.setAttribute("packPanel", panel);
        request.getRequestDispatcher(FACELET).include(new Anonymous(request), capture);
        return capture.text.toString();
    }

    /** Hides what makes Faces render differently, such as a request for a partial answer: all consumers get this result. */
    private static final class Anonymous extends HttpServletRequestWrapper {
        Anonymous(HttpServletRequest request) {
            super(request);
        }

        /** Also in an include, Faces finds its view by the request's own path and mapping. */
        @Override
        public String getServletPath() {
            return FACELET;
        }

        @Override
        public @Nullable String getPathInfo() {
            return null;
        }

        @Override
        public HttpServletMapping getHttpServletMapping() {
            return new FacesMapping();
        }

        @Override
        public @Nullable String getParameter(String name) {
            return null;
        }

        @Override
        public Map<String, String[]> getParameterMap() {
            return Map.of();
        }

        @Override
        public Enumeration<String> getParameterNames() {
            return Collections.emptyEnumeration();
        }

        @Override
        public String @Nullable [] getParameterValues(String name) {
            return null;
        }

        @Override
        public @Nullable String getHeader(String name) {
            return null;
        }
    }

    /** As in web.xml. */
    private static final class FacesMapping implements HttpServletMapping {
        @Override
        public String getMatchValue() {
            return FACELET.substring(1, FACELET.lastIndexOf('.'));
        }

        @Override
        public String getPattern() {
            return "*.xhtml";
        }

        @Override
        public String getServletName() {
            return "faces";
        }

        @Override
        public MappingMatch getMappingMatch() {
            return MappingMatch.EXTENSION;
        }
    }

    private static final class Capture extends HttpServletResponseWrapper {
        private final StringWriter text = new StringWriter();
        private final PrintWriter writer = new PrintWriter(text);

        Capture(HttpServletResponse response) {
            super(response);
        }

        @Override
        public PrintWriter getWriter() {
            return writer;
        }

        @Override
        public void flushBuffer() {
            writer.flush();
        }

        @Override
        public void reset() {
            text.getBuffer().setLength(0);
        }
    }
}
