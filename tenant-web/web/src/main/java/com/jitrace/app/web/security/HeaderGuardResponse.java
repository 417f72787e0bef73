package com.jitrace.app.web.security;

import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Protects the headers of {@link SecurityHeaders} from changes, and removes headers that name the server's software. PrimeFaces sets a policy with a
 * nonce of its own: on console pages this nonce is added to our policy, elsewhere it is ignored.
 */
final class HeaderGuardResponse extends HttpServletResponseWrapper {
    private static final Pattern NONCE = Pattern.compile("'nonce-([A-Za-z0-9+/=_-]{16,100})'");
    private static final String POLICY = "Content-Security-Policy";
    private static final Set<String> NOT_TO_BE_TOLD = Set.of("server", "x-powered-by");
    private static final String MAY_CHANGE = "Cache-Control";
    private final String path;
    private final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    /** Writes the headers at once. They cannot be reset or changed afterwards, except that a page can set its Cache-Control. */
    HeaderGuardResponse(HttpServletResponse response, String path, Map<String, String> headers) {
        super(response);
        this.path = path;
        this.headers.putAll(headers);
        headers.forEach(super::setHeader);
    }

    @Override
    public void reset() {
        super.reset();
        headers.forEach(super::setHeader);
    }

    @Override
    public void setHeader(String name, @Nullable String value) {
        if (passes(name, value)) {
            super.setHeader(name, value);
        }
    }

    @Override
    public void addHeader(String name, @Nullable String value) {
        if (passes(name, value)) {
            super.addHeader(name, value);
        }
    }

    private boolean passes(String name, @Nullable String value) {
        if (NOT_TO_BE_TOLD.contains(name.toLowerCase(Locale.ROOT))) {
            return false;
        }
        if (!name.equalsIgnoreCase(POLICY)) {
            return name.equalsIgnoreCase(MAY_CHANGE) || !headers.containsKey(name);
        }
        Matcher nonce = NONCE.matcher(value == null ? "" : value);
        if (SecurityHeaders.isConsole(path) && nonce.find()) {
            headers.put(POLICY, SecurityHeaders.policy(path, nonce.group(1)));
            super.setHeader(POLICY, headers.get(POLICY));
        }
        return false;
    }
}
