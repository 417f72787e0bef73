package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.launcher.cli.FirstBrandCommand;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;

/** On an empty installation, a brand signs in, switches the wine pack on, lists its product and sells a bottle. */
record FirstSaleWalk(String url, Path home) implements OperatedSite {
    private static final String BRAND = "Full Server";
    private static final String ADMIN = "brand-admin";

    void walk() throws IOException {
        List<String> said = new ArrayList<>();
        String login = Team.login(ADMIN, BRAND);
        new FirstBrandCommand(BRAND, "7612345", login, 100_000_000, 3650).run(home, said::add);
        Client brand = new Team(this, BRAND, ADMIN, said.getLast().replaceFirst(".*[=/#]", "")).client(ADMIN);
        brand.done("/api/v1/packs/wine", "{\"enabled\":true}");
        brand.postFinal("/api/v1/products", """
                {"gtin":"%s","name":"Helan Red","attributes":{"wine.kind":"red","wine.alcohol":"13.5","wine.volume":"750"}}""".formatted(AdmittedBrand.withCheckDigit("761234500001")));
        String product =
                Client.row(brand.get("/api/v1/products"), "name", "Helan Red").getString("id");

        HttpRequest.Builder list = HttpRequest.newBuilder(URI.create(url + "/console/products.xhtml?q=Helan"));
        SignInForm.sessionHeaders(this, login, Team.PASSWORD).forEach(list::header);
        assertThat(Web.send(list).body()).containsPattern("(?s)ui-datatable-data.*Helan Red");
        System.out.println("ear: " + login + " signed in, and the PrimeFaces list of products shows Helan Red");

        String batch = brand.postFinalOrder(product, 1).getString("batch");
        String bottle = "{\"batch\":\"" + batch + "\",\"first\":0,\"last\":0,\"region\":\"FR-GES\"}";
        brand.postFinal("/api/v1/releases", bottle);
        JsonObject sale = brand.postFinal("/api/v1/sales", bottle);
        assertThat(sale.getJsonArray("submissions")).isNotEmpty();
        assertThat(sale.getJsonArray("findings").toString()).contains("wine.no-declaration");
        System.out.println("ear: the sale is final, with the finding " + sale.getJsonArray("findings"));
    }

    @Override
    public String apiKey(String role) {
        throw new UnsupportedOperationException("an empty installation has no API keys");
    }

    @Override
    public Connection connect(String database) {
        throw new UnsupportedOperationException("this walk uses only the front door");
    }
}
