package com.jitrace.app.web.rest.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.media.PictureService;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestReceiver;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.regex.Pattern;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A shop's export brings its SKUs and pictures. */
class ShopCatalogueIT {
    private static final TestBrand BRAND = TestBrand.shared();

    private final TestReceiver shop = new TestReceiver();

    /** A picture is as wide as its name says. */
    @BeforeEach
    void servePictures() {
        shop.answerBy(exchange -> {
            String width = exchange.getRequestURI().getPath().replaceAll("\\D", "");
            exchange.sendResponseHeaders(width.isEmpty() ? 404 : 200, 0);
            if (!width.isEmpty()) {
                ImageIO.write(
                        new BufferedImage(Integer.parseInt(width), 40, BufferedImage.TYPE_INT_RGB),
                        "png",
                        exchange.getResponseBody());
            }
        });
    }

    @AfterEach
    void stop() {
        shop.close();
    }

    @Test
    void eachVariantOfShopifyGetsItsOwnPictureAndTheCommonOnes() {
        String file = """
                Handle,Title,Option1 Value,Variant SKU,Variant Barcode,Image Src,Variant Image
                lip,Lipstick,Red,'0041,G1,@/41.png?v=1,@/41.png?v=1
                lip,,Rose,L-ROSE,G2,@/42.png,@/42.png
                cream,Night cream,Default Title,C-1,G3,@/gone.png,
                """ + "lip,,,,,@/the box 43.png,\n".repeat(1_100);
        take(file);

        assertThat(List.of(described(1), described(2), described(3)))
                .containsExactly("0041 [41, 43]", "L-ROSE [42, 43]", "C-1 []");
        assertThat(shop.take()).hasSize(4);
        assertThat(BRAND.user.list("jobs").toString()).contains("Products with a missing picture: 1 (Night cream)");

        take(file.replace("gone", "44").replace("C-1", ""));
        assertThat(described(3)).isEqualTo("C-1 [44]");
        assertThat(shop.take()).hasSize(1);
    }

    @Test
    void aVariationOfWooCommerceGetsThePicturesOfItsParent() {
        take("""
                ID,SKU,"GTIN, UPC, EAN, or ISBN",Name,Images,Parent
                10,,,Soap,"@/51.png, @/a,b-52.png",
                11,SOAP-S,G4,Soap - small,@/53.png,id:10
                """);

        assertThat(described(4)).isEqualTo("SOAP-S [53, 51, 52]");
    }

    private void take(String file) {
        String filled =
                Pattern.compile("G(\\d)").matcher(file).replaceAll(mark -> gtin(Integer.parseInt(mark.group(1))));
        Reply taken = BRAND.user.csv("products", filled.replace("@", shop.url()));
        assertThat(taken.status()).as(taken.text()).isIn(200, 202);
        TestApplication.running().settle();
    }

    private static String gtin(int number) {
        return BRAND.organisation.gtin(6_610 + number);
    }

    /** Its SKU, and the widths of its pictures. */
    private static String described(int number) {
        JsonObject product = BRAND.user.list("products?gtin=" + gtin(number)).getFirst();
        return product.getString("sku") + " "
                + product.getJsonArray("pictures").getValuesAs(JsonString::getString).stream()
                        .map(hash -> TestApplication.running()
                                .the(PictureService.class)
                                .find(BRAND.organisation.id(), hash)
                                .orElseThrow())
                        .map(ShopCatalogueIT::width)
                        .toList();
    }

    private static int width(byte[] jpeg) {
        try {
            return ImageIO.read(new ByteArrayInputStream(jpeg)).getWidth();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
