package com.jitrace.app.web.security;

import com.jitrace.app.limit.MemoryWorkSlots;
import com.jitrace.app.limit.ProcessorTurns;
import com.jitrace.app.limit.SlotOwner;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.session.UserSessionStore;
import com.jitrace.app.organisation.tenancy.StartRefusedException;
import com.jitrace.app.web.security.address.ClientAddress;
import com.jitrace.app.web.security.address.GeolocationSources;
import com.jitrace.app.web.security.address.TrustedProxies;
import com.jitrace.app.web.security.address.UnlistedProxyWarning;
import com.jitrace.app.web.security.operation.RestOperations;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Inject;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import jakarta.ws.rs.Path;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Guards every request: finds out the client's address, sets the headers, applies the rules in order, then checks session and sign-in. Exceptions never leave it as a
 * stack trace.
 */
public class SecurityFilter implements Filter {
    /** Request attribute: the nonce of this answer's inline style and script. */
    public static final String NONCE = "jitrace.nonce";

    /** Request attribute: the API key in the request is invalid. */
    public static final String KEY_REFUSED = "jitrace.key-refused";

    /** Request attribute: the exception with which the look-up of key or session failed. */
    public static final String CALLER_UNKNOWN = "jitrace.caller-unknown";

    /** Request attribute: the {@link HttpRefusal} of an earlier filter, which is answered here so that it gets the headers. */
    public static final String REFUSED = "jitrace.refused";

    /** Request attribute: the brand's own domain under which this request may be answered. */
    public static final String BRAND_DOMAIN = "jitrace.brand-domain";

    /** Request attribute: the scopes of the API key in the request. */
    public static final String KEY_SCOPES = "jitrace.key-scopes";

    /** Request attribute: see {@link RequestOrigin#keyLine}. */
    public static final String KEY_LINE = "jitrace.key-line";

    private static final int NONCE_BYTES = 18;
    private final LargeBodySlots largeBodies =
            new LargeBodySlots(Runtime.getRuntime().maxMemory());
    private final SignInSlots signIns = new SignInSlots();
    private final TrustedProxies proxies;
    private final GeolocationSources regions;
    private final UnlistedProxyWarning unlistedProxy;
    private final HostRule hosts;
    private final List<HttpRequestGuard> rules;
    private final RequestBodySizeRule bodies;
    private final KeyScopes keyScopes;
    private final SecurityHeaders answerHeaders;
    private final SessionGuard sessions;
    private final CurrentUser currentUser;
    private final RandomGenerator random;

    @Inject
    public SecurityFilter(
            WebSettings settings,
            SessionGuard sessions,
            CurrentUser currentUser,
            RandomGenerator random,
            RestOperations operations) {
        this.bodies = new RequestBodySizeRule(operations);
        this.keyScopes = new KeyScopes(operations);
        this.hosts = new HostRule(settings);
        this.proxies = settings.proxies();
        this.regions = settings.regions();
        this.unlistedProxy = new UnlistedProxyWarning(proxies);
        this.rules = List.of(new RequestPathGuard(), new MethodRule(), bodies, new OriginRule(hosts));
        this.answerHeaders = new SecurityHeaders(settings.tls());
        this.sessions = sessions;
        this.currentUser = currentUser;
        this.random = random;
    }

    /** Produces the web settings, {@link SessionGuard} and {@link RestOperations} once. */
    @ApplicationScoped
    static class Settled {
        @Produces
        @jakarta.inject.Singleton
        WebSettings settings() {
            WebSettings settings = WebSettings.fromEnvironment();
            if (settings.lacksProxies()) {
                throw new StartRefusedException("JITRACE_PROXIES must name the proxy that serves the public address");
            }
            return settings;
        }

        @Produces
        @jakarta.inject.Singleton
        SessionGuard sessions(
                WebSettings settings, RandomGenerator random, AccountService accountService, UserSessionStore kept) {
            return new SessionGuard(settings.tls(), random, accountService::standing, kept);
        }

        @Produces
        @jakarta.inject.Singleton
        RestOperations operations(BeanManager beans) {
            return new RestOperations(beans.getBeans(Object.class).stream()
                    .<Class<?>>map(Bean::getBeanClass)
                    .filter(type -> type.isAnnotationPresent(Path.class))
                    .distinct());
        }
    }

    @Override
    public void doFilter(ServletRequest rawRequest, ServletResponse rawResponse, FilterChain chain)
            throws IOException, ServletException {
        HttpServletRequest request = (HttpServletRequest) rawRequest;
        ClientAddress.find(request, proxies);
        regions.attach(request, proxies);
        unlistedProxy.examine(request);
        HttpRequestGuardInput asked = HttpRequestGuardInput.from(request);
        HeaderGuardResponse response = new HeaderGuardResponse(
                (HttpServletResponse) rawResponse, asked.path(), answerHeaders.forPath(asked.path(), nonce(request)));
        if (request.getDispatcherType() != DispatcherType.REQUEST) {
            chain.doFilter(request, response);
            return;
        }
        Optional<HttpRefusal> refusal = refusal(request, asked)
                .or(() -> stranger(request, asked))
                .or(() -> keyScopes.refuse(asked, request.getAttribute(KEY_SCOPES)));
        if (refusal.isPresent()) {
            ProblemWriter.answer(request, response, refusal.get());
            return;
        }
        HttpSession session = request.getSession(false);
        if (session != null && !sessions.isBound(request, session)) {
            refuseHandle(request, response, asked);
            return;
        }
        if (isConsolePage(asked.path()) && turnedAway(request, response, asked)) {
            return;
        }
        long bodyBytesMax = bodies.limit(asked);
        HttpServletRequest limited = new BodyLimitRequestWrapper(request, bodyBytesMax);
        try (SlotOwner.Scope owner = enterAsOwner(request);
                MemoryWorkSlots.Slot slot = largeBodies.admit(asked, bodyBytesMax, request.getUserPrincipal() != null);
                MemoryWorkSlots.Slot ofSignIn = signIns.admit(asked, limited);
                RequestOrigin.Visit visit = SessionTrust.of(request)
                        .caller(ClientAddress.of(request), Objects.toString(request.getAttribute(KEY_LINE), ""))
                        .enter()) {
            chain.doFilter(new SessionSecretRequestWrapper(limited, response, sessions), response);
        } catch (IOException | ServletException | RuntimeException broken) {
            ProblemWriter.answer(
                    request,
                    response,
                    ExceptionResponses.explain(broken, currentUser.who().isPresent()));
        }
    }

