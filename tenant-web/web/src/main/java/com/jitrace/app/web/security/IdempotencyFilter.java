package com.jitrace.app.web.security;

import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.idempotency.IdempotencyKeyService;
import com.jitrace.app.organisation.idempotency.IdempotencyKeyState;
import com.jitrace.app.organisation.idempotency.IdempotentAttempt;
import com.jitrace.app.organisation.idempotency.IdempotentRequest;
import com.jitrace.app.organisation.idempotency.StoredIdempotentAnswer;
import jakarta.inject.Inject;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.commons.codec.digest.DigestUtils;

/** Answers a repeated POST with the same {@code Idempotency-Key} with the first answer, without doing the work again. */
public class IdempotencyFilter implements Filter {
    /** Paths whose answers are never repeated, whether or not they have a {@code SecretText}. */
    private static final Pattern SECRET_PATHS =
            Pattern.compile(".*/(people/keys|rotations|invitations|approvals|links|applications|password-links/.*)");

    /** Each download of a list of codes is counted and logged, and a till that has lost its receipt code needs a new one. */
    private static final Pattern DONE_AGAIN = Pattern.compile(".*/(draws/[^/]+/lists|receipt-codes)");

    /** Tills send these all day, and their use case finds a used key when it stores it. */
    private static final Set<String> SALES = Set.of("/api/v1/sales", "/api/v1/till/sales");

    private static final Pattern KEY = Pattern.compile("[\\x21-\\x7e]{1," + IdempotentRequest.KEY_CHARACTERS_MAX + "}");
    private static final Pattern SLASHES_AT_END = Pattern.compile("/+$");

    static final String HEADER = "Idempotency-Key";
    private static final Problem CONFLICT = new Problem(
            409, "IDEMPOTENCY_CONFLICT", "Key already used", "This Idempotency-Key was sent with another request.");
    private static final HttpRefusal IN_PROGRESS = new HttpRefusal(
            new Problem(
                    409,
                    "IDEMPOTENCY_IN_PROGRESS",
                    "Still working",
                    "The first request with this key has no answer yet."),
            Map.of("Retry-After", "1"));
    private static final Problem INTERRUPTED = new Problem(
            422,
            "IDEMPOTENCY_INTERRUPTED",
            "The first request was interrupted",
            "The server stopped or failed during the first request with this key, and it may be done. Check whether it is; if not, send it with a new key.");

    private final IdempotencyKeyService idempotencyKeyService;
    private final CurrentUser currentUser;

    @Inject
    public IdempotencyFilter(IdempotencyKeyService idempotencyKeyService, CurrentUser currentUser) {
        this.idempotencyKeyService = idempotencyKeyService;
        this.currentUser = currentUser;
    }

    @Override
    public void doFilter(ServletRequest rawRequest, ServletResponse rawResponse, FilterChain chain)
            throws IOException, ServletException {
        HttpServletRequest request = (HttpServletRequest) rawRequest;
        HttpServletResponse response = (HttpServletResponse) rawResponse;
        String key = request.getHeader(HEADER);
        if (!request.getMethod().equals("POST")
                || key == null
                || DONE_AGAIN.matcher(path(request)).matches()) {
            chain.doFilter(request, response);
            return;
        }
        Optional<SignedInUser> who = currentUser.who();
        if (who.isEmpty()) {
            chain.doFilter(request, response);
            return;
        }
        if (!KEY.matcher(key).matches()) {
            refuse(
                    request,
                    response,
                    new Problem(
                            400,
                            "IDEMPOTENCY_KEY",
                            "Idempotency-Key not usable",
                            "Send 1 to 100 visible ASCII characters."));
            return;
        }

        try (RereadableBodyRequest repeatable = new RereadableBodyRequest(request)) {
            once(
                    repeatable,
                    response,
                    chain,
                    new IdempotentRequest(who.get().organisation(), who.get().accountId(), key, hash(repeatable)));
        }
    }

