package com.jitrace.app.web.publicpage;

import com.jitrace.app.web.template.Templates;
import jakarta.inject.Inject;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Gets the secret of a link to its page as the parameter {@value #SECRET}. A browser does not send what follows {@code #}, so the link is first
 * answered with a small page that posts it. Opening a link never uses it up, because mail programs and messengers fetch links.
 */
public class SecretLinkFilter implements Filter {
    public static final String SECRET = "secret";

    private static final String REPORT = "/report/(?:01/[^?]+/21|c)/[^/?]+";
    private static final Pattern PAGE =
            Pattern.compile("(?:/console/(?:join|password|application)\\.xhtml|/supplier-(?:sheet|claim)/|" + REPORT
                    + "/(?:status|evidence\\.pdf))\\?.*|/console/mail\\.xhtml\\?confirm=address.*");
    /** Links that earlier releases sent have their secret in the query or the path. */
    private static final Pattern SENT_EARLIER = Pattern.compile(
            "(?:/console/(?:join|password|application|mail)\\.xhtml\\?(?:.*&)?(?:token|key|code)=|/supplier-sheet/|"
                    + REPORT + "/)([\\w-]{32,75})(?:[/?&].*)?");

    private final Templates templates;

    @Inject
    public SecretLinkFilter(Templates templates) {
        this.templates = templates;
    }

    /** The secret that came with this request, or "". */
    static String secretOf(HttpServletRequest request) {
        return Objects.requireNonNullElse(request.getParameter(SECRET), "");
    }

    @Override
    public void doFilter(ServletRequest raw, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        HttpServletRequest request = (HttpServletRequest) raw;
        String address = request.getRequestURI() + "?" + Objects.requireNonNullElse(request.getQueryString(), "");
        Matcher earlier = SENT_EARLIER.matcher(address);
        if (earlier.matches()) {
            chain.doFilter(new LinkRequest(request, Optional.of(earlier.group(1))), response);
        } else if (!PAGE.matcher(address).matches()) {
            chain.doFilter(request, response);
        } else if (request.getMethod().equals("POST")) {
            chain.doFilter(new LinkRequest(request, Optional.empty()), response);
        } else {
            templates.answer(
                    "link.jte", Map.of("text", ItemServlet.texts(request)), request, (HttpServletResponse) response);
        }
    }

    private static final class LinkRequest extends HttpServletRequestWrapper {
        private final Optional<String> inAddress;

        LinkRequest(HttpServletRequest request, Optional<String> inAddress) {
            super(request);
            this.inAddress = inAddress;
        }

        /** A person without scripts pastes the whole link. */
        @Override
        public @Nullable String getParameter(String name) {
            String posted = super.getParameter(name);
            if (!name.equals(SECRET)) {
                return posted;
            }
            return inAddress.orElseGet(() -> posted == null
                    ? ""
                    : posted.substring(posted.lastIndexOf('#') + 1).strip());
        }
    }
}
