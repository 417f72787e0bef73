package com.jitrace.app.web.security;

import com.jitrace.app.governance.support.SupportSessionService;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SupportGrant;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.web.security.address.ClientAddress;
import jakarta.inject.Inject;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpSession;
import java.io.IOException;
import java.util.Optional;

/** Turns an operator's request into that of a brand's auditor, under the brand's grant and for reading only. It runs before the roles are checked. */
public class SupportAccessFilter implements Filter {
    /** Names the brand in the request of a program. */
    public static final String HEADER = "X-JiTrace-Support";

    /** Session attribute: the id of the brand at which the operator looks in the console. */
    public static final String BRAND = "jitrace.support-brand";

    /** Request attribute: the {@link SupportGrant} under which it is answered. */
    public static final String GRANT = "jitrace.support-grant";

    private static final String EXIT = "/console/customers.xhtml";
    private static final HttpRefusal NOT_GRANTED = HttpRefusal.of(new Problem(
            403,
            "NO_SUPPORT_ACCESS",
            "No support access",
            "This brand grants no support access at present. Ask one of its administrators."));
    private static final HttpRefusal READ_ONLY = HttpRefusal.of(new Problem(
            403, "SUPPORT_READS_ONLY", "Support access is read only", "Nothing was changed. Ask the brand to do it."));

    private final CurrentUser user;
    private final SupportSessionService supportSessionService;
    private final WebSettings settings;

    @Inject
    public SupportAccessFilter(CurrentUser user, SupportSessionService supportSessionService, WebSettings settings) {
        this.user = user;
        this.supportSessionService = supportSessionService;
        this.settings = settings;
    }

    @Override
    public void doFilter(ServletRequest raw, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        HttpServletRequest request = (HttpServletRequest) raw;
        Optional.ofNullable(request.getHeader(HEADER))
                .or(() -> brandOfSession(request))
                .flatMap(brand -> enter(request, brand))
                .ifPresent(refusal -> request.setAttribute(SecurityFilter.REFUSED, refusal));
        chain.doFilter(request, response);
    }

    private Optional<String> brandOfSession(HttpServletRequest request) {
        HttpSession session = request.getSession(false);
        if (session == null || !(session.getAttribute(BRAND) instanceof String brand)) {
            return Optional.empty();
        }
        String path = HttpRequestGuardInput.from(request).path();
        if (path.equals(EXIT)) {
            session.removeAttribute(BRAND);
        }
        boolean operator = user.who().filter(who -> who.has(Role.OPERATOR)).isPresent();
        return operator && !path.equals(EXIT) && !PageAccess.OPEN.contains(path)
                ? Optional.of(brand)
                : Optional.empty();
    }

    private Optional<HttpRefusal> enter(HttpServletRequest request, String brand) {
        HttpRequestGuardInput asked = HttpRequestGuardInput.from(request);
        if (!asked.reads()) {
            return Optional.of(READ_ONLY);
        }
        ClientAddress.find(request, settings.proxies());
        try (RequestOrigin.Visit visit = new RequestOrigin(ClientAddress.of(request)).enter()) {
            Optional<SupportGrant> grant = supportSessionService.enter(brand, asked.rawPath());
            if (grant.isPresent()) {
                request.setAttribute(GRANT, grant.get());
                return Optional.empty();
            }
            Optional.ofNullable(request.getSession(false)).ifPresent(session -> session.removeAttribute(BRAND));
            return Optional.of(NOT_GRANTED);
        } catch (RuntimeException failed) {
            return Optional.of(ExceptionResponses.explain(failed, user.who().isPresent()));
        }
    }
}