    private void once(
            RereadableBodyRequest request, HttpServletResponse response, FilterChain chain, IdempotentRequest keyed)
            throws IOException, ServletException {
        IdempotencyKeyState state = SALES.contains(path(request))
                ? idempotencyKeyService.openUnread(keyed)
                : idempotencyKeyService.open(keyed);
        if (state instanceof IdempotencyKeyState.Unused(IdempotentAttempt attempt)) {
            BufferedResponseWrapper answer = work(request, response, chain, attempt);
            if (!attempt.wasOvertaken()) {
                answer.send();
                return;
            }
            response.setHeader("Location", null);
            response.setHeader("Retry-After", null);
            state = idempotencyKeyService.stored(keyed);
        }
        switch (state) {
            case IdempotencyKeyState.Unused unused -> throw new IllegalStateException("a stored key is not unused");
            case IdempotencyKeyState.Answered(StoredIdempotentAnswer answer) -> replay(response, answer);
            case IdempotencyKeyState.Conflict() -> refuse(request, response, CONFLICT);
            case IdempotencyKeyState.InProgress() -> ProblemWriter.answer(request, response, IN_PROGRESS);
            case IdempotencyKeyState.Interrupted() -> refuse(request, response, INTERRUPTED);
        }
    }

    private static BufferedResponseWrapper work(
            HttpServletRequest request, HttpServletResponse response, FilterChain chain, IdempotentAttempt attempt)
            throws IOException, ServletException {
        BufferedResponseWrapper remembered = new BufferedResponseWrapper(response);
        try (attempt) {
            request.setAttribute(Running.ATTRIBUTE, new Running(attempt, path(request)));
            chain.doFilter(request, remembered);
            new Running(attempt, path(request)).end(remembered.answer());
        }
        return remembered;
    }

    /** The attempt of a request with a key that is not answered yet. */
    public static Optional<IdempotentAttempt> attemptOf(HttpServletRequest request) {
        return request.getAttribute(Running.ATTRIBUTE) instanceof Running running
                ? Optional.of(running.attempt())
                : Optional.empty();
    }

    /** A request whose answer is not known yet. */
    record Running(IdempotentAttempt attempt, String path) {
        static final String ATTRIBUTE = Running.class.getName();

        /** Commits the work with its answer; a server error rolls it back. */
        void end(StoredIdempotentAnswer answer) {
            if (answer.status() < HttpServletResponse.SC_INTERNAL_SERVER_ERROR) {
                attempt.finish(withoutSecret(path, answer));
            } else {
                attempt.abandon();
            }
        }
    }

    /** The answer for a repeated request, without the secret of a new key or link. */
    private static StoredIdempotentAnswer withoutSecret(String path, StoredIdempotentAnswer answer) {
        boolean secret = SECRET_PATHS.matcher(path).matches();
        return secret && answer.status() < HttpServletResponse.SC_BAD_REQUEST
                ? new StoredIdempotentAnswer(
                        answer.status(),
                        answer.location().filter(location -> !location.contains("/links/")),
                        Optional.empty(),
                        new byte[0])
                : answer;
    }

    /** Resources answer with a slash at the end too. */
    private static String path(HttpServletRequest request) {
        return SLASHES_AT_END.matcher(request.getRequestURI()).replaceFirst("");
    }

    private static void replay(HttpServletResponse response, StoredIdempotentAnswer answer) throws IOException {
        response.setStatus(answer.status());
        answer.location().ifPresent(location -> response.setHeader("Location", location));
        answer.contentType().ifPresent(response::setContentType);
        response.setHeader("Idempotency-Replayed", "true");
        response.setContentLength(answer.body().length);
        response.getOutputStream().write(answer.body());
    }

    private static void refuse(HttpServletRequest request, HttpServletResponse response, Problem problem)
            throws IOException {
        ProblemWriter.answer(request, response, HttpRefusal.of(problem));
    }

    private static String hash(RereadableBodyRequest request) throws IOException {
        MessageDigest sha256 = DigestUtils.getSha256Digest();
        String head = String.join(
                "\n",
                request.getMethod(),
                request.getRequestURI(),
                Optional.ofNullable(request.getQueryString()).orElse(""),
                Optional.ofNullable(request.getContentType()).orElse(""),
                "");
        sha256.update(head.getBytes(StandardCharsets.UTF_8));
        request.digest(sha256);
        return HexFormat.of().formatHex(sha256.digest());
    }
}
