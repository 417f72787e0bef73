package com.jitrace.app.web.monitoring;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.organisation.tenancy.DatabaseDeadline;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestSessions;
import jakarta.servlet.Filter;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.security.Principal;
import java.time.Duration;
import org.hibernate.JDBCException;
import org.junit.jupiter.api.Test;

class PublicDeadlineFilterIT {

    @Test
    void aConsumersPageHasItsDeadlineAlsoWithASession() {
        assertThatThrownBy(() -> readSignedIn("/passport/01/09506000134352", 30))
                .isInstanceOf(JDBCException.class);
    }

    @Test
    void otherSignedInRequestsWaitForTheDatabase() {
        assertThatCode(() -> readSignedIn("/api/v1/products", 1)).doesNotThrowAnyException();
    }

    private void readSignedIn(String path, int querySeconds) throws IOException, ServletException {
        Principal clerk = () -> "clerk";
        HttpServletRequest request = (HttpServletRequest) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {HttpServletRequest.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "getRequestURI" -> path;
                    case "getMethod" -> "GET";
                    case "getUserPrincipal" -> clerk;
                    default -> throw new UnsupportedOperationException(method.getName());
                });
        Filter filter = new PublicDeadlineFilter(new DatabaseDeadline.Limit(Duration.ofMillis(300)));
        filter.doFilter(
                request,
                null,
                (same, none) -> TestSessions.readOnlyControl(Sql.of("SELECT SLEEP(?)", querySeconds)::number));
    }
}
