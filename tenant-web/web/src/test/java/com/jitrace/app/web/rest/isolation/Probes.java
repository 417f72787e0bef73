package com.jitrace.app.web.rest.isolation;

import com.jitrace.app.web.rest.isolation.OwnedIds.Kind;
import java.util.List;
import java.util.Map;

/** Every request that names something by its id, once for each kind of thing that it can name. */
final class Probes {
    /**
     * A request with {@code ID} in the place of the id.
     *
     * @param row path in isolation-matrix.csv
     */
    record Probe(String method, String row, String path, String type, String body, Kind kind) {}

    private static final String CASES = "numbered from 1 in each brand's own database: see CasesIT";
    private static final String SITES = "sites and their staff: see SitesIT";
    private static final String PRINTING = "label designs and print orders: see PrintOrdersIT";
    private static final String LINE = "a line takes only the brand's own codes: see PackingLineIT";
    private static final String WEBHOOKS = "webhooks and their messages: see WebhooksIT";
    private static final String DESPATCHES = "known to sender and receiver alone: see DespatchesIT";
    private static final String PASSPORTS = "passports and their grants: see PassportAccessIT";
    private static final String ROUTES = "routes, receipts and shop orders: see RouteAccessIT and ShopOrdersIT";
    private static final String DOMAINS = "domains and logos: see BrandDomainsIT";
    private static final String CARE = "warranties, workshops, service books and news: see AfterSalesIT";
    private static final String OWN_KEY = "the own key and its requests: see OwnKeyIT";
    private static final String RIVALS = "with a rival brand and its partners: see PartnershipsIT";
    private static final String TIERS = "partners below a brand or a distributor: see TiersIT";
    private static final String JSON = "application/json";
    private static final String PLACE = ",\"region\":\"DE-HH\",\"city\":\"Hamburg\"";

