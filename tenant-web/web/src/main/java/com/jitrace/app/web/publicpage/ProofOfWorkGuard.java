package com.jitrace.app.web.publicpage;

import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.security.SecurityFilter;
import com.jitrace.app.web.security.address.ClientAddress;
import com.jitrace.app.web.security.address.CodeGuessLimiter;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Optional;

/** Requires a proof of work from clients that ask for many unknown codes. */
@ApplicationScoped
class ProofOfWorkGuard {
    private static final int TOO_MANY = 429;

    private final CodeGuessLimiter guesses;
    private final CurrentUser user;

    @Inject
    ProofOfWorkGuard(CodeGuessLimiter guesses, CurrentUser user) {
        this.guesses = guesses;
        this.user = user;
    }

    /** Counts a request for an unknown code; true when it was answered with a demand for work or with a refusal. */
    boolean turnedAway(HttpServletRequest request, HttpServletResponse response, ItemPageAddress address)
            throws ServletException, IOException {
        String from = ClientAddress.of(request);
        String work = Optional.ofNullable(request.getParameter("work")).orElse("");
        CodeGuessLimiter.Price price =
                user.who().isPresent() ? CodeGuessLimiter.Price.FREE : guesses.ask(from, address.serial(), work);
        if (price == CodeGuessLimiter.Price.FREE) {
            return false;
        }
        Language language = ItemServlet.chosen(request);
        response.setStatus(TOO_MANY);
        response.setHeader("Content-Language", language.tag());
        request.setAttribute("text", Texts.in(language));
        request.setAttribute("address", address.path() + "?lang=" + language.tag());
        request.setAttribute("challenge", price == CodeGuessLimiter.Price.WORK ? guesses.challenge(from) : "");
        request.setAttribute("bits", CodeGuessLimiter.WORK_BITS);
        request.setAttribute("nonce", request.getAttribute(SecurityFilter.NONCE));
        request.getRequestDispatcher("/WEB-INF/consumer/work.xhtml").forward(request, response);
        return true;
    }
}
