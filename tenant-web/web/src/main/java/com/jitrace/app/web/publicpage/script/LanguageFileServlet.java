package com.jitrace.app.web.publicpage.script;

import com.jitrace.app.text.Languages;
import com.jitrace.app.web.publicpage.ItemServlet;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;

/** Gives the consumers' texts in one language as a file, from which an operator makes or corrects a translation. */
@WebServlet("/static/language.properties")
public class LanguageFileServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String lines = ItemServlet.texts(request).startingWith("").entrySet().stream()
                .filter(text -> Languages.isForConsumers(text.getKey()))
                .map(text -> text.getKey() + "=" + text.getValue() + "\n")
                .sorted()
                .collect(Collectors.joining());
        response.setContentType("text/plain;charset=UTF-8");
        response.setHeader("Vary", "Accept-Language");
        response.getOutputStream().write(lines.getBytes(StandardCharsets.UTF_8));
    }
}
