package com.jitrace.acceptance.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.jitrace.acceptance.FreshBrand;
import com.jitrace.acceptance.Running;
import com.jitrace.acceptance.browser.OrganisationClient.Kind;
import com.jitrace.acceptance.browser.Probes.Probe;
import com.microsoft.playwright.APIResponse;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Every endpoint × every identity × ids: its own, those of another organisation, random and malformed ones. The answer for another organisation's id
 * must equal the answer for a random one.
 */
class SweepIT {
    private static final List<String> ROLES = List.of(
            "operator",
            "operator-2",
            "brand-admin",
            "brand-admin-2",
            "brand-user",
            "brand-clerk",
            "auditor",
            "distributor",
            "supplier",
            "clerk");
    private static final List<String> MISFORMED =
            List.of("x", "%27%20or%201=1--", "..%2f", "a".repeat(300), "00000000-0000-0000-0000-000000000000");
    /** Only suppliers may ask for this path; a brand is refused even for its own file. {@link PartPapers} tests it. */
    private static final String FOR_SUPPLIERS = "/api/v1/partfiles/{party}/{product}/{sha256}";

    private static final String CROCKFORD = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

    @RegisterExtension
    static final FreshBrand site = FreshBrand.withItems();

    private static OrganisationClient foreign;
    private static OrganisationClient own;
    /** Words that only the other brand has. */
    private static List<String> canaries;

    private final Random chance = new Random(4);
    private final List<String> differences = new ArrayList<>();
    private int compared;

    @BeforeAll
    static void start() throws IOException {
        SecondBrand second = new SecondBrand(site);
        foreign = second.withEverything();
        canaries = List.of("Quokka", "quokka", second.brand().gtin(1));
        own = firstBrand();
    }

    /** The class's own brand, with at least one thing of every kind. */
    private static OrganisationClient firstBrand() {
        OrganisationClient house = new OrganisationClient(site, site.apiKey("brand-admin"));
        String[] link = site.item("OPEN").split("/");
        house.has(Kind.CODE, link[link.length - 1])
                .first(Kind.PRODUCT, "/api/v1/products", "id")
                .first(Kind.BATCH, "/api/v1/batches", "ref")
                .first(Kind.PARTY, "/api/v1/partners", "party")
                .first(Kind.AUTHORISATION, "/api/v1/partners/authorisations", "id");
        house.post("/api/v1/people/keys", "{\"label\":\"sweep\",\"scopes\":[\"READ\"],\"days\":1}");
        String batch = link[link.length - 1].substring(0, 5);
        JsonObject packed = house.post("/api/v1/packings", "{\"batch\":\"" + batch + "\",\"first\":300,\"last\":309}");
        house.has(Kind.UNIT, packed.get("unit").getAsString());
        house.settle();
        SecondBrand.fill(house);
        return house;
    }

    @Test
    void anothersIdAnswersExactlyAsOneThatNobodyHas() {
        for (Map.Entry<String, OrganisationClient> asker : askers().entrySet()) {
            OrganisationClient owner = asker.getKey().equals("canary") ? own : foreign;
            for (Probe probe : Probes.ALL) {
                if (owner.ids.containsKey(probe.kind())) {
                    compare(asker.getKey(), asker.getValue(), probe, owner.id(probe.kind()));
                }
            }
        }
        System.out.println("sweep: " + Probes.ALL.size() + " requests by id × " + askers().size() + " identities: "
                + compared + " pairs of answers compared, " + differences.size() + " differences");
        assertThat(differences).isEmpty();
        assertThat(Probes.ALL.stream().map(Probe::kind).collect(Collectors.toSet()))
                .isSubsetOf(union(own.ids.keySet(), foreign.ids.keySet()));
    }

    private static Map<String, OrganisationClient> askers() {
        Map<String, OrganisationClient> askers = new LinkedHashMap<>();
        ROLES.forEach(role -> askers.put(role, asker(role)));
        askers.put("nobody", new OrganisationClient(site, ""));
        askers.put("canary", foreign);
        return askers;
    }

