package com.jitrace.app.web.publicpage;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.code.ItemByHiddenCodeService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.job.Job;
import com.jitrace.app.organisation.job.JobService;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.rest.Scanner;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A hidden code is printed as a QR code, and finds its bottle without the outer label. */
class CapCodesIT {

    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.shared();

    private final Batch bottles = BRAND.released(BRAND.product("Capped bottle"), 3);

    @Test
    void zbarReadsThePrintedCapAt300DpiAndItsLinkGivesTheVoucher(@TempDir Path folder) throws Exception {
        Reply design = BRAND.user
                .post(
                        "label-designs",
                        Body.of("name", "Cap with a QR code")
                                .and("stock", "ROLL")
                                .and("width", 18)
                                .and("height", 20)
                                .and("symbol", "QR_HIDDEN"))
                .expect(200);
        assertThat(design.text()).contains("must be a pair");
        byte[] drawing = firstEntry(printed(design, "SVG"));
        String link = Scanner.readAt(300, Files.write(folder.resolve("cap.svg"), drawing));
        String path = URI.create(link).getPath();
        assertThat(path).isEqualTo(Drinker.capPath(bottles, 0));
        assertThat(new String(printed(design, "CSV"), StandardCharsets.UTF_8))
                .contains(",inner_code,inner_link\r\n", "," + link + "\r\n");

        BRAND.offerVouchers(bottles, "A");
        Drinker drinker = new Drinker();
        String page = drinker.opens(path);
        assertThat(page).contains("Capped bottle", "use-hidden");
        assertThat(drinker.page(drinker.presses(page, ""))).contains(bottles.ref() + "-A");
    }

    @Test
    void theHiddenCodeIsInNoAddressPageOrLog() {
        BRAND.hiddenCodes(bottles);
        BRAND.offerVouchers(bottles, "A");
        String hidden = Drinker.hiddenCode(bottles, 0);
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        StreamHandler handler = new StreamHandler(log, new SimpleFormatter());
        Logger.getLogger("").addHandler(handler);
        try {
            Drinker drinker = new Drinker();
            Reply scan = drinker.browser().get(Drinker.capPath(bottles, 0)).expect(303);
            assertThat(scan.header("Location")).isEqualTo("/c/" + bottles.code(0));
            assertThat(scan.header("Set-Cookie")).contains("HttpOnly");
            assertThat(scan.header("Cache-Control")).isEqualTo("no-store");
            String page = drinker.page(scan);
            Reply voucher = drinker.presses(page, "").expect(200);
            assertThat(List.of(page, voucher.text(), voucher.http().uri().toString()))
                    .noneMatch(text -> text.contains(hidden));

            Drinker friend = new Drinker();
            assertThat(friend.page(friend.presses(page, "")))
                    .as("a shared address")
                    .doesNotContain(bottles.ref() + "-A");
        } finally {
            Logger.getLogger("").removeHandler(handler);
            handler.close();
        }
        assertThat(log.toString(StandardCharsets.UTF_8)).doesNotContain(hidden);
    }

    @Test
    void aTestPurchaseKnowsTrueCapsAndStoresNoHiddenCode() {
        String cap = "https://id.example.com" + Drinker.capPath(bottles, 1);
        String copied = "https://id.example.com/h/" + bottles.code(0) + Drinker.hiddenCode(bottles, 2);
        String alone = Drinker.hiddenCode(bottles, 1);
        assertThat(Stream.of(cap, copied, alone))
                .map(code -> BRAND.user
                        .post("visits/scans", Body.of("code", code))
                        .object()
                        .getString("sign"))
                .containsExactly("FITS", "NOT_ISSUED", "HIDDEN_CODE");
        int alert = BRAND.user
                .post("visits", Body.of("seller", "A stall").and("codes", List.of(cap, copied, alone)))
                .expect(201)
                .object()
                .getInt("alert");
        assertThat(BRAND.user.get("alerts/" + alert).expect(200).text())
                .contains("shelf-hidden-code", "/h/" + bottles.code(0))
                .doesNotContain(alone, Drinker.hiddenCode(bottles, 2));
        assertThat(BRAND.user.list("search?q=" + cap).getFirst().getString("id"))
                .isEqualTo(bottles.code(1));
    }

    @Test
    void staffFindTheItemOfThirteenCharactersAndAnotherBrandDoesNot() {
        String hidden = Drinker.hiddenCode(bottles, 2);
        Job found =
                search(BRAND, hidden.substring(0, 4) + " " + hidden.substring(4).toLowerCase(Locale.ROOT));
        assertThat(found.outcome()).isEqualTo(bottles.ref() + "/2");
        assertThat(found.parameters() + found.subject()).doesNotContain(hidden);

        TestBrand rival = TestBrand.fresh("Rival distiller");
        rival.issued(rival.product("Other bottle"), 2);
        assertThat(search(rival, hidden).reason()).isEqualTo("search.hidden.none");
    }

    private static Job search(TestBrand brand, String typed) {
        String id = brand.organisation
                .as(
                        Role.BRAND_USER,
                        () -> APPLICATION.the(ItemByHiddenCodeService.class).start(typed))
                .orElseThrow()
                .id();
        APPLICATION.settle();
        return brand.organisation
                .as(Role.BRAND_USER, () -> APPLICATION.the(JobService.class).find(id))
                .orElseThrow();
    }

    private byte[] printed(Reply design, String format) throws IOException {
        String job = BRAND.approve(BRAND.user
                .post(
                        "print-orders",
                        Body.of("batch", bottles.ref())
                                .and("design", design.object().getString("id"))
                                .and("format", format))
                .expect(202)
                .object()
                .getString("approval"));
        return firstEntry(Files.readAllBytes(BRAND.organisation
                .as(Role.BRAND_ADMIN, () -> APPLICATION.the(JobService.class).secret("labels.print", job))
                .orElseThrow()
                .file()));
    }

    private static byte[] firstEntry(byte[] archive) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(archive))) {
            zip.getNextEntry();
            return zip.readAllBytes();
        }
    }
}
