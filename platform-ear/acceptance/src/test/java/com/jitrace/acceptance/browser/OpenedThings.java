package com.jitrace.acceptance.browser;

import com.google.gson.JsonObject;
import com.jitrace.acceptance.SharedSite;
import java.util.ArrayList;
import java.util.List;

/** Makes the things whose pages the demo alone does not show: reports, quality notices, files half imported, one-time links. */
record OpenedThings(SharedSite site) {
    private OrganisationClient as(String role) {
        return new OrganisationClient(site, site.apiKey(role));
    }

    private static String code(String link) {
        return link.replaceFirst(".*/", "");
    }

    private String part() {
        return site.parts("ARRIVING").getFirst().replaceFirst(".*/", "");
    }

    /** Things that lists link to. A report about an unknown code goes to the operators. */
    void fillLists() {
        for (String state : List.of("SOLD", "UNKNOWN")) {
            as("brand-admin")
                    .post(
                            "/api/v1/items/00000000000000/" + code(site.item(state)) + "/reports",
                            "{\"kind\":\"OTHER\",\"details\":\"seen on a market\"}");
        }

        try (Desk desk = Desk.signIn(site, "brand-admin")) {
            DeskSteps.go(desk, "quality")
                    .fill("quality-of", part())
                    .fill("quality-words", "Cracks at the edge")
                    .fill("quality-remedy", "Do not fit it")
                    .choose("quality-severity", "MAJOR")
                    .click("quality-give")
                    .isTold("sent to the supplier");
        }
        as("supplier").post("/api/v1/quality-notices", Makers.notice(part()));
        String partner = as("brand-admin")
                .get("/api/v1/partners")
                .getAsJsonArray()
                .get(0)
                .getAsJsonObject()
                .get("party")
                .getAsString();
        as("brand-admin")
                .post(
                        "/api/v1/despatches",
                        "{\"to\":\"" + partner
                                + "\",\"advice\":{\"despatch\":\"DN-1\",\"lines\":[{\"gtin\":\"4012345000009\",\"quantity\":6}]}}");
        followAShipment();
        // no event has this type, so nothing is sent
        as("brand-admin")
                .post("/api/v1/webhooks", "{\"url\":\"" + site.url() + "/\",\"types\":[\"vouchers.used-up\"]}");
    }

    private void followAShipment() {
        OrganisationClient brand = as("brand-admin");
        JsonObject shipment = brand.get("/api/v1/transports/shipments")
                .getAsJsonArray()
                .get(0)
                .getAsJsonObject();
        String id = brand.post("/api/v1/transports", "{\"shipments\":[" + shipment.get("id") + "]}")
                .getAsJsonArray("ids")
                .get(0)
                .getAsString();
        brand.post("/api/v1/transports/" + id + "/waypoints", "{\"points\":[{\"latitude\":48.78,\"longitude\":9.18}]}");
    }

    List<String> addresses(String role, Desk desk) {
        if (role.equals("baijiu-salesperson")) {
            return List.of();
        }
        List<String> addresses = new ArrayList<>(
                List.of("/console/search.xhtml?q=an", "/console/confirm.xhtml", "/console/restore.xhtml"));
        if (List.of("brand-admin", "brand-user", "distributor").contains(role)) {
            String rows = "code,region\n" + code(site.item("OPEN")) + ",Nowhere\nno code,DE-HH\n";
            addresses.add("/console/file.xhtml?id="
                    + as(role).post("/api/v1/imports?act=sell", "text/csv", rows)
                            .get("id")
                            .getAsString());
        }
        if (role.equals("brand-admin")) {
            addresses.addAll(List.of("/console/start.xhtml", "/console/serials.xhtml", "/console/captures.xhtml"));
            desk.open("products")
                    .upload("file", "wines.csv", "EAN,name,Price\n123,Brut,9.90\n")
                    .click("take-file");
            addresses.add(desk.page().url().substring(site.url().length()));
        } else if (role.equals("supplier")) {
            addresses.add("/console/file.xhtml?id="
                    + as(role).post(
                                    "/api/v1/partrecords/imports",
                                    "text/csv",
                                    "code,Shift\n" + part() + ",late\nno code,\n")
                            .get("id")
                            .getAsString());
        }
        if (role.equals("distributor")) {
            addresses.add("/console/sell.xhtml");
            addresses.add("/console/steps.xhtml");
        }
        return addresses;
    }

    List<String> addressesOfVisitors() {
        OrganisationClient brand = as("brand-admin");
        String colleague = Makers.row(brand.get("/api/v1/people"), "login", site.user("brand-user"))
                .get("id")
                .getAsString();
        JsonObject invited = brand.post(
                "/api/v1/people/invitations",
                "{\"login\":\"new@demo\",\"name\":\"New colleague\",\"roles\":[\"BRAND_USER\"]}");
        JsonObject applied = new OrganisationClient(site, "")
                .post(
                        "/api/v1/applications",
                        "{\"legalName\":\"Valley Ltd\",\"displayName\":\"Valley\",\"domain\":\"valley.example\","
                                + "\"prefixes\":\"69212345\",\"contact\":\"Office\",\"login\":\"office@valley\",\"codes\":1000}");
        return List.of(
                "/console/signin.xhtml",
                "/console/apply.xhtml",
                "/console/help.xhtml",
                "/console/forgot.xhtml",
                applied.get("page").getAsString(),
                "/console/join.xhtml#" + invited.get("token").getAsString(),
                OrganisationClient.signedIn(site, "brand-admin")
                        .post("/api/v1/password-links/accounts/" + colleague, "{}")
                        .get("page")
                        .getAsString());
    }
}
