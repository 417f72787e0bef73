package com.jitrace.demo;

import com.jitrace.app.goods.catalogue.Price;
import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.goods.catalogue.ProductPriceService;
import com.jitrace.app.goods.code.CodeOrderService;
import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.ReleaseGoodsCommand;
import com.jitrace.app.goods.movement.command.ShipGoodsCommand;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.partner.PartnerDetails;
import com.jitrace.app.organisation.site.SiteService;
import com.jitrace.app.organisation.tenancy.Organisation;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.math.BigDecimal;
import java.util.Currency;
import java.util.Optional;

/** Bottles the demo's baijiu and delivers it to the dealers, for the signed-in administrator. */
@ApplicationScoped
class DemoDistilleryGoods {
    private static final Optional<PlaceInput> DISTILLERY = Optional.of(new PlaceInput("CN-SC", "宜宾市"));
    private static final Price BOTTLE_PRICE = new Price(new BigDecimal("688"), Currency.getInstance("CNY"));

    private final DemoBottleProducts bottleProducts;
    private final ProductCatalogue productCatalogue;
    private final DemoCapVouchers capVouchers;
    private final CodeOrderService codeOrderService;
    private final MovementService movementService;
    private final DemoSilentPartner silent;
    private final SiteService siteService;
    private final ProductPriceService productPriceService;

    @Inject
    DemoDistilleryGoods(
            DemoBottleProducts bottleProducts,
            ProductCatalogue productCatalogue,
            DemoCapVouchers capVouchers,
            CodeOrderService codeOrderService,
            MovementService movementService,
            DemoSilentPartner silent,
            SiteService siteService,
            ProductPriceService productPriceService) {
        this.productPriceService = productPriceService;
        this.bottleProducts = bottleProducts;
        this.productCatalogue = productCatalogue;
        this.capVouchers = capVouchers;
        this.codeOrderService = codeOrderService;
        this.movementService = movementService;
        this.silent = silent;
        this.siteService = siteService;
    }

    /** Returns the batch. */
    BatchRef supplyDealers(Organisation brand, DemoGoodsJourney.ChainWait done) {
        siteService.chooseZone("Asia/Shanghai");
        String gtin = DemoSupplyingBrands.gtin(brand, 1);
        bottleProducts.describeBaijiu(brand.id(), gtin, done);
        ProductId product =
                productCatalogue.withGtin(brand.id(), gtin).orElseThrow().id();
        int bottles = DemoDealer.ALL.size() * DemoDealer.BOTTLES;
        BatchRef ref = DemoGoodsJourney.order(codeOrderService, brand.id(), product, bottles, done);
        DemoGoodsJourney.move(
                brand.id(),
                movementService.record(new ReleaseGoodsCommand(
                        new GoodsSelection.Range(ref, 0, bottles - 1),
                        Optional.of("JC-0101"),
                        LotDates.of("2026-09-18", "", ""),
                        DISTILLERY)),
                done);
        for (DemoDealer dealer : DemoDealer.ALL) {
            PartyId party = silent.partner(
                    brand.id(),
                    dealer.name(),
                    dealer.city(),
                    PartnerDetails.typed("", "", "", "", dealer.salesperson()),
                    done);
            GoodsSelection.Range goods = new GoodsSelection.Range(ref, dealer.firstBottle(), dealer.lastBottle());
            silent.deliver(brand.id(), party, ref, new ShipGoodsCommand(goods, party, DISTILLERY), done);
        }
        productPriceService.set(product, Optional.of(BOTTLE_PRICE)).ifPresent(fault -> {
            throw new IllegalStateException("the demo's price was refused: " + fault);
        });
        capVouchers.offer(product, ref);
        return ref;
    }
}
