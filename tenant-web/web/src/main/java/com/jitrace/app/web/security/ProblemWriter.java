package com.jitrace.app.web.security;

import com.jitrace.app.limit.NoFreeSlotException;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Languages;
import com.jitrace.app.text.Texts;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Writes a problem: as problem+json for API clients, as a small plain page for browsers. It never throws because of its own errors. */
public final class ProblemWriter {
    private ProblemWriter() {}

    public static void answer(HttpServletRequest request, HttpServletResponse response, HttpRefusal refusal)
            throws IOException {
        if (response.isCommitted()) {
            return;
        }
        response.resetBuffer();
        response.setStatus(refusal.problem().status());
        refusal.headers().forEach((name, value) -> {
            if (!isOfTheConnection(name, request)) {
                response.setHeader(name, value);
            }
        });
        if (refusal.problem().status() == HttpServletResponse.SC_SERVICE_UNAVAILABLE
                && !response.containsHeader("Retry-After")) {
            response.setHeader("Retry-After", String.valueOf(NoFreeSlotException.RETRY_AFTER_SECONDS));
        }
        boolean page = wantsPage(request);
        byte[] body = (page ? page(request, refusal) : refusal.problem().toJson()).getBytes(StandardCharsets.UTF_8);
        response.setContentType(page ? "text/html;charset=UTF-8" : Problem.MEDIA_TYPE);
        response.setContentLength(body.length);
        response.getOutputStream().write(body);
        response.flushBuffer();
    }

    /** HTTP/2 forbids this header, and clients treat an answer with it as malformed (RFC 9113 §8.2.2). */
    private static boolean isOfTheConnection(String header, HttpServletRequest request) {
        return header.equals("Connection")
                && Optional.ofNullable(request.getProtocol()).orElse("").startsWith("HTTP/2");
    }

    static boolean wantsPage(HttpServletRequest request) {
        String path = HttpRequestGuardInput.from(request).path();
        String accept = Optional.ofNullable(request.getHeader("Accept")).orElse("");
        return !HttpRequestGuardInput.isForProgram(path) && accept.contains("text/html");
    }

    static String page(HttpServletRequest request, HttpRefusal refusal) {
        Texts english = Texts.in(Language.ENGLISH);
        int status = refusal.problem().status();
        String known = english.has("error." + status + ".title") ? "error." + status : "error.other";
        String ofCode = "error." + refusal.problem().code();
        String usual = english.has(ofCode + ".title") ? ofCode : known;
        String key = refusal.elsewhere().isPresent() ? "error.elsewhere" : usual;
        Texts texts = reader(request, key);
        String home = refusal.elsewhere().map(URI::toString).orElse("");
        return """
                <!DOCTYPE html>
                <html lang="%s" dir="%s"><head><meta charset="utf-8"/><meta name="viewport" content="width=device-width"/>
                <title>%s · JiTrace</title><link rel="stylesheet" href="/static/public.css"/></head>
                <body><main class="page"><h1>%s</h1><p>%s</p>%s<p><a href="%s/">%s</a></p></main></body></html>
                """.formatted(
                        texts.language().tag(),
                        texts.language().direction(),
                        texts.say(key + ".title", home),
                        texts.say(key + ".title", home),
                        texts.say(key + ".text"),
                        status >= 500
                                ? RequestId.current()
                                        .map(id -> "<p>" + texts.say("error.reference", id) + "</p>")
                                        .orElse("")
                                : "",
                        home,
                        home.isEmpty() ? texts.say("error.home") : home);
    }

    private static Texts reader(HttpServletRequest request, String key) {
        Optional<String> chosen = Optional.ofNullable(request.getParameter("lang"));
        Optional<String> accepted = Optional.ofNullable(request.getHeader("Accept-Language"));
        return Languages.isForConsumers(key + ".title")
                        && !SecurityHeaders.isConsole(
                                HttpRequestGuardInput.from(request).path())
                ? Texts.forConsumer(chosen, accepted)
                : Texts.in(Language.choose(chosen, accepted));
    }
}
