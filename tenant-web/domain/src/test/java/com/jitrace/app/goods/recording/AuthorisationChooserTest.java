package com.jitrace.app.goods.recording;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.chain.entry.AuthorisableAct;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AuthorisationChooserTest {
    private static final AuthorisationChooser.RequiredScope SALE = new AuthorisationChooser.RequiredScope(
            AuthorisableAct.SELL, Set.of(new ProductId("p")), PlaceInput.read("DE-HH", ""), 100);

    @Test
    void theAuthorisationThatFitsIsChosen() {
        assertThat(chosen(
                        auth("a", "ship", "*", "DE", 0),
                        auth("b", "sell", "p", "DE", 0),
                        auth("c", "sell", "p", "FR", 0)))
                .contains("b");
    }

    @Test
    void amongThoseThatFitTheNewestIsChosen() {
        assertThat(chosen(auth("z", "sell", "*", "*", 1), auth("b", "sell", "*", "*", 2)))
                .contains("b");
    }

    @Test
    void whatDoesNotFitIsNamedAllTheSameSoThatTheChainRefusesIt() {
        assertThat(chosen(auth("a", "ship", "*", "*", 0))).contains("a");
        assertThat(chosen(auth("a", "sell", "other", "*", 0))).contains("a");
        assertThat(chosen(auth("a", "sell", "*", "FR", 0))).contains("a");
        assertThat(chosen(auth("a", "sell", "*", "*", 101))).contains("a");
        CertifiedAuthorisation revoked = auth("a", "sell", "*", "*", 0);
        revoked.revoke(50);
        assertThat(chosen(revoked)).contains("a");
        assertThat(chosen(revoked, auth("b", "sell", "*", "FR", 0))).contains("b");
    }

    @Test
    void whoWasNeverAuthorisedHasNone() {
        assertThat(chosen()).isEmpty();
        assertThat(AuthorisationChooser.authorisation(
                        List.of(auth("a", "sell", "*", "*", 0)), new PartyId("another"), SALE))
                .isEmpty();
    }

    private static Optional<String> chosen(CertifiedAuthorisation... all) {
        return AuthorisationChooser.authorisation(List.of(all), new PartyId("me"), SALE)
                .map(CertifiedAuthorisation::id);
    }

    private static CertifiedAuthorisation auth(String id, String act, String product, String region, long from) {
        return new CertifiedAuthorisation(
                id,
                new PartyId("brand"),
                new PartyId("me"),
                List.of(act),
                List.of(product),
                List.of(region),
                from,
                1_000);
    }
}
