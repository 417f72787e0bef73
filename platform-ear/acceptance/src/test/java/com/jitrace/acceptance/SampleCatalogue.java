package com.jitrace.acceptance;

import java.awt.Color;
import java.awt.GradientPaint;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import javax.imageio.ImageIO;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;

/** What a fresh brand sells, and who may sell it. */
final class SampleCatalogue {
    private static final int PICTURE_PIXELS = 800;
    private static final String PLAIN = """
            gtin,name,description
            %s,Cuvée du Moulin 2019,Red wine from the south slope.
            %s,Eau-de-vie de Poire,Pear spirit.
            """;
    private static final String ILLUSTRATED = """
            {"gtin":"%s","name":"Brut Réserve","description":"Sparkling wine, thirty months on the lees.","pictures":["%s"],
             "signs":["A mill is embossed in the glass.","The capsule ends in a gold ring.","The mill has four sails."],
             "vendors":[{"name":"%s","region":"DE-HH","city":"Hamburg","link":"https://nordlicht.example/"}],
             "media":[{"sha256":"%s","title":"How to serve and keep it","language":"en"}]}""";

    private SampleCatalogue() {}

    /** Three products; the first has a picture, signs, a vendor and a document. */
    static void describe(FreshBrand site) throws IOException {
        Client brand = Client.of(site, "brand-admin");
        String picture =
                brand.upload("/api/v1/pictures", "image/png", picture()).getString("picture");
        String document =
                brand.upload("/api/v1/media", "application/pdf", document()).getString("sha256");
        brand.post("/api/v1/products", ILLUSTRATED.formatted(site.gtin(1), picture, site.partnerName(), document));
        brand.awaitFinal(brand.accepted("/api/v1/products", "text/csv", PLAIN.formatted(site.gtin(2), site.gtin(3))));
    }

    /** The partner may trade in all products in Germany, Denmark and Sweden. */
    static void authorise(FreshBrand site) {
        Instant now = Instant.now();
        Client.of(site, "brand-admin")
                .postFinal("/api/v1/partners/" + site.brand().party(site.partner()) + "/authorisations", """
                        {"acts":["ship","receive","sell","return"],"products":["*"],"regions":["DE","DK","SE"],"from":%d,"until":%d}""".formatted(
                                now.minus(Duration.ofDays(1)).toEpochMilli(),
                                now.plus(Duration.ofDays(365)).toEpochMilli()));
    }

    private static byte[] picture() throws IOException {
        BufferedImage image = new BufferedImage(PICTURE_PIXELS, PICTURE_PIXELS, BufferedImage.TYPE_INT_RGB);
        Graphics2D paper = image.createGraphics();
        paper.setPaint(new GradientPaint(0, 0, new Color(0xF3EEE4), 0, PICTURE_PIXELS, new Color(0x3F6B4E)));
        paper.fillRect(0, 0, PICTURE_PIXELS, PICTURE_PIXELS);
        paper.dispose();
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        ImageIO.write(image, "png", png);
        return png.toByteArray();
    }

    private static byte[] document() throws IOException {
        try (PDDocument document = new PDDocument()) {
            document.addPage(new PDPage());
            ByteArrayOutputStream pdf = new ByteArrayOutputStream();
            document.save(pdf);
            return pdf.toByteArray();
        }
    }
}
