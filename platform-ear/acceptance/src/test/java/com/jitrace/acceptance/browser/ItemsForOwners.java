package com.jitrace.acceptance.browser;

import com.jitrace.acceptance.FreshBrand;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;

/** Released items of one product, and the clients with which a walk changes and reads their records. */
record ItemsForOwners(
        String product,
        Deque<SealedLabel> unused,
        OrganisationClient brand,
        OrganisationClient visitor,
        OwnedRecord onRecord) {
    static ItemsForOwners release(FreshBrand site, int count) throws IOException {
        return release(site, count, "");
    }

    static ItemsForOwners releaseInHamburg(FreshBrand site, int count) throws IOException {
        return release(site, count, ",\"region\":\"DE-HH\"");
    }

    private static ItemsForOwners release(FreshBrand site, int count, String place) throws IOException {
        OrganisationClient brand = new OrganisationClient(site, site.apiKey("brand-admin"));
        String product = Makers.row(brand.get("/api/v1/products"), "gtin", "0" + site.gtin(1))
                .get("id")
                .getAsString();

        String batch = brand.post("/api/v1/batches", "{\"product\":\"" + product + "\",\"count\":" + count + "}")
                .get("batch")
                .getAsString();
        brand.settle();
        brand.post(
                "/api/v1/releases", "{\"batch\":\"" + batch + "\",\"first\":0,\"last\":" + (count - 1) + place + "}");
        Deque<SealedLabel> labels = new ArrayDeque<>();
        SecondBrand.codes(brand, new OrganisationClient(site, site.apiKey("brand-admin-2")), batch)
                .forEach(row -> labels.add(new SealedLabel(row[2], row[3], row[4])));
        brand.settle();
        return new ItemsForOwners(
                product, labels, brand, new OrganisationClient(site, ""), new OwnedRecord(site, site.browser(), brand));
    }

    SealedLabel next() {
        return unused.remove();
    }
}
