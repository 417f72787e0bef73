package com.jitrace.app.web.rest.customer;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.governance.legal.LegalPageService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LegalPagesIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestOrganisation OPERATORS = TestOrganisation.operator(APPLICATION);
    private static final ApiClient OPERATOR = ApiClient.of(OPERATORS.person(Role.OPERATOR));

    private static Reply publish(String kind, String language, String content) {
        return OPERATOR.post(
                "legal-pages", Body.of("kind", kind).and("language", language).and("content", content));
    }

    @AfterEach
    void removeAll() {
        OPERATOR.list("legal-pages")
                .forEach(page -> publish(page.getString("kind"), page.getString("language"), "")
                        .expect(200));
    }

    @Test
    void anItemsPageLinksToWhatIsPublishedAndTextStaysText() {
        TestBrand brand = TestBrand.shared();
        String item = "/c/" + brand.released(brand.product("With a footer"), 1).code(0);
        assertThat(ApiClient.VISITOR.get(item).expect(200).text()).doesNotContain("/legal/");

        publish("privacy", "en", "# Who\r\nWe <b>\r\nand you\r\n\r\nMore").expect(200);

        assertThat(ApiClient.VISITOR.get(item).text())
                .contains("/legal/privacy?lang=en")
                .doesNotContain("/legal/terms");
        assertThat(ApiClient.VISITOR.get("/legal/privacy?lang=zh-CN").text())
                .contains("隐私政策", "<h2>Who</h2>", "We &lt;b&gt;<br />and you", "<p>More");
        publish("privacy", "zh-CN", "我们").expect(200);
        assertThat(ApiClient.VISITOR.get("/legal/privacy?lang=zh-CN").text())
                .contains("我们")
                .doesNotContain("Who");
        ApiClient.VISITOR.get("/legal/terms").expect(404);
    }

    @Test
    void anAddressLeadsToTheOperatorsOwnPageAndBadInputIsRefused() {
        assertThat(ApiClient.VISITOR.get("/legal/").text()).contains("have not published");
        publish("terms", "en", " https://operator.example/terms\n").expect(200);

        assertThat(ApiClient.VISITOR.get("/legal/terms").expect(302).header("Location"))
                .isEqualTo("https://operator.example/terms");
        publish("cookies", "en", "x").expect(400);
        assertThat(publish("terms", "en", "x".repeat(LegalPageService.CONTENT_CHARACTERS_MAX + 1))
                        .faults())
                .containsExactly("legal.too-long");
    }
}
