package com.jitrace.app.web.rest;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.goods.outcome.IndustryPackFindingResponse;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.organisation.idempotency.IdempotentAnswer;
import com.jitrace.app.organisation.idempotency.StoredIdempotentAnswer;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.LocalisableMessage;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.security.IdempotencyFilter;
import com.jitrace.app.web.security.Problem;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** Common answers of several resources. */
public final class RestResponses {
    @Schema(description = "One reason why a request was refused")
    public record Fault(
            @Schema(description = "The field, row or goods that it is about")
            String subject,

            @Schema(description = "Stable, for programs") String code,
            String detail,

            @Schema(description = "Those of the request's codes that it is about, as they were sent")
            Optional<List<String>> codes) {
        /** Both may quote the request. */
        public Fault {
            subject = Problem.shortened(subject);
            detail = Problem.shortened(detail);
        }

        public Fault(String subject, String code, String detail) {
            this(subject, code, detail, Optional.empty());
        }

        public static Fault of(String subject, MovementRefusal refusal) {
            Fault worded = fault(refusal, List.of(), Texts.in(Language.ENGLISH));
            return new Fault(subject, worded.code(), worded.detail());
        }

        public static Fault of(String subject, String code, Object... arguments) {
            return new Fault(subject, code, Texts.in(Language.ENGLISH).say(code, arguments));
        }
    }

    /** Most faults in one answer: one for each code of the largest request. */
    public static final int FAULTS_MAX = 10_000;

    private static final int UNPROCESSABLE = 422;

    private static final String SUBMISSIONS = "/api/v1/submissions/";

    private RestResponses() {}

    /** 202 with {@link SubmissionAccepted}. */
    public static Response waiting(long submission) {
        return accepted(new SubmissionAccepted(List.of(submission), Optional.empty(), Optional.empty()), submission);
    }

    /** 202: recorded and on its way to the chain; Location has the address of the submission's state. */
    public static Response accepted(Record body, long submission) {
        return Response.accepted(body)
                .location(URI.create(SUBMISSIONS + submission))
                .build();
    }

    /** 202: a job does the work; Location has its address. */
    public static Response started(Record body, String job) {
        return Response.accepted(body)
                .location(URI.create("/api/v1/jobs/" + job))
                .build();
    }

    /** 202 with {@link SubmissionAccepted}, or 422. */
    public static Response recorded(RecordingResult recorded) {
        return recorded(recorded, Language.ENGLISH, Map.of());
    }

    /** @param sent the request's codes by the refusal that they have */
    public static Response recorded(
            RecordingResult recorded, Language language, Map<MovementRefusal, List<String>> sent) {
        return switch (recorded) {
            case RecordingResult.Waiting waiting ->
                waiting.outboxIds().isEmpty()
                        ? Response.accepted(submitted(waiting, language)).build()
                        : accepted(
                                submitted(waiting, language),
                                waiting.outboxIds().getFirst());
            case RecordingResult.NotRecorded not ->
                refused(
                        "NOT_RECORDED",
                        "Nothing was recorded",
                        not.refusals().stream()
                                .map(refusal ->
                                        fault(refusal, sent.getOrDefault(refusal, List.of()), Texts.in(language)))
                                .toList());
        };
    }

    /** For a request with an idempotency key: the answer of {@link #recorded} as it will be sent, before the work is done. */
    public static Optional<IdempotentAnswer<RecordingResult.Waiting>> keyed(
            HttpServletRequest request, UriInfo address, Language language) {
        return IdempotencyFilter.attemptOf(request).map(attempt -> {
            URI submissions = address.getBaseUri().resolve(SUBMISSIONS);
            List<String> ignored = SentRequestFields.of(request).ignored();
            return new IdempotentAnswer<>(
                    attempt,
                    waiting -> new StoredIdempotentAnswer(
                            Response.Status.ACCEPTED.getStatusCode(),
                            Optional.of(
                                    submissions.toString() + waiting.outboxIds().getFirst()),
                            Optional.of(MediaType.APPLICATION_JSON),
                            JsonResponseFilter.text(submitted(waiting, language), ignored)
                                    .getBytes(StandardCharsets.UTF_8)));
        });
    }

    private static SubmissionAccepted submitted(RecordingResult.Waiting waiting, Language language) {
        return new SubmissionAccepted(
                waiting.outboxIds(), Optional.of(waiting.items()), IndustryPackFindingResponse.of(waiting, language));
    }

    private static Fault fault(MovementRefusal refusal, List<String> sent, Texts texts) {
        String detail = refusal.blocked()
                .map(one -> {
                    int count = one.goods().count();
                    String name = count == 1 && !sent.isEmpty()
                            ? ScannedLabelText.shown(sent.getFirst(), Code::value)
                            : refusal.subject();
                    return refusal.sentence(texts, name, count, one.other());
                })
                .orElseGet(() -> refusal.sentence(texts));
        return new Fault(refusal.subject(), refusal.publicCode(), detail, unlessEmpty(sent));
    }

    /** 422 with the first {@link #FAULTS_MAX} faults; API clients can rely on the codes, not on the sentences. */
    public static Response refused(String code, String title, List<Fault> faults) {
        String detail = faults.isEmpty() ? title : faults.getFirst().detail();
        String type = "urn:jitrace:problem:" + code.toLowerCase(Locale.ROOT);
        return Response.status(UNPROCESSABLE)
                .type(Problem.MEDIA_TYPE)
                .entity(new ProblemResponse(
                        type,
                        title,
                        UNPROCESSABLE,
                        detail,
                        code,
                        Optional.of(faults.stream().limit(FAULTS_MAX).toList())))
                .build();
    }

    public static Response notImported(String code, LocalisableMessage why) {
        return refused(
                "NOT_IMPORTED",
                "Nothing was imported",
                List.of(new Fault("", code, why.in(Texts.in(Language.ENGLISH)))));
    }

    /** For a list that an answer leaves out when it is empty. */
    public static <T> Optional<List<T>> unlessEmpty(List<T> list) {
        return list.isEmpty() ? Optional.empty() : Optional.of(list);
    }
}
