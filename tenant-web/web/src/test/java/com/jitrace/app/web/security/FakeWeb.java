package com.jitrace.app.web.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.session.UserSessionStore;
import com.jitrace.app.web.security.operation.RestOperations;
import com.jitrace.app.web.testing.WebBeans;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Requests and answers without a container, with only what the security filter needs. */
final class FakeWeb {
    static final RestOperations OPERATIONS = new RestOperations(WebBeans.resourcesAndProviders().stream());

    private FakeWeb() {}

    static HttpServletRequest request(String method, String path, Map<String, String> headers, String body) {
        Map<String, String> byName = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        byName.putAll(headers);
        return fake(HttpServletRequest.class, (proxy, called, arguments) -> switch (called.getName()) {
            case "getMethod" -> method;
            case "getRequestURI", "getServletPath" -> path;
            case "getHeader" -> byName.get((String) arguments[0]);
            case "getContentLengthLong" -> (long) body.length();
            case "getInputStream" -> stream(body);
            default -> nothing(called.getReturnType());
        });
    }

    /** A request for the start page from this address, with attributes that stay. */
    static HttpServletRequest from(String peer, Map<String, String> headers) {
        Map<String, String> byName = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        byName.put("Host", "127.0.0.1:8080");
        byName.putAll(headers);
        Map<String, Object> attributes = new HashMap<>();
        return fake(HttpServletRequest.class, (proxy, called, arguments) -> switch (called.getName()) {
            case "getMethod" -> "GET";
            case "getRequestURI", "getServletPath" -> "/";
            case "getDispatcherType" -> DispatcherType.REQUEST;
            case "getRemoteAddr" -> peer;
            case "getHeader" -> byName.get((String) arguments[0]);
            case "getHeaders" ->
                Collections.enumeration(Optional.ofNullable(byName.get((String) arguments[0])).stream()
                        .toList());
            case "getAttribute" -> attributes.get((String) arguments[0]);
            case "setAttribute" -> attributes.put((String) arguments[0], arguments[1]);
            default -> nothing(called.getReturnType());
        });
    }

    /** What a servlet behind the security filter reads from this request, which must reach it. */
    static String behindTheFilter(
            WebSettings settings, HttpServletRequest request, Function<HttpServletRequest, String> reading)
            throws IOException, ServletException {
        UserSessionStore none = fake(UserSessionStore.class, (proxy, called, arguments) -> Optional.empty());
        SessionGuard sessions = new SessionGuard(false, new Random(1), account -> Optional.empty(), none);
        List<String> seen = new ArrayList<>();
        new SecurityFilter(settings, sessions, new CurrentUser() {}, new Random(1), OPERATIONS)
                .doFilter(
                        request,
                        new Answer().response(),
                        (passed, response) -> seen.add(reading.apply((HttpServletRequest) passed)));
        assertThat(seen).hasSize(1);
        return seen.getFirst();
    }

    /** An answer that puts its cookies there, or a request that has them. */
    static <T> T keeping(Class<T> type, List<Cookie> cookies) {
        return fake(type, (proxy, called, arguments) -> switch (called.getName()) {
            case "addCookie" -> cookies.add((Cookie) arguments[0]);
            case "getCookies" -> cookies.toArray(Cookie[]::new);
            default -> nothing(called.getReturnType());
        });
    }

    @SuppressWarnings("unchecked")
    private static <T> T cast(Object object) {
        return (T) object;
    }

    /** The answer. */
    static final class Answer {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        private int status = 200;

        int status() {
            return status;
        }

        @Nullable
        String header(String name) {
            return headers.get(name);
        }

        String body() {
            return bytes.toString(StandardCharsets.UTF_8);
        }

        HttpServletResponse response() {
            return fake(HttpServletResponse.class, (proxy, called, arguments) -> {
                switch (called.getName()) {
                    case "setStatus" -> status = (int) arguments[0];
                    case "setHeader", "addHeader" -> headers.put((String) arguments[0], (String) arguments[1]);
                    case "setContentType" -> headers.put("Content-Type", (String) arguments[0]);
                    case "resetBuffer" -> bytes.reset();
                    case "reset" -> headers.clear();
                    default -> {
                        return switch (called.getName()) {
                            case "getStatus" -> status;
                            case "getHeader" -> headers.get((String) arguments[0]);
                            case "getContentType" -> headers.get("Content-Type");
                            case "getOutputStream" -> sink(bytes);
                            default -> nothing(called.getReturnType());
                        };
                    }
                }
                return nothing(called.getReturnType());
            });
        }
    }

    static <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(FakeWeb.class.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static @Nullable Object nothing(Class<?> type) {
        if (type == boolean.class) {
            return false;
        }
        if (type == int.class) {
            return 0;
        }
        return type == long.class ? (Object) 0L : null;
    }

    private static ServletInputStream stream(String text) {
        ByteArrayInputStream bytes = new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
        return new ServletInputStream() {
            @Override
            public int read() {
                return bytes.read();
            }

            @Override
            public boolean isFinished() {
                return bytes.available() == 0;
            }

            @Override
            public boolean isReady() {
                return true;
            }

            @Override
            public void setReadListener(ReadListener listener) {}
        };
    }

    private static ServletOutputStream sink(ByteArrayOutputStream bytes) {
        return new ServletOutputStream() {
            @Override
            public void write(int one) {
                bytes.write(one);
            }

            @Override
            public boolean isReady() {
                return true;
            }

            @Override
            public void setWriteListener(WriteListener listener) {}
        };
    }
}
