package com.jitrace.demo;

import com.jitrace.app.goods.catalogue.BrandAppearance;
import com.jitrace.app.goods.catalogue.BrandPresentationService;
import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductForm;
import com.jitrace.app.goods.catalogue.ProductService;
import com.jitrace.app.goods.catalogue.ProductTexts;
import com.jitrace.app.goods.media.MediaUploadService;
import com.jitrace.app.goods.media.PictureService;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Describes the demo's wine and baijiu in full, for the signed-in administrator: pictures, video, specification, signs and sellers. */
@ApplicationScoped
class DemoBottleProducts {

    private static final int PICTURES = 3;

    private final ProductService productService;
    private final PictureService pictureService;
    private final MediaUploadService mediaUploadService;
    private final BrandPresentationService brandPresentationService;
    private final DemoOwnRules ownRules;

    @Inject
    DemoBottleProducts(
            ProductService productService,
            PictureService pictureService,
            MediaUploadService mediaUploadService,
            BrandPresentationService brandPresentationService,
            DemoOwnRules ownRules) {
        this.productService = productService;
        this.pictureService = pictureService;
        this.mediaUploadService = mediaUploadService;
        this.brandPresentationService = brandPresentationService;
        this.ownRules = ownRules;
    }

    void describeWine(OrganisationId brand, Product wine, DemoGoodsJourney.ChainWait done) {
        ownRules.publish(brand, "wine-fields.json", done);
        ProductForm form = new ProductForm(
                wine.gtin(),
                wine.name(),
                wine.sheet().description(),
                Map.of("x.volume", "750", "x.alcohol", "12", "x.grapes", "Chardonnay, Pinot noir"),
                pictures("wine"),
                List.of(
                        "A mill is embossed in the glass below the neck.",
                        "The capsule is dark red and ends in a gold ring.",
                        "The mill on the label has four sails and no door."),
                List.of(new ProductForm.Vendor(
                        DemoDataSeeder.DISTRIBUTOR, "DE-HH", "Hamburg", "https://nordlicht.example/")),
                List.of(),
                List.of(
                        media(DemoLeafletCreator.serving(), DemoLeafletCreator.TITLE, "en"),
                        media(DemoResources.bytes("wine.mp4"), wine.name(), "fr")));
        ProductTexts chinese = new ProductTexts(
                "磨坊珍藏起泡酒", "天然型起泡酒，瓶中二次发酵，带酒泥陈酿三十个月。", List.of("瓶肩有风车浮雕。", "酒帽为深红色，下沿带一圈金边。", "酒标上的风车有四片风叶，没有门。"));
        publish(brand, form, Map.of("zh-CN", chinese), "#3a2a57", done);
    }

    void describeBaijiu(OrganisationId brand, String gtin, DemoGoodsJourney.ChainWait done) {
        ownRules.publish(brand, "baijiu-fields.json", done);
        ProductForm form = new ProductForm(
                gtin,
                "示例窖藏 52度 500毫升",
                "五粮酿造，泥窖固态发酵，陶坛窖藏五年。窖香浓郁，入口绵甜。演示用的虚构产品。",
                Map.of("x.volume", "500", "x.alcohol", "52", "x.aroma", "浓香型", "x.ingredients", "水、高粱、大米、糯米、小麦、玉米"),
                pictures("baijiu"),
                List.of("金色瓶盖带一道红环，下方齿线完好。", "瓶肩一圈青花回纹，首尾相连。", "品名右侧有红色“酿”字印章。"),
                List.of(
                        new ProductForm.Vendor("示例酒业宜宾体验店", "CN-SC", "宜宾市", ""),
                        new ProductForm.Vendor("示例酒业官方商城", "CN", "", "https://baijiu.example/")),
                List.of(),
                List.of(media(DemoResources.bytes("baijiu.mp4"), "示例窖藏外观展示", "zh-CN")));
        ProductTexts english = new ProductTexts(
                "Shili Cellar baijiu 52%, 500 ml",
                "Distilled from five grains, and aged five years in clay jars. An invented product of the demo.",
                List.of(
                        "The gold cap has a red ring, and its perforation is unbroken.",
                        "A blue key pattern runs round the shoulder without a gap.",
                        "A red seal stands to the right of the name."));
        publish(brand, form, Map.of("en", english), "#173a73", done);
    }

    private void publish(
            OrganisationId brand,
            ProductForm form,
            Map<String, ProductTexts> translations,
            String colour,
            DemoGoodsJourney.ChainWait done) {
        brandPresentationService.keep(BrandAppearance.PLAIN.with(colour, colour, ""));
        ProductService.Import result = productService.take(form, translations);
        if (!(result instanceof ProductService.Described described)) {
            throw new IllegalStateException("the demo's " + form.name() + " was not described: " + result);
        }
        if (described.outboxId() > 0) {
            done.untilFinal(brand, described.outboxId());
        }
    }

    private List<String> pictures(String name) {
        return IntStream.rangeClosed(1, PICTURES)
                .mapToObj(number -> picture(name + "-" + number + ".jpg"))
                .toList();
    }

    private String picture(String file) {
        if (pictureService.take(DemoResources.bytes(file)) instanceof PictureService.Taken taken) {
            return taken.hash();
        }
        throw new IllegalStateException("the demo's " + file + " was not taken");
    }

    private ProductForm.Media media(byte[] content, String title, String language) {
        if (mediaUploadService.take(new ByteArrayInputStream(content)) instanceof MediaUploadService.Taken taken) {
            return new ProductForm.Media(taken.hash(), title, language);
        }
        throw new IllegalStateException("the demo's file " + title + " was not taken");
    }
}
