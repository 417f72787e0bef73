package com.jitrace.acceptance.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.jitrace.acceptance.AdmittedBrand;
import com.jitrace.acceptance.BrandSite;
import java.io.IOException;
import java.util.List;

/** Brings a second brand in and gives it at least one thing of every kind. Its names and texts have the word "Quokka". */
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

    /** Gives the brand one thing of every kind. */
    OrganisationClient withEverything() {
        OrganisationClient house = withCodes();
        String batch = house.id(OrganisationClient.Kind.BATCH);
        house.post("/api/v1/releases", "{\"batch\":\"" + batch + "\",\"first\":10,\"last\":14}");
        house.settle();
        JsonObject packed = house.post("/api/v1/packings", "{\"batch\":\"" + batch + "\",\"first\":10,\"last\":14}");
        house.has(OrganisationClient.Kind.UNIT, packed.get("unit").getAsString());
        house.settle();
        fill(house);
        return house;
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

    /** Creates or finds one thing of every other kind and remembers its id. */
    static void fill(OrganisationClient house) {
        house.post("/api/v1/parts/" + house.id(OrganisationClient.Kind.PRODUCT), "{\"tracing\":\"PIECE\"}");
        String batch = house.id(OrganisationClient.Kind.BATCH);
        house.first(OrganisationClient.Kind.JOB, "/api/v1/jobs", "id");
        house.has(
                OrganisationClient.Kind.APPROVAL,
                house.post("/api/v1/batches/" + batch + "/exports", "{\"format\":\"csv\"}")
                        .get("approval")
                        .getAsString());
        house.has(
                OrganisationClient.Kind.IMPORT,
                house.post(
                                "/api/v1/imports?act=sell",
                                "text/csv",
                                "code,region\n" + house.id(OrganisationClient.Kind.CODE) + ",DE-HH\n")
                        .get("id")
                        .getAsString());
        house.post(
                "/api/v1/items/00000000000000/" + house.id(OrganisationClient.Kind.CODE) + "/reports",
                "{\"kind\":\"OTHER\",\"details\":\"seen on a market\"}");
        house.first(OrganisationClient.Kind.REPORT, "/api/v1/reports", "id");
        String gate = house.post(
                        "/api/v1/gates",
                        "{\"name\":\"sweep\",\"region\":\"DE-BY\",\"products\":[\""
                                + house.id(OrganisationClient.Kind.PRODUCT) + "\"]}")
                .get("gate")
                .getAsString();
        house.has(OrganisationClient.Kind.GATE, gate);
        house.has(
                OrganisationClient.Kind.SCAN,
                house.post("/api/v1/gates/" + gate + "/scans", "{\"code\":\"\"}")
                        .getAsJsonArray("scans")
                        .get(0)
                        .getAsJsonObject()
                        .get("id")
                        .getAsString());
        house.has(
                OrganisationClient.Kind.HOLD,
                house.post("/api/v1/holds", "{\"batch\":\"" + batch + "\",\"first\":0,\"last\":0,\"reason\":\"sweep\"}")
                        .get("hold")
                        .getAsString());
        house.has(
                OrganisationClient.Kind.NOTICE,
                house.post("/api/v1/quality-notices", Makers.notice(batch))
                        .get("id")
                        .getAsString());
        house.has(OrganisationClient.Kind.PICTURE, house.picture(batch.hashCode()));
        house.has(OrganisationClient.Kind.FILE, house.file(Uploads.document(batch)));
        house.post(
                "/api/v1/parts/" + house.id(OrganisationClient.Kind.PRODUCT),
                "{\"tracing\":\"PIECE\",\"attachments\":[{\"kind\":\"DRAWING\",\"title\":\"sweep\",\"sha256\":\""
                        + house.id(OrganisationClient.Kind.FILE) + "\"}]}");
        house.first(OrganisationClient.Kind.ACCOUNT, "/api/v1/people", "id");
        house.first(OrganisationClient.Kind.KEY, "/api/v1/people/keys", "id");
        assertThat(house.ids).containsKey(OrganisationClient.Kind.KEY);
    }
}
