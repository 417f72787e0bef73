package com.jitrace.app.web.rest;

import com.jitrace.app.goods.code.LabelText;
import com.jitrace.app.goods.outcome.Recorded;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.security.Problem;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import java.util.List;
import java.util.Map;

/** Common answers of several resources. */
public final class Answers {
    /**
     * One fault.
     *
     * @param sent those of the request's codes that it is about
     */
    public record Fault(String subject, String code, String detail, List<String> sent) {
        public Fault(String subject, String code, String detail) {
            this(subject, code, detail, List.of());
        }

        public static Fault of(String subject, String code, Object... arguments) {
            return new Fault(subject, code, Texts.in(Language.ENGLISH).say(code, arguments));
        }
    }

    private static final int UNPROCESSABLE = 422;

    private Answers() {}

    /** 202: recorded and on its way to the chain; Location has the address of its state. */
    public static Response waiting(long submission) {
        return Response.accepted(JsonFactory.object()
                        .add("submissions", JsonFactory.array().add(submission))
                        .build())
                .location(URI.create("/api/v1/submissions/" + submission))
                .build();
    }

    public static Response recorded(Recorded recorded) {
        return recorded(recorded, Language.ENGLISH, Map.of());
    }

    /** @param sent the request's codes by the refusal that they have */
    public static Response recorded(Recorded recorded, Language language, Map<Refusal, List<String>> sent) {
        if (recorded instanceof Recorded.Waiting waiting) {
            JsonArrayBuilder submissions = JsonFactory.array();
            waiting.outboxIds().forEach(submissions::add);
            return Response.accepted(JsonFactory.object()
                            .add("submissions", submissions)
                            .add("items", waiting.items())
                            .build())
                    .location(URI.create(
                            "/api/v1/submissions/" + waiting.outboxIds().get(0)))
                    .build();
        }
        List<Fault> faults = ((Recorded.NotRecorded) recorded)
                .refusals().stream()
                        .map(refusal -> fault(refusal, sent.getOrDefault(refusal, List.of()), Texts.in(language)))
                        .toList();
        return refused("NOT_RECORDED", "Nothing was recorded", faults);
    }

    private static Fault fault(Refusal refusal, List<String> sent, Texts texts) {
        String detail = refusal.blocked()
                .map(one -> {
                    int count = one.goods().count();
                    String name = count == 1 && !sent.isEmpty()
                            ? LabelText.of(sent.getFirst()).serial()
                            : refusal.subject();
                    return texts.say(refusal.code(), name, count, one.other(), one.remedy());
                })
                .orElseGet(() -> refusal.sentence(texts));
        return new Fault(refusal.subject(), refusal.code(), detail, sent);
    }

    /** 422 with every fault; API clients can rely on the codes, not on the sentences. */
    public static Response refused(String code, String title, List<Fault> faults) {
        JsonArrayBuilder errors = JsonFactory.array();
        for (Fault fault : faults) {
            JsonObjectBuilder error = JsonFactory.object()
                    .add("subject", fault.subject())
                    .add("code", fault.code())
                    .add("detail", fault.detail());
            errors.add(fault.sent().isEmpty() ? error : error.add("codes", JsonFactory.array(fault.sent())));
        }
        String detail = faults.isEmpty() ? title : faults.get(0).detail();
        JsonObject body = JsonFactory.object()
                .add("type", "urn:jitrace:problem:" + code.toLowerCase(java.util.Locale.ROOT))
                .add("title", title)
                .add("status", UNPROCESSABLE)
                .add("detail", detail)
                .add("code", code)
                .add("errors", errors)
                .build();
        return Response.status(UNPROCESSABLE)
                .type(Problem.MEDIA_TYPE)
                .entity(body.toString())
                .build();
    }
}
