package com.jitrace.app.web.publicpage;

import static com.jitrace.app.governance.filing.IcpFilingService.PLATFORM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.governance.filing.DomainIcpFiling;
import com.jitrace.app.governance.filing.DomainVerificationFile;
import com.jitrace.app.governance.filing.IcpFilingService;
import com.jitrace.app.governance.legal.MapSettingService;
import com.jitrace.app.organisation.account.AccessDeniedException;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.HostReply;
import com.jitrace.app.web.testing.TestBrand;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What each domain shows in its footer and at its root, and the switch for maps. */
class FilingsIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestOrganisation OPERATORS = TestOrganisation.operator(APPLICATION);
    private static final TestBrand BRAND = TestBrand.fresh("Filed");
    private static final TestBrand OTHER = TestBrand.shared();
    private static final String ITEM =
            "/c/" + BRAND.released(BRAND.product("Filed bottle"), 1).code(0);
    private static final String DOMAIN = "check.filed.example";
    private static final String PLATFORM_HOST = "id.test.example";
    private static final DomainVerificationFile WECHAT =
            new DomainVerificationFile("MP_verify_Ab12Cd34.txt", "Ab12Cd34\r\n");
    private static final DomainIcpFiling OF_BRAND = new DomainIcpFiling("<b>酒厂</b>", "", "川ICP备22222222号", "", "");

    private final IcpFilingService icpFilingService = APPLICATION.the(IcpFilingService.class);
    private final MapSettingService maps = APPLICATION.the(MapSettingService.class);

    private static List<String> as(TestOrganisation who, Role role, Supplier<List<FieldFault>> change) {
        return who.as(role, change).stream().map(FieldFault::code).toList();
    }

    private static List<String> asBrand(Supplier<List<FieldFault>> change) {
        return as(BRAND.organisation, Role.BRAND_ADMIN, change);
    }

    private static List<String> asOperator(Supplier<List<FieldFault>> change) {
        return as(OPERATORS, Role.OPERATOR, change);
    }

    private static void validate(TestBrand brand) {
        brand.admin.post("domains", Body.of("name", DOMAIN)).expect(200);
        brand.admin.post("domains/" + DOMAIN + "/validations", Body.EMPTY).expect(200);
    }

    private void showMaps(TestOrganisation who, Role role, boolean shown) {
        who.as(role, () -> {
            maps.show(shown);
            return shown;
        });
    }

    @BeforeEach
    void validateTheDomain() {
        validate(BRAND);
    }

    @AfterEach
    void removeAll() {
        BRAND.admin.send("DELETE", "domains/" + DOMAIN);
        OTHER.admin.send("DELETE", "domains/" + DOMAIN);
        asOperator(() -> icpFilingService.save(PLATFORM, DomainIcpFiling.NONE));
        asOperator(() -> icpFilingService.removeFile(PLATFORM, WECHAT.name()));
        showMaps(OPERATORS, Role.OPERATOR, true);
    }

    @Test
    void eachDomainShowsItsOwnNumbersAndAllShowTheOperatorsBlockchainFiling() {
        assertThat(HostReply.get(ITEM).text()).doesNotContain("filing-");
        DomainIcpFiling operators = new DomainIcpFiling(
                "运营公司", "91350200MA2YJ1XR9G", "京ICP备11111111号-1", "京公网安备11010502030123号", "京网信备33333333号");
        assertThat(asOperator(() -> icpFilingService.save(PLATFORM, operators))).isEmpty();
        assertThat(asBrand(() -> icpFilingService.save(DOMAIN, OF_BRAND))).isEmpty();

        assertThat(List.of(ITEM, "/legal/"))
                .allSatisfy(path -> assertThat(HostReply.get(path).text())
                        .contains("运营公司 91350200MA2YJ1XR9G", "京ICP备11111111号-1", "https://beian.miit.gov.cn/")
                        .contains("webSearch?code=11010502030123", "京网信备33333333号")
                        .doesNotContain("川ICP"));
        assertThat(HostReply.get(DOMAIN, ITEM).text())
                .contains("&lt;b&gt;酒厂", "川ICP备22222222号", "京网信备33333333号")
                .doesNotContain("京ICP", "京公网安备", "运营公司");
    }

    @Test
    void aNumberWithATypingErrorOrWithoutDigitsIsNotStored() {
        assertThat(asBrand(() ->
                        icpFilingService.save(DOMAIN, new DomainIcpFiling("酒厂", "91350200MA2YJ1XR9H", "申请中", "", ""))))
                .containsExactly("registration.check-bad", "filing.number-bad");
        assertThat(icpFilingService.footer(DOMAIN)).isEmpty();
    }

    @Test
    void aFileIsPlainTextUnderItsOwnDomainOnly() {
        String path = "/" + WECHAT.name();
        assertThat(asBrand(() -> icpFilingService.addFile(DOMAIN, WECHAT))).isEmpty();
        assertThat(HostReply.get(DOMAIN + ":443", path).text())
                .contains(" 200 ", "nosniff")
                .endsWith("\r\n\r\nAb12Cd34");
        assertThat(HostReply.get(PLATFORM_HOST, path).status()).isNotEqualTo(200);

        asOperator(() -> icpFilingService.addFile(PLATFORM, new DomainVerificationFile(WECHAT.name(), "other")));
        assertThat(HostReply.get(PLATFORM_HOST, path).text()).endsWith("other");
        assertThat(HostReply.get("stranger.example", path).status()).isEqualTo(421);

        asBrand(() -> icpFilingService.addFile(DOMAIN, new DomainVerificationFile("baidu_verify_code-1.html", "1a2b")));
        assertThat(HostReply.get(DOMAIN, "/baidu_verify_code-1.html").text()).contains("text/plain");

        assertThat(asBrand(() -> icpFilingService.removeFile(DOMAIN, WECHAT.name())))
                .isEmpty();
        assertThat(HostReply.get(DOMAIN, path).status()).isNotEqualTo(200);
    }

    @Test
    void aFileHasNoMarkupAndNoAddressOfTheProduct() {
        assertThat(List.of(
                        "started.txt",
                        "index.html",
                        "security.txt",
                        "verify",
                        "static/region-cells.txt",
                        "long-enough.js"))
                .allSatisfy(name -> assertThat(
                                asBrand(() -> icpFilingService.addFile(DOMAIN, new DomainVerificationFile(name, "a"))))
                        .containsExactly("filing.file-name-bad"));
        assertThat(List.of("<script>", "alert(1)", "", "a".repeat(501)))
                .allSatisfy(text -> assertThat(asBrand(() ->
                                icpFilingService.addFile(DOMAIN, new DomainVerificationFile(WECHAT.name(), text))))
                        .containsExactly("filing.file-content-bad"));
    }

    @Test
    void onlyTheOwnerOfADomainChangesIt() {
        assertThat(List.of(
                        asBrand(() -> icpFilingService.addFile(PLATFORM, WECHAT)),
                        asBrand(() -> icpFilingService.save("unknown.example", OF_BRAND)),
                        asOperator(() -> icpFilingService.addFile(DOMAIN, WECHAT)),
                        as(OTHER.organisation, Role.BRAND_ADMIN, () -> icpFilingService.save(DOMAIN, OF_BRAND))))
                .containsOnly(List.of("filing.not-own"));
        assertThatThrownBy(() -> as(BRAND.organisation, Role.BRAND_USER, () -> icpFilingService.save(DOMAIN, OF_BRAND)))
                .isInstanceOf(AccessDeniedException.class);
    }

    @Test
    void theNextOwnerOfADomainInheritsNothing() {
        asBrand(() -> icpFilingService.save(DOMAIN, OF_BRAND));
        asBrand(() -> icpFilingService.addFile(DOMAIN, WECHAT));
        BRAND.admin.send("DELETE", "domains/" + DOMAIN);
        validate(OTHER);

        assertThat(OTHER.organisation.as(Role.BRAND_ADMIN, () -> icpFilingService.entries(DOMAIN)))
                .contains(new IcpFilingService.DomainEntries(DomainIcpFiling.NONE, List.of()));
    }

    @Test
    void withoutMapsAnItemsPlacesStayInWords() {
        assertThat(HostReply.get(ITEM + "?map=1&region=CN-GD").text()).contains("land.svg");
        assertThatThrownBy(() -> showMaps(BRAND.organisation, Role.BRAND_ADMIN, false))
                .isInstanceOf(AccessDeniedException.class);

        showMaps(OPERATORS, Role.OPERATOR, false);

        assertThat(ApiClient.VISITOR.get(ITEM + "?map=1&region=CN-GD").text())
                .contains("<ol class=\"journey\">", "data-testid=\"legend\"")
                .doesNotContain("land.svg", "on a map");
    }
}
