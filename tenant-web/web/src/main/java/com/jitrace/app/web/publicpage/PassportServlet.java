package com.jitrace.app.web.publicpage;

import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.passport.format.DppJson;
import com.jitrace.app.passport.reading.PassportReading;
import com.jitrace.app.passport.reading.ReadingPassports;
import com.jitrace.app.passport.reading.TranslatingPassports;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.template.Templates;
import jakarta.inject.Inject;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Answers a passport's address with a page without script, or with its JSON. An access key comes by POST, so that no address or log has it. */
@WebServlet("/passport/*")
public class PassportServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    private final transient ReadingPassports reading;
    private final transient GuessDesk guesses;
    private final transient Templates templates;
    private final transient BaseUrl base;
    private final transient TranslatingPassports translating;

    @Inject
    public PassportServlet(
            ReadingPassports reading,
            GuessDesk guesses,
            Templates templates,
            BaseUrl base,
            TranslatingPassports translating) {
        this.translating = translating;
        this.reading = reading;
        this.guesses = guesses;
        this.templates = templates;
        this.base = base;
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        answer(request, response, "");
    }

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        answer(
                request,
                response,
                Objects.requireNonNullElse(request.getParameter("key"), "").strip());
    }

    private void answer(HttpServletRequest request, HttpServletResponse response, String key)
            throws IOException, ServletException {
        long at = Optional.ofNullable(request.getParameter("at"))
                .filter(digits -> digits.matches("[0-9]{1,18}"))
                .map(Long::valueOf)
                .orElse(ReadingPassports.NEWEST);
        Texts texts = ItemServlet.texts(request);
        response.setHeader("Vary", "Accept, Accept-Language");
        switch (reading.read(request.getRequestURI(), at, key)) {
            case PassportReading.Shown shown ->
                show(
                        request,
                        response,
                        new PassportPage(
                                shown.passport(),
                                reading.history(shown.passport()),
                                texts,
                                translating.of(shown.passport(), texts.language()),
                                at,
                                key,
                                false));
            case PassportReading.KeyRefused refused -> {
                response.setStatus(HttpServletResponse.SC_FORBIDDEN);
                show(
                        request,
                        response,
                        new PassportPage(
                                refused.publicShare(),
                                reading.history(refused.publicShare()),
                                texts,
                                translating.of(refused.publicShare(), texts.language()),
                                at,
                                "",
                                true));
            }
            case PassportReading.UnknownCode unknown -> {
                if (!guesses.turnedAway(request, response, new Address(Optional.empty(), unknown.code()))) {
                    notFound(request, response, texts);
                }
            }
            case PassportReading.NoPassport none -> notFound(request, response, texts);
        }
    }

    private void show(HttpServletRequest request, HttpServletResponse response, PassportPage page) throws IOException {
        if (ItemServlet.wantsJson(request)) {
            response.setContentType("application/json");
            response.getOutputStream()
                    .write(new DppJson(page.passport(), base)
                            .compressed()
                            .toString()
                            .getBytes(StandardCharsets.UTF_8));
        } else {
            templates.answer("passport.jte", Map.of("text", page.texts(), "pages", List.of(page)), request, response);
        }
    }

    private void notFound(HttpServletRequest request, HttpServletResponse response, Texts texts) throws IOException {
        response.setStatus(HttpServletResponse.SC_NOT_FOUND);
        templates.answer("passport.jte", Map.of("text", texts, "pages", List.of()), request, response);
    }
}
