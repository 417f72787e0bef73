package com.jitrace.app.web.security.signin;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.ApiKeyAuthenticator;
import com.jitrace.app.organisation.factor.SessionAssuranceService;
import com.jitrace.app.organisation.signon.SignOnService;
import com.jitrace.app.organisation.tenancy.DatabaseDeadline;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.web.security.SecurityFilter;
import com.jitrace.app.web.security.SessionGuard;
import com.jitrace.app.web.testing.ApiClient;
import jakarta.servlet.http.HttpServletRequest;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class CallerAuthenticationIT {
    private final TestApplication application = TestApplication.running();

    /** The settings of sessions are read once, and must have the server's address. */
    @BeforeAll
    static void startTheServer() {
        ApiClient.VISITOR.read("owner-messages/push-key");
    }

    @Test
    void aConsumersRequestDoesNotWaitForTheLookUpOfItsKey() {
        assertThat(attributesAfterALookUpOf(120, "/api/v1/items/09506000134352/ABC"))
                .isEmpty();
        for (String path : List.of("/01/09506000134352/21/ABC", "/verify", "/api/v1/items/09506000134352/ABC/owner")) {
            assertThat(attributesAfterALookUpOf(120, path)).as(path).isEmpty();
        }
    }

    @Test
    void otherRequestsWaitForIt() {
        assertThat(attributesAfterALookUpOf(1, "/api/v1/sales")).containsExactly(SecurityFilter.KEY_REFUSED);
    }

    private List<Object> attributesAfterALookUpOf(int seconds, String path) {
        List<Object> attributes = new ArrayList<>();
        HttpServletRequest request = (HttpServletRequest) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {HttpServletRequest.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "getRequestURI" -> path;
                    case "getHeader" -> {
                        // the header is read under the same deadline as the key's row
                        TestSessions.readOnlyControl(Sql.of("SELECT SLEEP(?)", seconds)::number);
                        yield "Bearer unknown";
                    }
                    case "setAttribute" -> attributes.add(arguments[0]);
                    default -> throw new UnsupportedOperationException(method.getName());
                });
        new CallerAuthentication(
                        application.the(ApiKeyAuthenticator.class),
                        application.the(SessionGuard.class),
                        application.the(SessionAssuranceService.class),
                        application.the(SignOnService.class),
                        new DatabaseDeadline.Limit(Duration.ofMillis(300)))
                .identify(request);
        return attributes;
    }
}
