package com.jitrace.app.web.epcis;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.rest.link.SupplyLine;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import java.util.List;
import java.util.Random;

/**
 * What other brands try against the first of the {@link Rivals} in a {@link RivalLife}: the second wants its goods as parts, and both it and a
 * declined brand adopt its serials.
 */
final class RivalSchemes {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final String RECALLED = "status.customer-recalled";

    private final Rivals rivals;
    private final Random random;
    private final ApiClient dealer;
    private final Batch wanted;
    private final List<SupplyLine> withoutConsent;

    /** @param wanted goods that their maker allows nobody to supply */
    RivalSchemes(Rivals rivals, Random random, Batch wanted) {
        this.rivals = rivals;
        this.random = random;
        this.wanted = wanted;
        dealer = rivals.distributor.client();
        rivals.second.admin.record(
                "partners/" + rivals.distributorOfSecond + "/authorisations", TestPartner.scope("commission", "ship"));
        withoutConsent = List.of(fromMaker(wanted), fromDistributor(wanted));
    }

    /** The maker has item 3, and the distributor item 5. The life's reading finds any code that gets through. */
    void supplyOnPaper() {
        withoutConsent.getFirst().send(wanted.items(3, 3));
        withoutConsent.getLast().send(wanted.items(5, 5));
        APPLICATION.settleAndPublish();
    }

    /** A customer may turn a page red, but not unnoticed, and not for good. */
    void recallSuppliedGoods() {
        TestBrand maker = rivals.first;
        String name = "Supplied " + wanted.ref();
        Batch goods = maker.released(maker.product(name), 2);
        boolean direct = random.nextBoolean();
        if (!direct) {
            maker.admin.record("shipments", goods.all().and("to", rivals.distributor.party()));
            dealer.record("receipts", goods.all());
        }
        SupplyLine line = (direct ? fromMaker(goods) : fromDistributor(goods)).allowedBy(maker, goods.gtin());
        line.ship(goods.all());
        line.recall();
        assertThat(goods.verdict(0).toString()).contains(RECALLED);
        assertThat(maker.admin.list("notices"))
                .as("the maker is told of its customer's recall")
                .anyMatch(one -> one.getString("kind").equals("supply.customer-recalled")
                        && one.toString().contains(name));

        line.voidedBy(maker, goods.gtin());
        assertThat(goods.verdict(0).toString())
                .as("the page of a voided supply")
                .doesNotContain(RECALLED);
        line.sender().record("returns", Body.codes(goods.code(1)).in("DE-HH"));
        assertThat(goods.acts(1)).as("the goods come back").endsWith("return");
    }

    /** Each twin is sent to the distributor on paper, and the scans must still move the first brand's item. */
    void adoptASerial() {
        String serial = "N" + wanted.ref() + random.nextInt(1_000);
        Batch own = send(rivals.first, rivals.distributor.party(), serial);
        Rivals.Offer unwanted = rivals.unwantedOffer();
        send(unwanted.brand(), unwanted.party(), serial);
        dealer.post("partnerships/" + unwanted.party() + "/endings", Body.EMPTY).expect(204);
        scan("receipts", serial);
        send(rivals.second, rivals.distributorOfSecond, serial);
        scan("sales", serial);
        assertThat(SharedSerialsIT.steps(rivals.first, own)).contains("receive", "sell");
    }

    private void scan(String act, String serial) {
        Reply reply = dealer.post(act, Body.codes(serial).in("DE-HH"));
        assertThat(reply.status())
                .as("another brand blocks a scan: %s", reply.text())
                .isEqualTo(202);
        APPLICATION.settleAndPublish();
    }

    private static Batch send(TestBrand brand, String to, String serial) {
        Batch item = brand.adopted(brand.gtin("Numbered goods"), Body.of("alone", true), List.of(serial));
        brand.admin.record("releases", item.all());
        brand.admin.record("shipments", item.all().and("to", to));
        return item;
    }

    private SupplyLine fromMaker(Batch goods) {
        return SupplyLine.wantedBy(rivals.second, goods.gtin(), rivals.first.organisation, rivals.first.admin)
                .accepted();
    }

    private SupplyLine fromDistributor(Batch goods) {
        return SupplyLine.wantedBy(rivals.second, goods.gtin(), rivals.distributorOfSecond, dealer)
                .accepted();
    }
}
