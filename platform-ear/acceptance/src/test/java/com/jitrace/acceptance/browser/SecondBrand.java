package com.jitrace.acceptance.browser;

import com.google.gson.JsonObject;
import com.jitrace.acceptance.AdmittedBrand;
import com.jitrace.acceptance.BrandSite;
import java.io.IOException;
import java.util.List;

/** Brings a second brand in. Its names and texts have the word "Quokka". */
final class SecondBrand {
    private final BrandSite site;
    private final AdmittedBrand brand;

    SecondBrand(BrandSite site) throws IOException {
        this.site = site;
        this.brand = AdmittedBrand.admit(site, "Quokka Canary");
    }

    AdmittedBrand brand() {
        return brand;
    }

    /** A client with the API key of its first administrator. */
    OrganisationClient client() {
        return new OrganisationClient(site, brand.team().apiKey("brand-admin"));
    }

    /** Gives the brand the codes of one product and nothing else. */
    OrganisationClient withCodes() {
        OrganisationClient house = client();
        OrganisationClient other = new OrganisationClient(site, brand.team().apiKey("brand-admin-2"));
        house.post("/api/v1/products", "text/csv", "gtin,name\n" + brand.gtin(1) + ",Quokka canary\n");
        house.settle();
        house.first(OrganisationClient.Kind.PRODUCT, "/api/v1/products", "id");
        JsonObject ordered = house.post(
                "/api/v1/batches", "{\"product\":\"" + house.id(OrganisationClient.Kind.PRODUCT) + "\",\"count\":20}");
        house.has(OrganisationClient.Kind.BATCH, ordered.get("batch").getAsString());
        house.settle();
        house.has(
                OrganisationClient.Kind.CODE,
                codes(house, other, house.id(OrganisationClient.Kind.BATCH)).get(0)[2]);
        return house;
    }

    /**
     * The items of a batch as its list has them (item, GTIN, serial, Digital Link, inner code): one administrator asks for the list, another one
     * approves.
     */
    static List<String[]> codes(OrganisationClient asks, OrganisationClient decides, String batch) {
        String approval = asks.post("/api/v1/batches/" + batch + "/exports", "{\"format\":\"csv\"}")
                .get("approval")
                .getAsString();
        String job = decides.post("/api/v1/approvals/" + approval + "/decisions", "{\"approve\":true}")
                .get("outcome")
                .getAsString()
                .substring("job:".length());
        asks.settle();
        String link =
                asks.post("/api/v1/exports/" + job + "/links", "{}").get("href").getAsString();
        return asks.call("GET", link, "application/json", "")
                .body()
                .lines()
                .skip(1)
                .map(row -> row.split(",", -1))
                .toList();
    }
}
