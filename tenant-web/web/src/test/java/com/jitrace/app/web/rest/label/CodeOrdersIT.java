package com.jitrace.app.web.rest.label;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.printing.PrintFileDownloadService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import jakarta.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;

/** Codes and small labels for several products in one order. */
class CodeOrdersIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.shared();

    private final String lipstick =
            BRAND.admin.read("products/" + BRAND.product("Lipstick")).getString("gtin");

    @Test
    void oneApprovalAndOneDownloadCoverAllProducts() throws IOException {
        BRAND.admin.record(
                "products",
                Body.of("gtin", BRAND.organisation.gtin(6_601))
                        .and("name", "Mascara")
                        .and("sku", "MAS-1"));
        Reply design = BRAND.user
                .post(
                        "label-designs",
                        Body.of("name", "Cap")
                                .and("stock", "ROLL")
                                .and("width", 15)
                                .and("height", 15)
                                .and("symbol", "QR_SHORT"))
                .expect(200);
        assertThat(design.rows("notes"))
                .map(note -> note.getString("code"))
                .containsExactly("labels.below-retail", "labels.bare");

        JsonObject ordered = BRAND.user
                .csv(
                        "code-orders?format=CSV&design=" + design.object().getString("id"),
                        "Artikelnummer;Menge",
                        lipstick + ";3",
                        "mas-1;2",
                        "unsold;")
                .expect(200)
                .object();
        String approval = BRAND.admin.list("approvals").stream()
                .filter(one -> ordered.getJsonArray("ids")
                        .equals(one.getJsonObject("content").get("batches")))
                .findFirst()
                .orElseThrow()
                .getString("id");
        assertThat(TestBrand.decide(BRAND.secondAdmin, approval).text()).contains("not issued yet");
        APPLICATION.settle();
        BRAND.approve(approval);

        String order = BRAND.user.list("print-orders").stream()
                .filter(one -> one.getString("product").equals("Mascara"))
                .findFirst()
                .orElseThrow()
                .getString("id");
        assertThat(links(BRAND.partner().organisation.as(Role.DISTRIBUTOR, () -> download(order))))
                .isEmpty();
        List<String> links = links(BRAND.organisation.as(Role.BRAND_USER, () -> download(order)));
        assertThat(links).hasSize(5).allMatch(link -> link.matches(".*/c/\\w{20}"));
        assertThat(BRAND.user
                        .record("releases", Body.codes(links.toArray(String[]::new)))
                        .getInt("items"))
                .isEqualTo(5);
        assertThat(links(BRAND.organisation.as(Role.BRAND_USER, () -> download(order))))
                .isEmpty();
    }

    @Test
    void aRefusedRowOrdersNothing() {
        List<JsonObject> before = BRAND.user.list("batches");
        assertThat(BRAND.user
                        .csv(
                                "code-orders?format=SVG",
                                "gtin,quantity,lot",
                                lipstick + ",1,L-0",
                                "other,1,",
                                lipstick + ",10001,")
                        .faults())
                .containsExactly("labels.lot-unknown", "print.product-unknown", "order.count");
        assertThat(BRAND.user
                        .csv("code-orders", "gtin,quantity", lipstick + ",60000", lipstick + ",60000")
                        .faults())
                .containsExactly("order.licence");

        String waiting = BRAND.organisation.gtin(6_602);
        BRAND.admin
                .post("products", Body.of("gtin", waiting).and("name", "Kohl"))
                .expect(202);
        assertThat(BRAND.user
                        .csv("code-orders", "gtin,quantity", lipstick + ",1", waiting + ",1")
                        .faults())
                .containsExactly("order.product-waiting");
        assertThat(BRAND.user.list("batches")).isEqualTo(before);
    }

    private static byte[] download(String order) {
        try {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            APPLICATION.the(PrintFileDownloadService.class).downloadAll(order, out);
            return out.toByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> links(byte[] archives) throws IOException {
        List<String> links = new ArrayList<>();
        ZipInputStream all = new ZipInputStream(new ByteArrayInputStream(archives));
        while (all.getNextEntry() != null) {
            ZipInputStream one = new ZipInputStream(all);
            one.getNextEntry();
            new String(one.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .skip(1)
                    .forEach(row -> links.add(row.split(",", -1)[3]));
        }
        return links;
    }
}
