package com.jitrace.app.web.rest;

import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Sentence;
import com.jitrace.app.text.Texts;
import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.ws.rs.core.Response;
import java.util.Collection;
import java.util.List;

/** What an answer says about the parts of a request that were left out or had to be interpreted. */
public final class Remarks {
    public static final String WORKBOOK = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

    private Remarks() {}

    /** Names the unknown fields in {@code "ignored"}. They are not refused, so that clients which send them go on working. */
    public static Response ignoring(JsonObject request, Collection<String> known, Response answer) {
        return with(
                answer,
                "ignored",
                JsonFactory.array(request.keySet().stream()
                                .filter(field -> !known.contains(field))
                                .toList())
                        .build());
    }

    /** Adds a list that is not empty to a successful answer. */
    public static Response with(Response answer, String field, JsonArray list) {
        if (list.isEmpty() || !(answer.getEntity() instanceof JsonObject body)) {
            return answer;
        }
        JsonObjectBuilder more = JsonFactory.object();
        body.forEach(more::add);
        return Response.fromResponse(answer)
                .entity(more.add(field, list).build())
                .build();
    }

    public static JsonArray notes(List<Sentence> notes) {
        JsonArrayBuilder all = JsonFactory.array();
        notes.forEach(note -> all.add(
                JsonFactory.object().add("code", note.key()).add("detail", note.in(Texts.in(Language.ENGLISH)))));
        return all.build();
    }

    public static Response notImported(String code, Sentence why) {
        return Answers.refused(
                "NOT_IMPORTED",
                "Nothing was imported",
                List.of(new Answers.Fault("", code, why.in(Texts.in(Language.ENGLISH)))));
    }
}
