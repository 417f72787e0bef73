package com.jitrace.app.web.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.ApiKeyScope;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyScopesTest {
    private final KeyScopes scopes = new KeyScopes(FakeWeb.OPERATIONS);

    @ParameterizedTest
    @CsvSource({
        "GET,/api/v1/products,READ",
        "GET,/api/v1/exports/links/x,CODES",
        "POST,/api/v1/exports/x/links,CODES",
        "POST,/api/v1/products,CATALOGUE",
        "POST,/api/v1/batches,CODES",
        "POST,/api/v1/sales,CAPTURE",
        "GET,/epcis/events,EXCHANGE",
        "GET,/epcis/epcs,EXCHANGE",
        "POST,/epcis/events,CAPTURE",
        "GET,/epcis/capture/x,CAPTURE",
        "POST,/epcis/capture,CAPTURE",
        "POST,/epcis/queries/x/subscriptions,EXCHANGE",
        "POST,/api/v1/sales/,CAPTURE",
        "HEAD,/api/v1/exports,CODES",
        "POST,/api/v1/gates/x/scans,CAPTURE",
        "DELETE,/api/v1/partners/authorisations/x,PARTNERS",
        "POST,/api/v1/people/keys,ALL",
        "POST,/api/v1/approvals/x/decisions,ALL",
        "POST,/api/v1/what-comes-later,ALL",
    })
    void aKeyNeedsTheScopeOfWhatItIsUsedFor(String method, String path, ApiKeyScope scope) {
        HttpRequestGuardInput asked = asked(method, path);
        assertThat(scopes.needed(asked)).isEqualTo(scope);
        assertThat(scopes.refuse(asked, Set.of(scope))).isEmpty();
        assertThat(scopes.refuse(asked, Set.of(ApiKeyScope.ALL))).isEmpty();
        if (scope != ApiKeyScope.ALL) {
            ApiKeyScope other = scope == ApiKeyScope.CAPTURE ? ApiKeyScope.CATALOGUE : ApiKeyScope.CAPTURE;
            assertThat(scopes.refuse(asked, Set.of(other)).map(r -> r.problem().code()))
                    .contains("SCOPE");
        }
    }

    @Test
    void aKeyOpensNoConsolePageAndASessionNeedsNoScope() {
        assertThat(scopes.refuse(asked("GET", "/console/home.xhtml"), Set.of(ApiKeyScope.ALL)))
                .isPresent();
        assertThat(scopes.refuse(asked("POST", "/api/v1/products"), null)).isEmpty();
    }

    private static HttpRequestGuardInput asked(String method, String path) {
        return new HttpRequestGuardInput(
                method, path, path, "", 0, false, "", Optional.empty(), Optional.empty(), false, true, false);
    }
}
