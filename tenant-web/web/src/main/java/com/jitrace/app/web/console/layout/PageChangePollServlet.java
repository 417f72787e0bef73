package com.jitrace.app.web.console.layout;

import com.jitrace.app.insight.numbers.PageRefreshQueries;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Objects;

/** Answers open pages with a text that changes when they should be renewed. */
@WebServlet("/console/pulse")
public class PageChangePollServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    private final transient PageRefreshQueries pageRefreshQueries;

    @Inject
    public PageChangePollServlet(PageRefreshQueries pageRefreshQueries) {
        this.pageRefreshQueries = pageRefreshQueries;
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String stamp = pageRefreshQueries.stampWith(Objects.requireNonNullElse(request.getParameter("transport"), ""));
        response.setContentType("text/plain; charset=utf-8");
        response.getWriter().write(stamp);
    }
}
