package com.jitrace.app.web.chain;

import com.jitrace.chain.adapter.http.ChainHttpApi;
import com.jitrace.chain.adapter.http.HttpAnswer;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Objects;

/** Serves the chain's public read interface below this site's address. */
@WebServlet("/chain/*")
public class ChainServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    @Inject
    private transient ChainHttpApi chain;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String path = request.getServletPath() + Objects.requireNonNullElse(request.getPathInfo(), "");
        HttpAnswer answer = chain.answer(
                "GET",
                path,
                Objects.requireNonNullElse(request.getQueryString(), ""),
                name -> Objects.requireNonNullElse(request.getHeader(name), ""));
        response.setStatus(answer.status());
        response.setContentType(answer.contentType());
        response.setHeader("Cache-Control", answer.cacheControl());
        answer.headers().forEach(response::setHeader);
        if (answer.status() != HttpServletResponse.SC_NOT_MODIFIED) {
            response.setContentLength(answer.body().length);
            response.getOutputStream().write(answer.body());
        }
    }
}