    /** From here on the request works for its caller's organisation. Operators are no tenant for whom long work would slow down. */
    private SlotOwner.Scope enterAsOwner(HttpServletRequest request) {
        Optional<SignedInUser> who = request.getUserPrincipal() == null ? Optional.empty() : currentUser.who();
        who.filter(user -> !user.has(Role.OPERATOR))
                .ifPresent(user -> ProcessorTurns.OF_NODE.noteRequest(user.organisationId()));
        return SlotOwner.enter(who.map(SignedInUser::organisationId).orElse(SlotOwner.VISITORS));
    }

    /** One nonce for each answer, also when the container dispatches the request through this filter again. */
    private String nonce(HttpServletRequest request) {
        Object known = request.getAttribute(NONCE);
        String nonce = known instanceof String text ? text : nonce();
        request.setAttribute(NONCE, nonce);
        return nonce;
    }

    private Optional<HttpRefusal> refusal(HttpServletRequest request, HttpRequestGuardInput asked) {
        return hosts.refuse(asked)
                .filter(foreign -> request.getAttribute(BRAND_DOMAIN) == null)
                .or(() -> rules.stream()
                        .flatMap(rule -> rule.refuse(asked).stream())
                        .findFirst())
                .or(() -> Optional.ofNullable((HttpRefusal) request.getAttribute(REFUSED)));
    }

    private static Optional<HttpRefusal> stranger(HttpServletRequest request, HttpRequestGuardInput asked) {
        if (request.getAttribute(CALLER_UNKNOWN) instanceof RuntimeException failed) {
            return Optional.of(ExceptionResponses.explain(failed, false));
        }
        // a hook reads the header itself, as the secret of its route
        boolean refused =
                request.getAttribute(KEY_REFUSED) != null && !asked.path().startsWith("/api/v1/hooks/");
        return asked.withApiKey() && asked.forProgram() && refused
                ? Optional.of(new HttpRefusal(
                        new Problem(
                                401,
                                "API_KEY",
                                "API key not accepted",
                                "The key is unknown, expired or revoked, or an administrator has to confirm it after a restore."),
                        Map.of("WWW-Authenticate", "Bearer")))
                : Optional.empty();
    }

    /** Expires a session cookie that came without its secret. The session itself is not ended, because it may belong to another user. */
    private void refuseHandle(HttpServletRequest request, HttpServletResponse response, HttpRequestGuardInput asked)
            throws IOException {
        sessions.forget(response);
        response.addHeader("Set-Cookie", "jitrace-handle=; Path=/; Max-Age=0; HttpOnly; SameSite=Lax");
        if (asked.method().equals("GET") && !asked.forProgram()) {
            response.setStatus(HttpServletResponse.SC_SEE_OTHER);
            response.setHeader("Location", asked.rawPath());
        } else {
            ProblemWriter.answer(request, response, HttpRefusal.of(Problem.of(401)));
        }
    }

    private static boolean isConsolePage(String path) {
        return path.startsWith("/console/") && !path.equals("/console/") && !PageAccess.OPEN.contains(path);
    }

    private boolean turnedAway(HttpServletRequest request, HttpServletResponse response, HttpRequestGuardInput asked)
            throws IOException {
        Optional<SignedInUser> who = currentUser.who();
        if (who.isEmpty()) {
            askToSignIn(request, response, asked);
        } else if (asked.path().equals("/console/home.xhtml") && who.get().has(Role.SALESPERSON)) {
            // letters, single sign-on and /console/ lead everybody to the overview
            response.setStatus(HttpServletResponse.SC_SEE_OTHER);
            response.setHeader("Location", "/console/dealers.xhtml");
        } else if (!PageAccess.allows(asked.path(), who.get())) {
            ProblemWriter.answer(request, response, ExceptionResponses.notAllowed(true));
        } else {
            return false;
        }
        return true;
    }

    private static void askToSignIn(
            HttpServletRequest request, HttpServletResponse response, HttpRequestGuardInput asked) throws IOException {
        boolean ajax = "partial/ajax".equals(request.getHeader("Faces-Request"));
        if (ajax) {
            response.setContentType("text/xml;charset=UTF-8");
            response.getWriter()
                    .write("<?xml version=\"1.0\" encoding=\"UTF-8\"?><partial-response><redirect url=\""
                            + SessionTrust.of(request).door() + "\"/></partial-response>");
        } else if (asked.method().equals("GET") || asked.method().equals("POST")) {
            response.setStatus(HttpServletResponse.SC_SEE_OTHER);
            response.setHeader("Location", SessionTrust.of(request).door());
        } else {
            ProblemWriter.answer(request, response, ExceptionResponses.notAllowed(false));
        }
    }

    private String nonce() {
        byte[] bytes = new byte[NONCE_BYTES];
        random.nextBytes(bytes);
        return Base64.getUrlEncoder().encodeToString(bytes);
    }
}