    /** Paths that cannot name a thing of another organisation, and the reason. */
    static final Map<String, String> WITHOUT = Map.ofEntries(
            Map.entry("/api/v1/submissions/{id}", "numbered from 1 in each organisation's own database"),
            Map.entry("/api/v1/exports/links/{token}", "the token is a secret; it is no id"),
            Map.entry("/api/v1/applications/keys/{key}", "the key is a secret; it is no id"),
            Map.entry("/api/v1/people/invitations", "names a new account"),
            Map.entry("/api/v1/people/invitations/{login}", "names a sign-in name: see LinksOfPeopleTest"),
            Map.entry("/api/v1/people/keys", "makes a new key"),
            Map.entry(
                    "/api/v1/partners/invitations",
                    "names a new partner, or one by the reference that it gave away itself"),
            Map.entry("/api/v1/alerts/{id}", "numbered from 1 in each brand's own database"),
            Map.entry("/api/v1/own-key", OWN_KEY),
            Map.entry("/api/v1/own-key/loss", OWN_KEY),
            Map.entry("/api/v1/signing-requests/{id}", OWN_KEY),
            Map.entry("/api/v1/signing-requests/{id}/signature", OWN_KEY),
            Map.entry("/api/v1/thresholds", "names nothing"),
            Map.entry("/api/v1/campaigns", "CampaignsIT tries it as another brand"),
            Map.entry("/api/v1/campaigns/{id}", "CampaignsIT tries it as another brand"),
            Map.entry("/api/v1/campaigns/{id}/vouchers", "CampaignsIT tries it as another brand"),
            Map.entry("/api/v1/campaigns/{id}/scan-rates", "CampaignsIT tries it as another brand"),
            Map.entry("/api/v1/translations", "names only its own texts and GTINs"),
            Map.entry("/api/v1/translations/imports", "names only its own texts and GTINs"),
            Map.entry("/api/v1/dry-runs/translations", "names only its own texts and GTINs"),
            Map.entry("/api/v1/label-designs", PRINTING),
            Map.entry("/api/v1/label-designs/{id}", PRINTING),
            Map.entry("/api/v1/label-designs/{id}/preview", PRINTING),
            Map.entry("/api/v1/print-orders", PRINTING),
            Map.entry("/api/v1/print-orders/{id}", PRINTING),
            Map.entry("/api/v1/print-orders/{id}/archive", PRINTING),
            Map.entry("/api/v1/print-orders/{id}/reopenings", PRINTING),
            Map.entry("/api/v1/print-orders/{id}/withdrawals", PRINTING),
            Map.entry("/api/v1/print-orders/{id}/reports", PRINTING),
            Map.entry("/api/v1/print-orders/{id}/acceptances", PRINTING),
            Map.entry("/api/v1/print-orders/{id}/releases", PRINTING),
            Map.entry("/api/v1/sites", SITES),
            Map.entry("/api/v1/sites/imports", SITES),
            Map.entry("/api/v1/sites/{id}", SITES),
            Map.entry("/api/v1/sites/staff", SITES),
            Map.entry("/api/v1/webhooks", WEBHOOKS),
            Map.entry("/api/v1/webhooks/{id}", WEBHOOKS),
            Map.entry("/api/v1/webhooks/{id}/deliveries", WEBHOOKS),
            Map.entry("/api/v1/webhooks/{id}/enablings", WEBHOOKS),
            Map.entry("/api/v1/webhooks/{id}/disablings", WEBHOOKS),
            Map.entry("/api/v1/webhooks/{id}/secrets", WEBHOOKS),
            Map.entry("/api/v1/webhooks/{id}/tests", WEBHOOKS),
            Map.entry("/api/v1/webhooks/{id}/replays", WEBHOOKS),
            Map.entry("/api/v1/despatches", DESPATCHES),
            Map.entry("/api/v1/despatches/{id}", DESPATCHES),
            Map.entry("/api/v1/despatches/{id}/surplus", DESPATCHES),
            Map.entry("/api/v1/passports", PASSPORTS),
            Map.entry("/api/v1/passports/imports", PASSPORTS),
            Map.entry("/api/v1/passports/registry-files", PASSPORTS),
            Map.entry("/api/v1/passport-grants", PASSPORTS),
            Map.entry("/api/v1/passport-grants/{id}/confirmations", PASSPORTS),
            Map.entry("/api/v1/passport-grants/{id}", PASSPORTS),
            Map.entry("/api/v1/routes", ROUTES),
            Map.entry("/api/v1/routes/{id}", ROUTES),
            Map.entry("/api/v1/routes/{id}/runs", ROUTES),
            Map.entry("/api/v1/routes/{id}/pauses", ROUTES),
            Map.entry("/api/v1/routes/{id}/receipts", ROUTES),
            Map.entry("/api/v1/routes/receipts/{id}/retries", ROUTES),
            Map.entry("/api/v1/shop-orders/{id}", ROUTES),
            Map.entry("/api/v1/shop-orders/{id}/scans", ROUTES),
            Map.entry("/api/v1/licence/requests", "names a plan, which is no organisation's"),
            Map.entry("/api/v1/licence/usage/{month}", "names a month"),
            Map.entry("/api/v1/support-access", "names nothing"),
            Map.entry("/api/v1/domains", DOMAINS),
            Map.entry("/api/v1/domains/choice", DOMAINS),
            Map.entry("/api/v1/domains/{name}", DOMAINS),
            Map.entry("/api/v1/domains/{name}/validations", DOMAINS),
            Map.entry("/api/v1/logo", DOMAINS),
            Map.entry("/api/v1/warranties", CARE),
            Map.entry("/api/v1/workshops", CARE),
            Map.entry("/api/v1/owner-news", CARE),
            Map.entry("/api/v1/service-entries", CARE),
            Map.entry("/api/v1/service-entries/withdrawals", CARE),
            Map.entry("/api/v1/till/sales", SITES),
            Map.entry("/api/v1/receipt-codes", "only for the seller: see DisputesTest"),
            Map.entry("/api/v1/till/returns", SITES),
            Map.entry("/api/v1/recall-lists/{brand}/filter", "for a brand and its partners: see RecallListsIT"),
            Map.entry("/api/v1/packing-station", LINE),
            Map.entry("/api/v1/packing-station/scans", LINE),
            Map.entry("/api/v1/packing-station/closings", LINE),
            Map.entry("/api/v1/packing-station/reversals", LINE),
            Map.entry("/api/v1/packing-files", LINE),
            Map.entry("/api/v1/tags/{id}", "tags are found in the brand's own database: see TagsIT"),
            Map.entry("/api/v1/tiers", TIERS),
            Map.entry("/api/v1/partnerships/{party}/acceptances", RIVALS),
            Map.entry("/api/v1/partnerships/{party}/endings", RIVALS),
            Map.entry("/api/v1/tiers/{party}/code-access", RIVALS),
            Map.entry("/api/v1/service-entries/replacements", RIVALS),
            Map.entry("/api/v1/tiers/imports", TIERS),
            Map.entry("/api/v1/tiers/{party}/links", TIERS),
            Map.entry("/api/v1/tiers/{party}/endings", TIERS),
            Map.entry("/api/v1/lots", "lots are found in the brand's own database: see LotsIT"),
            Map.entry("/api/v1/dry-runs/products", "files name only own things: see ImportsIT"),
            Map.entry("/api/v1/dry-runs/lots", "files name only own things: see ImportsIT"),
            Map.entry("/api/v1/dry-runs/sites", "files name only own things: see ImportsIT"),
            Map.entry("/api/v1/dry-runs/tiers", "files name only own things: see ImportsIT"),
            Map.entry("/api/v1/dry-runs/packing-files", "files name only own things: see ImportsIT"),
            Map.entry("/api/v1/dry-runs/passports", "files name only own things: see ImportsIT"),
            Map.entry("/api/v1/dry-runs/waste-files", "files name only own things: see ImportsIT"),
            Map.entry("/api/v1/waste-files", "files name only own things: see ImportsIT"),
            Map.entry("/api/v1/lots/imports", "lots are found in the brand's own database: see LotsIT"),
            Map.entry("/api/v1/packs/{id}", "names a pack, which is no organisation's: see PackRulesIT"),
            Map.entry("/api/v1/packs/reports", "names a pack's report and days"),
            Map.entry("/api/v1/fields", "fields are found in the brand's own database: see PackRulesIT"),
            Map.entry("/api/v1/thresholds/dry-runs", "names nothing"),
            Map.entry("/api/v1/pictures", "takes a picture in"),
            Map.entry("/api/v1/media", "takes a file in"),
            Map.entry("/api/v1/partfiles", "takes a file in"),
            Map.entry("/api/v1/imports", "its codes are judged row by row: see the probes of movements"),
            Map.entry("/api/v1/notices/seen", "numbered in each organisation's own database"),
            Map.entry("/api/v1/corrections", "names a submission by its number"),
            Map.entry("/api/v1/partrecords/imports", "its codes are judged row by row: see SharedSupplierIT"),
            Map.entry("/api/v1/partrecords/imports/{id}", "files of records: see SharedSupplierIT"),
            Map.entry("/api/v1/partrecords/imports/{id}/commits", "files of records: see SharedSupplierIT"),
            Map.entry(
                    "/api/v1/receipts/reports/decisions",
                    "a report stands in the databases of its sender and its receiver alone: see DeliveriesIT"),
            Map.entry("/api/v1/alerts/{id}/case", CASES),
            Map.entry("/api/v1/alerts/{id}/items", CASES),
            Map.entry("/api/v1/alerts/{id}/items.csv", CASES),
            Map.entry("/api/v1/alerts/{id}/checks", CASES),
            Map.entry("/api/v1/alerts/{id}/reports", CASES),
            Map.entry("/api/v1/alerts/{id}/photos/{sha256}", CASES),
            Map.entry("/api/v1/alerts/{id}/evidence", CASES),
            Map.entry("/api/v1/alerts/{id}/assignments", CASES),
            Map.entry("/api/v1/alerts/{id}/notes", CASES),
            Map.entry("/api/v1/alerts/{id}/photos", CASES),
            Map.entry("/api/v1/alerts/{id}/questions", CASES),
            Map.entry("/api/v1/alerts/{id}/decisions", CASES),
            Map.entry("/api/v1/goods-marks", "with another brand: see SilentPartnersIT"),
            Map.entry("/api/v1/goods-marks/{id}", "with another brand: see SilentPartnersIT"),
            Map.entry("/api/v1/arrivals", "with another brand: see SilentPartnersIT"),
            Map.entry("/api/v1/arrivals/silent-partners", "with another brand: see SilentPartnersIT"),
            Map.entry("/api/v1/visits", "with another brand: see SilentPartnersIT"),
            Map.entry("/api/v1/visits/scans", "with another brand: see SilentPartnersIT"),
            Map.entry("/api/v1/marks", "marks, questions and reports: see CasesIT"),
            Map.entry("/api/v1/questions/{id}/answers", "marks, questions and reports: see CasesIT"),
            Map.entry("/api/v1/reports/closings", "marks, questions and reports: see CasesIT"),
            Map.entry("/api/v1/part-orders/{id}/cancellations", "orders of parts: see PurchasingIT"),
            Map.entry("/api/v1/part-orders/{id}/promises", "orders of parts: see PurchasingIT"),
            Map.entry("/api/v1/part-returns/{id}/receipts", "returns of parts: see PurchasingIT"),
            Map.entry("/api/v1/claims/{id}/readings", "claims: see PurchasingIT"),
            Map.entry("/api/v1/claims/{id}/answers", "claims: see PurchasingIT"),
            Map.entry("/api/v1/holds", "names goods without looking at them"),
            Map.entry("/api/v1/readmodel/rebuild", "names nothing"));

