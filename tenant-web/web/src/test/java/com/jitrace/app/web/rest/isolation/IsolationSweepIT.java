package com.jitrace.app.web.rest.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.web.rest.isolation.OwnedIds.Kind;
import com.jitrace.app.web.rest.isolation.Probes.Probe;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestPartner;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Asks every endpoint in every role for ids of another organisation. The answer must equal the answer for an id that does not exist. */
class IsolationSweepIT {
    private static final List<String> MALFORMED =
            List.of("x", "%27%20or%201=1--", "..%2f", "a".repeat(300), "00000000-0000-0000-0000-000000000000");

    /** Only suppliers may ask for these paths; a brand is refused even for its own file. */
    private static final Set<String> FOR_SUPPLIERS =
            Set.of("/api/v1/partfiles/{party}/{product}/{sha256}", "/api/v1/supplies/{party}/templates/{product}");

    private static final OwnedIds OWN = new OwnedIds("Swept");
    private static final OwnedIds FOREIGN = new OwnedIds("Quokka Canary");
    private static final TestPartner PARTNER = OWN.addPartner();
    private static final Map<String, ApiClient> PEOPLE = Map.of(
            "administrator",
            OWN.brand.admin,
            "user",
            OWN.brand.user,
            "brand's clerk",
            OWN.brand.clerk,
            "auditor",
            ApiClient.of(OWN.brand.organisation.person(Role.AUDITOR)),
            "salesperson",
            ApiClient.of(OWN.brand.organisation.person(Role.SALESPERSON)),
            "distributor",
            PARTNER.distributor,
            "supplier",
            PARTNER.supplier,
            "partner's clerk",
            ApiClient.of(PARTNER.organisation.person(Role.CLERK)));

    @Test
    void anotherOrganisationsIdIsAnsweredLikeAnUnknownOne() {
        Map<String, ApiClient> askers = new TreeMap<>(PEOPLE);
        askers.put(
                "operator",
                ApiClient.of(
                        TestOrganisation.operator(TestApplication.running()).person(Role.OPERATOR)));
        askers.forEach((role, asker) -> assertThat(asker.get("products").status())
                .as(role + " is known")
                .isIn(200, 403));
        askers.put("visitor", ApiClient.VISITOR);
        assertThat(OWN.ids).containsOnlyKeys(Kind.values());

        List<String> differences = differences("other brand", FOREIGN.brand.admin, OWN);
        askers.forEach((role, asker) -> differences.addAll(differences(role, asker, FOREIGN)));
        assertThat(differences).isEmpty();
    }

    private static List<String> differences(String role, ApiClient asker, OwnedIds owner) {
        List<String> differences = new ArrayList<>();
        for (Probe probe : Probes.ALL) {
            String id = owner.ids.get(probe.kind());
            if (id != null) {
                String foreign = answer(asker, probe, id);
                String unknown = answer(asker, probe, unknownId(probe.kind(), id.length()));
                if (!foreign.equals(unknown)) {
                    differences.add("%s %s%n  foreign: %s%n  unknown: %s".formatted(role, probe, foreign, unknown));
                }
            }
        }
        return differences;
    }

    private static String unknownId(Kind kind, int length) {
        return switch (kind) {
            case CODE -> Batch.UNKNOWN_CODE;
            case GTIN -> "09521234543213";
            case BATCH -> "ZZZZY";
            default -> "e".repeat(length);
        };
    }

    /** Status and body, without what differs between any two answers. */
    private static String answer(ApiClient asker, Probe probe, String id) {
        Reply reply = ask(asker, probe, id);
        return reply.status() + " "
                + reply.text()
                        .replace(id, "ID")
                        .replaceAll("\"submissions\":\\[[0-9,]+]", "SUBMISSIONS")
                        .replaceAll("[0-9a-f]{32}", "HEX")
                        .replaceAll("[0-9]{13}", "TIME");
    }

    /** @param id as it is written in a path */
    private static Reply ask(ApiClient asker, Probe probe, String id) {
        String body = probe.body()
                .replace("OWN-NUMBER", OWN.brand.organisation.gtin(4))
                .replace("ID", URLDecoder.decode(id, StandardCharsets.UTF_8));
        return asker.send(probe.method(), probe.path().replace("ID", id), probe.type(), body);
    }

    @Test
    void anOwnIdIsAnswered() {
        Probes.ALL.stream()
                .filter(probe -> probe.method().equals("GET"))
                .filter(probe ->
                        !FOR_SUPPLIERS.contains(probe.row()) && !probe.path().endsWith("result"))
                .forEach(probe -> ask(OWN.brand.admin, probe, Objects.requireNonNull(OWN.ids.get(probe.kind())))
                        .expect(200));
    }

    @Test
    void aMalformedIdIsAnErrorOfTheClient() {
        assertThat(Probes.ALL).isNotEmpty().allSatisfy(probe -> {
            for (String id : MALFORMED) {
                Reply reply = ask(OWN.brand.admin, probe, id);
                assertThat(reply.status())
                        .as("%s: %s", id, reply.text())
                        .isBetween(
                                probe.path().endsWith("comparisons")
                                                || probe.path().contains("/dry-runs/")
                                        ? 200
                                        : 400,
                                499);
            }
        });
    }

    @Test
    void noListShowsAnythingOfTheOtherBrand() throws IOException {
        String gtin = FOREIGN.brand.organisation.gtin(1).substring(1);
        assertThat(FOREIGN.brand.admin.get("products").text()).contains("Quokka", gtin);
        for (String[] row : endpoints()) {
            if (row[1].equals("GET") && !row[0].contains("{")) {
                PEOPLE.forEach((role, asker) -> assertThat(asker.get(row[0]).text())
                        .as(role + " " + row[0])
                        .doesNotContain("Quokka", "quokka", gtin));
            }
        }
    }

    @Test
    void everyEndpointThatNamesSomethingByItsIdIsSwept() throws IOException {
        Set<String> swept = Probes.ALL.stream().map(Probe::row).collect(Collectors.toCollection(TreeSet::new));
        swept.addAll(Probes.WITHOUT.keySet());
        Set<String> named = endpoints().stream()
                .filter(row -> row[3].startsWith("own"))
                // the paths below /trace/ name the thing in the query, not in the path
                .filter(row -> !row[1].equals("GET") || row[0].contains("{") || row[0].startsWith("/api/v1/trace/"))
                .map(row -> row[0])
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(swept).isEqualTo(named);
    }

    private static List<String[]> endpoints() throws IOException {
        return IsolationMatrix.rows().stream()
                .filter(row -> row[0].startsWith("/api/"))
                .toList();
    }
}
