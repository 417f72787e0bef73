package com.jitrace.acceptance.browser;

import com.jitrace.acceptance.FreshBrand;
import com.jitrace.acceptance.Team;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;

/** Bottles that went from Luzhou to a dealer for Shantou, who records nothing. Their lorry last reported from Jieyang. */
record ShantouBottles(String dealer, Deque<SealedLabel> unused) {
    private static final int COUNT = 10;

    static ShantouBottles ship(FreshBrand site) throws IOException {
        OrganisationClient brand = new OrganisationClient(site, site.apiKey("brand-admin"));
        Team dealer = site.brand().bringPartner("Jinye Liquor");
        String party = site.brand().party(dealer);
        Instant now = Instant.now();
        brand.post("/api/v1/partners/" + party + "/authorisations", """
                {"acts":["receive","sell"],"products":["*"],"regions":["CN-GD"],"territory":["广东省汕头市"],"from":%d,"until":%d}""".formatted(
                        now.minus(Duration.ofDays(1)).toEpochMilli(),
                        now.plus(Duration.ofDays(365)).toEpochMilli()));
        String product = Makers.row(brand.get("/api/v1/products"), "gtin", "0" + site.gtin(1))
                .get("id")
                .getAsString();
        String batch = brand.post("/api/v1/batches", "{\"product\":\"" + product + "\",\"count\":" + COUNT + "}")
                .get("batch")
                .getAsString();
        brand.settle();
        String goods = """
                "batch":"%s","first":0,"last":%d,"region":"CN-SC","city":"泸州市"\
                """.formatted(batch, COUNT - 1);
        brand.post("/api/v1/releases", "{" + goods + "}");
        brand.settle();
        brand.post("/api/v1/shipments", "{" + goods + ",\"to\":\"" + party + "\"}");
        brand.settle();
        drive(brand, party);

        Deque<SealedLabel> labels = new ArrayDeque<>();
        SecondBrand.codes(brand, new OrganisationClient(site, site.apiKey("brand-admin-2")), batch)
                .forEach(row -> labels.add(new SealedLabel(row[2], row[3], row[4])));
        return new ShantouBottles(dealer.name(), labels);
    }

    private static void drive(OrganisationClient brand, String party) {
        String transport = "/api/v1/transports/"
                + brand.post("/api/v1/transports", "{\"to\":\"" + party + "\"}")
                        .getAsJsonArray("ids")
                        .get(0)
                        .getAsString();
        brand.post(transport + "/waypoints", """
                {"points":[{"latitude":23.55,"longitude":116.37,"at":%d}]}""".formatted(Instant.now().toEpochMilli()));
        brand.post(transport + "/endings", "{}");
    }

    SealedLabel next() {
        return unused.remove();
    }
}
