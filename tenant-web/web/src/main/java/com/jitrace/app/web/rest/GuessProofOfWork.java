package com.jitrace.app.web.rest;

import com.jitrace.app.consumer.ownership.HiddenCodeUseCounter;
import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.consumer.ownership.OwnerRequestRefusalReason;
import com.jitrace.app.consumer.ownership.OwnerRequestResult;
import com.jitrace.app.consumer.scananalysis.CheckVisitorData;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.web.security.Problem;
import com.jitrace.app.web.security.RestExceptionMapper;
import com.jitrace.app.web.security.address.ClientAddress;
import com.jitrace.app.web.security.address.CodeGuessLimiter;
import com.jitrace.app.web.security.address.HiddenCodeLimiter;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import java.util.function.Supplier;

/** Makes a client pay for guesses. A demand for work has the challenge in the header {@value #WORK}; the solution comes back in the same header. */
@Dependent
public class GuessProofOfWork {
    private static final String WORK = "X-JiTrace-Work";
    private static final int TOO_MANY = 429;

    private final CodeGuessLimiter codes;
    private final HiddenCodeLimiter hiddenCodes;
    private final HiddenCodeUseCounter hiddenCodeUseCounter;
    private final CurrentUser user;
    private final HttpServletRequest http;

    @Inject
    GuessProofOfWork(
            CodeGuessLimiter codes,
            HiddenCodeLimiter hiddenCodes,
            HiddenCodeUseCounter hiddenCodeUseCounter,
            CurrentUser user,
            HttpServletRequest http) {
        this.codes = codes;
        this.hiddenCodes = hiddenCodes;
        this.hiddenCodeUseCounter = hiddenCodeUseCounter;
        this.user = user;
        this.http = http;
    }

    /** Counts a visitor's request for a code that no brand issued; throws the refusal if it is one too many. */
    public void unknownCode(String code) {
        if (user.who().isEmpty()) {
            demand(codes.ask(ClientAddress.of(http), code, solution()), "Too many unknown codes", "Wait ten minutes.");
        }
    }

    /**
     * Runs a use case that compares a hidden code, if the client may try now.
     *
     * @param key the public key for which the code was typed, or ""
     */
    public <T> OwnerRequestResult<T> hiddenCode(
            OwnableItem item, String typed, String key, Supplier<OwnerRequestResult<T>> attempt) {
        String from = ClientAddress.of(http);
        demand(hiddenCodes.ask(from, item.id(), solution()), "Too many wrong hidden codes", "Wait one minute.");
        OwnerRequestResult<T> answer = attempt.get();
        if (answer.equals(OwnerRequestRefusalReason.HIDDEN_CODE.answer())) {
            hiddenCodes.wrong(from, item.id());
        }
        hiddenCodeUseCounter.count(item, typed, key, CheckVisitorData.of(http.getMethod(), from, http::getHeader));
        return answer;
    }

    private String solution() {
        return Optional.ofNullable(http.getHeader(WORK)).orElse("");
    }

    private void demand(CodeGuessLimiter.Price price, String title, String wait) {
        if (price == CodeGuessLimiter.Price.NONE) {
            throw new WebApplicationException(
                    RestExceptionMapper.response(new Problem(TOO_MANY, "GUESSES", title, wait)));
        } else if (price == CodeGuessLimiter.Price.WORK) {
            String how = "Find a counter so that SHA-256(challenge \".\" counter) begins with "
                    + CodeGuessLimiter.WORK_BITS + " zero bits and send challenge.counter in the header " + WORK + ".";
            throw new WebApplicationException(
                    Response.fromResponse(RestExceptionMapper.response(new Problem(TOO_MANY, "GUESSES", title, how)))
                            .header(WORK, codes.challenge(ClientAddress.of(http)))
                            .build());
        }
    }
}