    static final List<Probe> ALL = List.of(
            get("/api/v1/products/{id}", Kind.PRODUCT),
            get("/api/v1/products/{id}/versions", Kind.PRODUCT),
            new Probe("DELETE", "/api/v1/products/{id}", "/api/v1/products/ID", JSON, "", Kind.PRODUCT),
            post("/api/v1/products", "{\"gtin\":\"OWN-NUMBER\",\"name\":\"x\",\"pictures\":[\"ID\"]}", Kind.PICTURE),
            post(
                    "/api/v1/products",
                    "{\"gtin\":\"OWN-NUMBER\",\"name\":\"x\",\"media\":[{\"sha256\":\"ID\",\"title\":\"x\",\"language\":\"en\"}]}",
                    Kind.FILE),
            post("/api/v1/batches", "{\"product\":\"ID\",\"count\":1}", Kind.PRODUCT),
            post("/api/v1/adoptions", "{\"gtin\":\"ID\",\"serials\":[\"1\"]}", Kind.GTIN),
            post("/api/v1/adoptions/permits", "{\"gtin\":\"ID\"}", Kind.GTIN),
            new Probe("DELETE", "/api/v1/adoptions/permits", "/api/v1/adoptions/permits?gtin=ID", JSON, "", Kind.GTIN),
            csv("/api/v1/adoptions/lists?gtin=ID", "1", Kind.GTIN),
            csv("/api/v1/adoptions/imports", "gtin,serial\nID,1", Kind.GTIN),
            csv("/api/v1/dry-runs/adoptions", "gtin,serial\nID,1", Kind.GTIN),
            csv("/api/v1/code-orders", "gtin,quantity\nID,1", Kind.GTIN),
            csv("/api/v1/code-orders", "sku,quantity\nID,1", Kind.SKU),
            csv("/api/v1/code-orders?format=CSV&printer=ID", "gtin,quantity\nOWN-NUMBER,1", Kind.PARTY),
            csv("/api/v1/dry-runs/code-orders", "gtin,quantity\nID,1", Kind.GTIN),
            csv("/api/v1/dry-runs/code-orders", "sku,quantity\nID,1", Kind.SKU),
            post("/api/v1/releases", "{\"codes\":[\"ID\"]}", Kind.SERIAL),
            get("/api/v1/parts/{product}", Kind.PRODUCT),
            post("/api/v1/parts/{product}", "{\"tracing\":\"PIECE\"}", Kind.PRODUCT),
            post(
                    "/api/v1/allotments",
                    "{\"party\":\"" + "0".repeat(32) + "\",\"product\":\"ID\",\"codes\":0}",
                    Kind.PRODUCT),
            post(
                    "/api/v1/supplies/draws",
                    "{\"party\":\"" + "0".repeat(32) + "\",\"product\":\"ID\",\"count\":1}",
                    Kind.PRODUCT),
            post("/api/v1/supplies/draws/{ref}/lists", "{}", Kind.BATCH),
            post("/api/v1/partrecords", "{\"code\":\"ID\"}", Kind.CODE),
            new Probe("GET", "/api/v1/partrecords/{ref}/{index}", "/api/v1/partrecords/ID/0", JSON, "", Kind.BATCH),
            get("/api/v1/partfiles/{sha256}", Kind.FILE),
            new Probe(
                    "GET",
                    "/api/v1/partfiles/{party}/{product}/{sha256}",
                    "/api/v1/partfiles/" + "0".repeat(32) + "/" + "0".repeat(32) + "/ID",
                    JSON,
                    "",
                    Kind.FILE),
            post(
                    "/api/v1/delegations",
                    "{\"authorisation\":\"ID\",\"to\":\"x\",\"acts\":[\"ship\"],\"products\":[\"*\"],"
                            + "\"regions\":[\"*\"],\"from\":1,\"until\":2}",
                    Kind.AUTHORISATION),
            get("/api/v1/batches/{ref}", Kind.BATCH),
            post("/api/v1/batches/{ref}/exports", "{\"format\":\"csv\"}", Kind.BATCH),
            post("/api/v1/batches/{ref}/cancellations", "{\"first\":0,\"last\":0}", Kind.BATCH),
            get("/api/v1/jobs/{id}", Kind.JOB),
            get("/api/v1/jobs/{id}/result", Kind.JOB),
            post("/api/v1/jobs/{id}/cancellations", "{}", Kind.JOB),
            post("/api/v1/exports/{job}/links", "{}", Kind.JOB),
            get("/api/v1/approvals/{id}", Kind.APPROVAL),
            post("/api/v1/approvals/{id}/decisions", "{\"approve\":false}", Kind.APPROVAL),
            get("/api/v1/imports/{id}", Kind.IMPORT),
            get("/api/v1/imports/{id}/bad-rows.csv", Kind.IMPORT),
            post("/api/v1/imports/{id}/columns", "{\"code\":0}", Kind.IMPORT),
            post("/api/v1/imports/{id}/cells", "{\"row\":1,\"field\":\"code\",\"value\":\"x\"}", Kind.IMPORT),
            post("/api/v1/imports/{id}/commits", "{}", Kind.IMPORT),
            post("/api/v1/people/{id}/roles", "{\"roles\":[\"AUDITOR\"]}", Kind.ACCOUNT),
            post("/api/v1/people/{id}/disablings", "{}", Kind.ACCOUNT),
            post("/api/v1/people/{id}/appointments", "{}", Kind.ACCOUNT),
            new Probe(
                    "DELETE",
                    "/api/v1/people/{id}/appointments",
                    "/api/v1/people/ID/appointments",
                    JSON,
                    "",
                    Kind.ACCOUNT),
            post("/api/v1/people/{id}/erasures", "{}", Kind.ACCOUNT),
            post("/api/v1/people/{id}/enablings", "{}", Kind.ACCOUNT),
            post("/api/v1/password-links/accounts/{id}", "{}", Kind.ACCOUNT),
            post("/api/v1/people/keys/{id}/rotations", "{}", Kind.KEY),
            post("/api/v1/people/keys/{id}/revocations", "{}", Kind.KEY),
            new Probe("DELETE", "/api/v1/people/keys/{id}", "/api/v1/people/keys/ID", JSON, "", Kind.KEY),
            new Probe(
                    "DELETE",
                    "/api/v1/partners/authorisations/{id}",
                    "/api/v1/partners/authorisations/ID",
                    JSON,
                    "",
                    Kind.AUTHORISATION),
            post(
                    "/api/v1/partners/{party}/authorisations",
                    "{\"acts\":[\"sell\"],\"products\":[\"*\"],\"regions\":[\"*\"],\"from\":1,\"until\":2}",
                    Kind.PARTY),
            post("/api/v1/partners/{party}/addressees", "{\"parties\":[]}", Kind.PARTY),
            get("/api/v1/reports/{id}", Kind.REPORT),
            post("/api/v1/reports/{id}/erasures", "{}", Kind.REPORT),
            post("/api/v1/reports/{id}/answers", "{\"status\":\"OPEN\"}", Kind.REPORT),
            post("/api/v1/gates", "{\"name\":\"x\",\"region\":\"DE-BY\",\"products\":[\"ID\"]}", Kind.PRODUCT),
            post("/api/v1/gates/{gate}/closings", "{}", Kind.GATE),
            post("/api/v1/gates/{gate}/scans", "{\"code\":\"\"}", Kind.GATE),
            get("/api/v1/gates/{gate}/scans", Kind.GATE),
            get("/api/v1/gates/{gate}/snapshot", Kind.GATE),
            get("/api/v1/gates/{gate}/errands", Kind.GATE),
            get("/api/v1/scans/{scan}", Kind.SCAN),
            post("/api/v1/scans/{scan}/quarantines", "{\"words\":\"w\"}", Kind.SCAN),
            post("/api/v1/scans/{scan}/overrides", "{\"words\":\"w\"}", Kind.SCAN),
            post("/api/v1/holds/{id}/lifts", "{}", Kind.HOLD),
            get("/api/v1/quality-notices/{id}", Kind.NOTICE),
            post("/api/v1/quality-notices", OwnedIds.notice("ID"), Kind.BATCH),
            post("/api/v1/quality-notices", OwnedIds.notice("ID"), Kind.CODE),
            post("/api/v1/quality-notices/{id}/holds", "{}", Kind.NOTICE),
            post("/api/v1/quality-notices/{id}/recalls", "{\"reason\":\"r\",\"remedy\":\"m\"}", Kind.NOTICE),
            post("/api/v1/quality-notices/{id}/closings", "{\"words\":\"w\"}", Kind.NOTICE),
            get("/api/v1/quality-notices/{id}/claims", Kind.NOTICE),
            post("/api/v1/quality-notices/{id}/claims", "{}", Kind.NOTICE),
            post(
                    "/api/v1/part-orders",
                    "{\"party\":\"" + "0".repeat(32)
                            + "\",\"product\":\"ID\",\"number\":\"1\",\"pieces\":1,\"due\":\"2030-01-31\"}",
                    Kind.PRODUCT),
            post("/api/v1/part-returns", "{\"goods\":\"ID/0\",\"words\":\"w\"}", Kind.BATCH),
            post("/api/v1/part-returns", "{\"goods\":\"ID\",\"words\":\"w\"}", Kind.UNIT),
            post("/api/v1/quarantined-goods/openings", "{\"unit\":\"ID\"}", Kind.UNIT),
            post("/api/v1/final-checks", "{\"codes\":[\"ID\"]}", Kind.CODE),
            get("/api/v1/units/{id}", Kind.UNIT),
            post("/api/v1/unpackings", "{\"unit\":\"ID\"}", Kind.UNIT),
            post("/api/v1/receipts", "{\"unit\":\"ID\"}", Kind.UNIT),
            post("/api/v1/releases", "{\"batch\":\"ID\",\"first\":0,\"last\":0}", Kind.BATCH),
            post("/api/v1/releases", "{\"codes\":[\"ID\"]}", Kind.CODE),
            post("/api/v1/shipments", "{\"codes\":[\"ID\"],\"to\":\"" + "0".repeat(32) + "\"}", Kind.CODE),
            post("/api/v1/receipts", "{\"codes\":[\"ID\"]" + PLACE + "}", Kind.CODE),
            post("/api/v1/receipts/comparisons", "{\"codes\":[\"ID\"]}", Kind.CODE),
            post("/api/v1/sales", "{\"codes\":[\"ID\"]" + PLACE + "}", Kind.CODE),
            post("/api/v1/sales", "{\"batch\":\"ID\",\"first\":0,\"last\":0" + PLACE + "}", Kind.BATCH),
            post("/api/v1/returns", "{\"codes\":[\"ID\"]" + PLACE + "}", Kind.CODE),
            post("/api/v1/transfers", "{\"codes\":[\"ID\"]" + PLACE + "}", Kind.CODE),
            post("/api/v1/lots/assignments", "{\"codes\":[\"ID\"],\"lot\":\"L\"}", Kind.CODE),
            post("/api/v1/steps", "{\"codes\":[\"ID\"],\"step\":\"wine.open\"}", Kind.CODE),
            post("/api/v1/tags", "{\"batch\":\"ID\",\"first\":0,\"last\":0}", Kind.BATCH),
            post("/api/v1/packings", "{\"codes\":[\"ID\"]}", Kind.CODE),
            post("/api/v1/recalls", "{\"product\":\"ID\",\"reason\":\"r\",\"remedy\":\"m\"}", Kind.PRODUCT),
            post("/api/v1/recalls", "{\"batch\":\"ID\",\"reason\":\"r\",\"remedy\":\"m\"}", Kind.BATCH),
            post("/api/v1/recalls/simulations", "{\"product\":\"ID\"}", Kind.PRODUCT),
            post("/api/v1/recalls/simulations", "{\"batch\":\"ID\",\"first\":0,\"last\":0}", Kind.BATCH),
            post("/api/v1/recalls/lifts", "{\"batch\":\"ID\"}", Kind.BATCH),
            post("/api/v1/assemblies", "{\"item\":\"ID\",\"parts\":[\"ID\"]}", Kind.CODE),
            post("/api/v1/assemblies/comparisons", "{\"item\":\"ID\",\"parts\":[\"ID\"]}", Kind.CODE),
            post("/api/v1/assemblies/removals", "{\"item\":\"ID\",\"parts\":[\"ID\"]}", Kind.CODE),
            post("/api/v1/assemblies/scraps", "{\"codes\":[\"ID\"]}", Kind.CODE),
            post(
                    "/api/v1/assemblies/stock",
                    "{\"flow\":\"IN\",\"quantity\":1,\"product\":\"ID\",\"label\":\"sweep\"}",
                    Kind.PRODUCT),
            get("/api/v1/assemblies/bills/{product}", Kind.PRODUCT),
            post(
                    "/api/v1/assemblies/bills/{product}",
                    "{\"lines\":[{\"part\":\"" + "0".repeat(32) + "\",\"quantity\":1,\"tracing\":\"PIECE\"}]}",
                    Kind.PRODUCT),
            post("/api/v1/recalls/contents", "{\"of\":\"ID\",\"reason\":\"r\",\"remedy\":\"m\"}", Kind.CODE),
            of("/api/v1/trace/back", Kind.CODE),
            of("/api/v1/trace/forward", Kind.BATCH),
            of("/api/v1/trace/reach", Kind.CODE),
            of("/api/v1/trace/pack", Kind.CODE));

    private Probes() {}

    private static Probe get(String row, Kind kind) {
        return new Probe("GET", row, row.replaceAll("\\{[a-z0-9]+}", "ID"), JSON, "", kind);
    }

    private static Probe of(String row, Kind kind) {
        return new Probe("GET", row, row + "?of=ID", JSON, "", kind);
    }

    private static Probe post(String row, String body, Kind kind) {
        return new Probe("POST", row, row.replaceAll("\\{[a-z0-9]+}", "ID"), JSON, body, kind);
    }

    private static Probe csv(String path, String body, Kind kind) {
        return new Probe("POST", path.split("\\?", 2)[0], path, "text/csv", body, kind);
    }
}
