package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import jakarta.json.JsonObject;
import java.util.List;

/** A receiving gate of a brand for one product, at which its clerk scans. */
public record TestGate(TestBrand brand, String id) {
    public static TestGate open(TestBrand brand, String product) {
        return open(brand, product, Body.EMPTY);
    }

    static TestGate open(TestBrand brand, String product, Body sampling) {
        Body gate =
                sampling.and("name", "Dock").in("DE-BY").and("site", "Works 1").and("products", List.of(product));
        return new TestGate(
                brand, brand.admin.post("gates", gate).expect(201).object().getString("gate"));
    }

    String scans() {
        return "gates/" + id + "/scans";
    }

    public JsonObject scan(String seen) {
        return scan(brand.clerk, Body.of("code", seen));
    }

    JsonObject scan(ApiClient person, Body scan) {
        return person.post(scans(), scan).expect(200).rows("scans").getFirst();
    }

    /** The clerk asks that a refused part is let in. */
    Reply askToOverride(JsonObject scan) {
        return brand.clerk.post("scans/" + scan.getString("id") + "/overrides", Body.of("words", "looked at it"));
    }

    JsonObject putAside(JsonObject scan, String words) {
        return brand.clerk
                .post("scans/" + scan.getString("id") + "/quarantines", Body.of("words", words))
                .object();
    }

    /** Whether the chain has the decision. */
    String standing(JsonObject scan) {
        return brand.admin.read("scans/" + scan.getString("id")).getString("standing");
    }

    public static void assertDecision(JsonObject scan, String decision, String... reasons) {
        assertThat(scan.getString("decision")).as(scan.toString()).isEqualTo(decision);
        assertThat(Reply.rows(scan, "reasons"))
                .as(scan.toString())
                .extracting(reason -> reason.getString("code"))
                .containsExactlyInAnyOrder(reasons);
    }
}
