package com.jitrace.app.web.security.signin;

import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.signon.IdentityProviderException;
import com.jitrace.app.organisation.signon.SignOnService;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.web.security.HttpRefusal;
import com.jitrace.app.web.security.Problem;
import com.jitrace.app.web.security.ProblemWriter;
import com.jitrace.app.web.security.SessionGuard;
import com.jitrace.app.web.security.WebSettings;
import com.jitrace.app.web.security.address.AnonymousRateLimits;
import com.jitrace.app.web.security.address.ClientAddress;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sends the browser to an organisation's identity provider, and takes it back. */
@WebServlet("/sign-on/*")
public class SignOnServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;
    private static final Logger LOG = Logger.getLogger(SignOnServlet.class.getName());
    private static final Pattern PATH = Pattern.compile("/([0-9a-f]{32})(/back)?");
    private static final String FAULT_PAGE = "/console/signin.xhtml?provider=";
    private static final String LAST_ORGANISATION = "jitrace-organisation";
    private static final int ATTEMPT_SECONDS_MAX = 900;
    private static final int REMEMBERED_SECONDS = 365 * 24 * 3600;

    @Inject
    private transient SignOnService signOnService;

    @Inject
    private transient SignInFlow signInFlow;

    @Inject
    private transient WebSettings settings;

    @Inject
    private transient RandomGenerator random;

    @Inject
    private transient AnonymousRateLimits rateLimits;

    /** The organisation at whose provider this browser signed in last. */
    public static Optional<String> lastOrganisation(HttpServletRequest request) {
        return PreferenceCookies.values(request, LAST_ORGANISATION)
                .filter(id -> id.matches("[0-9a-f]{32}"))
                .findFirst();
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        Matcher path = PATH.matcher(String.valueOf(request.getPathInfo()));
        if (!path.matches()) {
            ProblemWriter.answer(request, response, HttpRefusal.of(Problem.of(404)));
            return;
        }
        OrganisationId organisation = new OrganisationId(path.group(1));
        String next;
        try {
            if (rateLimits.signOn(ClientAddress.of(request)) > 0) {
                next = FAULT_PAGE + IdentityProviderException.Reason.TOO_OFTEN;
            } else {
                next = path.group(2) == null ? begin(response, organisation) : finish(request, response, organisation);
            }
        } catch (IdentityProviderException fault) {
            LOG.log(Level.INFO, "a sign-on for {0} failed: {1}", new Object[] {organisation, fault.getMessage()});
            next = FAULT_PAGE + fault.reason();
        }
        response.setStatus(HttpServletResponse.SC_SEE_OTHER);
        response.setHeader("Location", next);
    }

    private String begin(HttpServletResponse response, OrganisationId organisation) throws IdentityProviderException {
        String attempt = SecretTokens.random(random);
        response.addCookie(SessionGuard.secretCookie(cookieName(), attempt, ATTEMPT_SECONDS_MAX, settings.tls()));
        return signOnService.begin(organisation, attempt).toString();
    }

    private String finish(HttpServletRequest request, HttpServletResponse response, OrganisationId organisation)
            throws IdentityProviderException {
        response.addCookie(SessionGuard.secretCookie(cookieName(), "", 0, settings.tls()));
        String attempt =
                PreferenceCookies.values(request, cookieName()).findFirst().orElse("");
        String state = Objects.toString(request.getParameter("state"), "");
        if (request.getParameter("error") != null) {
            throw signOnService.refusal(
                    organisation,
                    attempt,
                    state,
                    request.getParameter("error") + " "
                            + Objects.toString(request.getParameter("error_description"), ""));
        }
        SignedInUser who =
                signOnService.finish(organisation, attempt, state, Objects.toString(request.getParameter("code"), ""));
        PreferenceCookies.keep(response, LAST_ORGANISATION, organisation.value(), REMEMBERED_SECONDS);
        signInFlow.admit(request, response, who);
        return "/console/home.xhtml";
    }

    private String cookieName() {
        return settings.tls() ? "__Host-jitrace-sign-on" : "jitrace-sign-on";
    }
}
