package com.jitrace.app.web.publicpage.script;

import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.text.Languages;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.publicpage.ItemServlet;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Stream;

/** The texts of scripts: of the app, and of the panel that checks a proof, which loads them when it is opened to keep the page small. */
@WebServlet({"/proof/words", "/m/words"})
public class ScriptTextsServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    private static final Map<String, String> MARKS = Map.of("ok", "FITS", "no", "DIFFERS", "none", "NOT_CHECKED");

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        Texts text = Texts.in(ItemServlet.chosen(request));
        byte[] body = (request.getServletPath().startsWith("/m/") ? ofApp(text) : words(text))
                .toString()
                .getBytes(StandardCharsets.UTF_8);
        response.setContentType("application/json");
        response.setHeader("Vary", "Accept-Language");
        response.setContentLength(body.length);
        response.getOutputStream().write(body);
    }

    private static JsonObject ofApp(Texts text) {
        JsonObjectBuilder words = JsonFactory.object();
        text.startingWith("m.").forEach(words::add);
        JsonObjectBuilder languages = JsonFactory.object();
        Languages.options().forEach(option -> languages.add(option.tag(), option.name()));
        words.add("languages", languages)
                .add("language", text.language().tag())
                .add("direction", text.language().direction())
                .add("page.language", text.say("page.language"));
        return words.build();
    }

    public static JsonObject words(Texts text) {
        JsonObjectBuilder words = JsonFactory.object();
        Stream.of("check.", "verdict.", "act.", "why.status.", "note.", "m.backing.", "journey.back-at-brand")
                .forEach(prefix -> text.startingWith(prefix).forEach(words::add));
        MARKS.forEach((result, mark) -> words.add("mark." + result, text.say("mark." + mark)));
        return words.build();
    }
}
