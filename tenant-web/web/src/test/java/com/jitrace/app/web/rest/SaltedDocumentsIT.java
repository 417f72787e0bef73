package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.chain.merkle.Hash;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** Somebody who guesses the words of a document cannot find its hash on the chain. */
class SaltedDocumentsIT {
    private static final TestBrand BRAND = TestBrand.shared();

    private static String hash(String text) {
        return Hash.over(text.getBytes(StandardCharsets.UTF_8)).hex();
    }

    @Test
    void aProductsSheetHasASaltThatItsProofOpens() {
        Batch tea = BRAND.released(BRAND.product("Guessable tea"), 1);

        String sheet = tea.verdict(0).getJsonObject("proof").getString("sheet");

        assertThat(sheet).containsPattern("\"salt\":\"[0-9a-f]{32}\"");
        assertThat(BRAND.admin.read("products/" + tea.product()).getString("sheetHash"))
                .isEqualTo(hash(sheet));
    }

    @Test
    void aRecallsNoticeHasASalt() {
        Batch tea = BRAND.released(BRAND.product("Recalled tea"), 1);

        BRAND.approved("recalls", tea.all().and("reason", "Glass").and("remedy", "Return it"));

        assertThat(tea.verdict(0).toString())
                .contains("Return it", "\\\"doc\\\":")
                .doesNotContain(hash("{\"reason\":\"Glass\",\"remedy\":\"Return it\"}"));
    }
}