    private static OrganisationClient asker(String role) {
        OrganisationClient asker = role.equals("auditor")
                ? OrganisationClient.signedIn(site, role)
                : new OrganisationClient(site, site.apiKey(role));
        assertThat(asker.call("GET", "/api/v1/products", "application/json", "").statusCode())
                .as(role + " is known")
                .isNotEqualTo(401);
        return asker;
    }

    private void compare(String name, OrganisationClient asker, Probe probe, String id) {
        String random = random(probe.kind(), id);
        String others = answer(asker, probe, id);
        String nobodys = answer(asker, probe, random);
        compared++;
        if (!others.equals(nobodys)) {
            differences.add(name + " " + probe.method() + " " + probe.path() + " " + probe.body() + "\n  another's: "
                    + others + "\n  random:    " + nobodys);
        }
    }

    private static String answer(OrganisationClient asker, Probe probe, String id) {
        HttpResponse<String> answer =
                asker.call(probe.method(), probe.path().replace("ID", id), probe.type(), body(probe, id));
        String body = answer.body()
                .replace(id, "ID")
                .replaceAll("\"submissions\":\\[[0-9,]+]", "SUBMISSIONS")
                .replaceAll("[0-9]{13}", "TIME")
                .replaceAll("[0-9a-f]{32}", "HEX");
        return answer.statusCode() + " " + body;
    }

    private static String body(Probe probe, String id) {
        return probe.body().replace("OWN-NUMBER", site.gtin(4)).replace("ID", id);
    }

    /** The console's pages that name something by its id. */
    @Test
    void aPageWithAnothersIdIsThePageWithOneThatNobodyHas() {
        Map<String, Kind> pages = Map.of(
                "/console/product.xhtml?id=",
                Kind.PRODUCT,
                "/console/search.xhtml?q=",
                Kind.BATCH,
                "/console/picture?hash=",
                Kind.PICTURE,
                "/console/reports.xhtml?id=",
                Kind.REPORT,
                "/console/qualitynotice.xhtml?id=",
                Kind.NOTICE,
                "/console/item.xhtml?code=",
                Kind.CODE,
                "/console/item.xhtml?lang=en&code=",
                Kind.UNIT);
        int pairs = 0;
        for (String role : List.of("brand-admin", "brand-user", "auditor", "distributor", "operator")) {
            try (Desk desk = Desk.signIn(site, role)) {
                for (Map.Entry<String, Kind> page : pages.entrySet()) {
                    String id = foreign.id(page.getValue());
                    pairs++;
                    assertThat(shown(desk, page.getKey(), id))
                            .as(role + " " + page.getKey())
                            .isEqualTo(shown(desk, page.getKey(), random(page.getValue(), id)));
                }
                if (role.equals("brand-admin")) {
                    pages.forEach((page, kind) -> assertThat(shown(desk, page, own.id(kind)))
                            .as("an own id shows something")
                            .isNotEqualTo(shown(desk, page, random(kind, own.id(kind)))));
                }
            }
        }
        System.out.println("sweep: " + pairs + " pairs of pages by id compared, 0 differences");
    }

    private static String shown(Desk desk, String page, String id) {
        APIResponse answer = desk.page().request().get(site.url() + page + id);
        return answer.status() + " "
                + answer.text()
                        .replace(id, "ID")
                        .replaceAll("(ViewState\"[^>]*value=\")[^\"]*", "$1")
                        .replaceAll("(name=\"until\" value=\")[0-9]*", "$1")
                        .replaceAll("nonce(\" value=\"|=\")[^\"]*", "nonce$1")
                        .replaceAll("csp.init\\('[^']*", "csp.init('")
                        .replaceAll("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", "UUID");
    }

    /** A random id of the same form that does not exist. */
    private String random(Kind kind, String like) {
        if (kind == Kind.CODE) {
            String[] link = site.item("UNKNOWN").split("/");
            return link[link.length - 1];
        }
        String alphabet = kind == Kind.BATCH ? CROCKFORD : "0123456789abcdef";
        return like.chars()
                .mapToObj(c -> String.valueOf(alphabet.charAt(chance.nextInt(alphabet.length()))))
                .collect(Collectors.joining());
    }

    @Test
    void anOwnIdIsAnsweredSoTheComparisonIsNotOfEmptyThings() {
        OrganisationClient brand = own;
        for (Probe probe : Probes.ALL) {
            if (probe.method().equals("GET")
                    && own.ids.containsKey(probe.kind())
                    && !probe.row().equals(FOR_SUPPLIERS)
                    && !probe.path().endsWith("result")) {
                assertThat(brand.call("GET", probe.path().replace("ID", own.id(probe.kind())), probe.type(), "")
                                .statusCode())
                        .as(probe.path())
                        .isEqualTo(200);
            }
        }
    }

    @Test
    void aMisformedIdIsTheAskersFaultAndNeverOurs() {
        int asked = 0;
        for (Probe probe : Probes.ALL) {
            for (String misformed : MISFORMED) {
                String inBody =
                        misformed.replace("%27", "'").replace("%20", " ").replace("%2f", "/");
                HttpResponse<String> answer = own.call(
                        probe.method(), probe.path().replace("ID", misformed), probe.type(), body(probe, inBody));
                asked++;
                assertThat(answer.statusCode())
                        .as(probe.method() + " " + probe.path() + " " + probe.body() + " with " + misformed + ": "
                                + answer.body())
                        .isBetween(probe.path().endsWith("comparisons") ? 200 : 400, 499);
            }
        }
        System.out.println("sweep: " + asked + " requests with misformed ids, none of them a fault of the server");
    }

    @Test
    void nothingOfTheOtherBrandIsInAnyListOrPage() {
        int read = 0;
        for (String role : ROLES) {
            OrganisationClient asker = asker(role);
            for (String row : lists()) {
                String body = asker.call("GET", row, "application/json", "").body();
                read++;
                if (!role.startsWith("operator")) {
                    assertThat(canaries.stream().filter(body::contains))
                            .as(role + " " + row)
                            .isEmpty();
                }
            }
        }
        System.out.println("sweep: " + read + " lists read, nothing of the other brand in them");
    }

    private static List<String> lists() {
        return rows().stream()
                .filter(row -> row[1].equals("GET") && !row[0].contains("{") && row[0].startsWith("/api/"))
                .map(row -> row[0])
                .toList();
    }

    @Test
    void everyEndpointThatNamesSomethingByItsIdIsSwept() {
        Set<String> swept = Probes.ALL.stream().map(Probe::row).collect(Collectors.toCollection(TreeSet::new));
        swept.addAll(Probes.WITHOUT.keySet());
        Set<String> named = rows().stream()
                .filter(row -> row[0].startsWith("/api/") && row[3].startsWith("own"))
                // the paths below /trace/ name the thing in the query, not in the path
                .filter(row -> !row[1].equals("GET") || row[0].contains("{") || row[0].startsWith("/api/v1/trace/"))
                .map(row -> row[0])
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(swept).isEqualTo(named);
    }

    private static List<String[]> rows() {
        try {
            return Files.readAllLines(Running.root().resolve("tenant-web/web/src/test/resources/isolation-matrix.csv"))
                    .stream()
                    .skip(1)
                    .map(line -> line.split(",", -1))
                    .filter(row -> row.length == 4)
                    .toList();
        } catch (IOException e) {
            throw new AssertionError("the isolation matrix cannot be read", e);
        }
    }

    @SafeVarargs
    private static Set<Kind> union(Set<Kind>... sets) {
        return java.util.Arrays.stream(sets).flatMap(Set::stream).collect(Collectors.toSet());
    }
}
