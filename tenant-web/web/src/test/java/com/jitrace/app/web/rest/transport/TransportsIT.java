package com.jitrace.app.web.rest.transport;

import static com.jitrace.app.web.rest.transport.TestTransport.APPLICATION;
import static com.jitrace.app.web.rest.transport.TestTransport.drive;
import static com.jitrace.app.web.rest.transport.TestTransport.point;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.partner.PartnershipService;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import com.jitrace.chain.cli.Checker;
import com.jitrace.chain.gateway.ChainGateway;
import jakarta.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Goods go from Munich or Hanover to Hamburg. */
@Tag("deep-rest")
class TransportsIT {
    private static final TestBrand BRAND = TestBrand.fresh("Motors");
    private static final ApiClient SENDER = BRAND.admin;
    private static final ApiClient RECEIVER = BRAND.partner().distributor;
    private static final TestPartner FORWARDER = BRAND.newPartner("Lorries");

    private final TestTransport transport = TestTransport.open(
            BRAND, BRAND.partner(), Body.of("forwarder", FORWARDER.party).and("trackingNumber", "TR-1"));

    @Test
    void onlyThoseWhoTakePartSeeTheWayAndAForwarderOnlyWhileItIsNamed() {
        String link = transport.link(FORWARDER.distributor);
        transport.add(FORWARDER.distributor, point(52.375892, 9.732010, 30)).expect(200);
        drive(link, point(52.6, 9.8, 10)).expect(200);

        for (ApiClient party : List.of(SENDER, RECEIVER, FORWARDER.distributor)) {
            assertThat(party.read(transport.path()).getJsonObject("last").get("latitude"))
                    .hasToString("52.6");
            assertThat(party.list(transport.path() + "/waypoints"))
                    .map(one -> one.getString("source"))
                    .containsExactly("REST", "DRIVER");
            assertThat(party.get("transports?q=TR-1&open=true").text()).contains(transport.id());
        }
        assertThat(FORWARDER.distributor.read(transport.path())).doesNotContainKey("items");
        FORWARDER.distributor.post(transport.path(), Body.of("byAir", true)).expect(403);
        assertThat(SENDER.post(transport.path(), Body.of("forwarder", TestBrand.shared().party))
                        .faults())
                .containsExactly("transport.forwarder-unknown");
        assertThat(SENDER.post(
                                "transports",
                                Body.of("despatch", transport.goods().ref()))
                        .faults())
                .containsExactly("transport.no-shipment");

        SENDER.post(transport.path(), Body.of("forwarderName", "Parcel post")).expect(200);

        assertThat(drive(link).problem(422)).isEqualTo("LINK_ENDED");
        for (ApiClient stranger : List.of(FORWARDER.distributor, TestBrand.shared().admin)) {
            assertThat(List.of(
                            stranger.get(transport.path()),
                            stranger.get(transport.path() + "/waypoints"),
                            transport.add(stranger, point(52, 9, 1)),
                            stranger.post(transport.path(), Body.EMPTY),
                            stranger.send("POST", transport.path() + "/links"),
                            stranger.send("POST", transport.path() + "/endings")))
                    .map(Reply::status)
                    .containsOnly(404);
            assertThat(stranger.get("transports").text()).doesNotContain(transport.id());
        }
    }

    @Test
    void pointsAreTakenAsTrackersSendThem() {
        Body untimed = Body.of("latitude", 39.9).and("longitude", 116.4);
        long earlier = APPLICATION.clock().millis() - Duration.ofMinutes(30).toMillis();
        List<Body> points = List.of(
                // WGS 84 has this point at 39.915, 116.404
                point(39.916404, 116.410244, 40),
                Body.of("latitude", "39.92")
                        .and("longitude", "116.41")
                        .and("timestamp", earlier)
                        .and("datum", "WGS 84"),
                Body.of("at", earlier),
                untimed,
                untimed,
                untimed.and("at", "soon"),
                point(39.9, 116.4, 10).and("datum", "BD09"));

        Reply added = SENDER.post(
                transport.path() + "/waypoints", Body.of("points", points).and("datum", "GCJ-02"));

        assertThat(added.expect(200).rows("refused"))
                .map(one -> one.getString("code"))
                .containsExactly(
                        "waypoint.no-position",
                        "waypoint.no-time",
                        "waypoint.no-time",
                        "waypoint.time-form",
                        "waypoint.datum");
        assertThat(RECEIVER.list(transport.path() + "/waypoints"))
                .map(one -> one.getJsonObject("position"))
                .map(position -> String.format(
                        Locale.ROOT,
                        "%.5f %.5f",
                        position.getJsonNumber("latitude").doubleValue(),
                        position.getJsonNumber("longitude").doubleValue()))
                .containsExactly("39.91500 116.40400", "39.92000 116.41000");
        assertThat(transport.add(SENDER, untimed).expect(200).object().getInt("stored"))
                .isOne();
    }

    @Test
    void aBadPointIsRefusedWithItsCauseAndPointsTakenOfflineComeAfterTheReceipt() {
        String replaced = transport.link(SENDER);
        String link = transport.link(SENDER);
        assertThat(drive(replaced).problem(422)).isEqualTo("LINK_ENDED");
        Reply mixed = drive(
                link,
                point(121.4, 31.2, 1),
                point(0, 0, 1),
                point(53, 10, 1).and("accuracy", 50_000),
                point(53, 10, -6),
                point(53, 10, 800),
                point(53.5, 10, 2),
                point(53.5, 10, 2));
        assertThat(mixed.expect(200).rows("refused"))
                .map(one -> one.getString("code"))
                .containsExactly(
                        "waypoint.range", "waypoint.no-fix", "waypoint.accuracy", "waypoint.future", "waypoint.early");
        assertThat(mixed.object().getInt("skipped")).isOne();

        RECEIVER.record("receipts", transport.goods().items(0, 0).in("DE-HH"));
        APPLICATION.clock().move(Duration.ofMinutes(5));

        assertThat(drive(link, point(53.5, 10, 0)).faults()).containsExactly("transport.ended");
        assertThat(drive(link, point(53, 9.9, 60), point(52.4, 9.7, 120))
                        .object()
                        .getInt("stored"))
                .isEqualTo(2);
        JsonObject arrived = RECEIVER.read(transport.path());
        assertThat(arrived.getString("state")).isEqualTo("RECEIVED");
        assertThat(arrived.getJsonObject("last").get("latitude")).hasToString("53.5");
        assertThat(warnings()).isEmpty();
    }

    @Test
    void aJumpAndADistantReceiptRaiseOneAlertAndWarnTheReceiver() {
        int before = SENDER.list("alerts?kind=IMPLAUSIBLE_WAY").size();
        transport.add(SENDER, point(48.14, 11.58, 1)).expect(200);
        SENDER.post(transport.path(), Body.of("trackingNumber", "TR-JUMP")).expect(200);
        transport.add(SENDER, point(49.45, 11.08, 20)).expect(200);
        assertThat(warnings()).singleElement().asString().contains("jumped by 150 km");
        assertThat(RECEIVER.list("notices").getFirst().toString()).contains("transport.implausible", "TR-JUMP");

        RECEIVER.record("receipts", transport.goods().items(0, 0).in("DE-HH"));

        assertThat(warnings()).singleElement().asString().contains("received in Hamburg");
        assertThat(RECEIVER.read(transport.path()).getString("state"))
                .as("with the other two items")
                .isEqualTo("ON_THE_WAY");
        List<JsonObject> alerts = SENDER.list("alerts?kind=IMPLAUSIBLE_WAY");
        assertThat(alerts).hasSize(before + 1);
        assertThat(alerts.getFirst().toString()).contains("STRONG", "far-receipt", "way-jump");
        assertThat(SENDER.get("alerts/" + alerts.getFirst().get("id") + "/items")
                        .text())
                .contains(transport.goods().ref());
    }

    @Test
    void aLorryThatDroveOnBeforeTheReceiptIsClearedByItsLatePoints() {
        int before = SENDER.list("alerts?kind=IMPLAUSIBLE_WAY").size();
        transport.add(SENDER, point(48.14, 11.58, 1)).expect(200);
        RECEIVER.record("receipts", transport.goods().all().in("DE-HH"));
        assertThat(warnings()).hasSize(1);

        transport.add(SENDER, point(53.55, 9.99, 540)).expect(200);

        assertThat(warnings()).isEmpty();
        assertThat(SENDER.list("alerts?kind=IMPLAUSIBLE_WAY")).hasSize(before);
    }

    @Test
    void theDossierProvesEachWaypointAndNoPublicAnswerHasOne(@TempDir Path folder) throws IOException {
        ChainGateway chain = APPLICATION.the(ChainGateway.class);
        long height = chain.head().height();
        for (double latitude : List.of(52.375892, 52.475892, 52.575892)) {
            transport.add(SENDER, point(latitude, 9.732011, 0)).expect(200);
            TestTransport.anchor();
        }
        assertThat(RECEIVER.list(transport.path() + "/waypoints"))
                .hasSize(3)
                .allMatch(one -> one.getBoolean("certified"));
        String item = transport.goods().gtin() + "/21/" + transport.goods().code(0);
        String blocks = chain.blocks(height, 100).stream()
                .flatMap(block -> block.leaves().stream())
                .map(leaf -> new String(leaf, StandardCharsets.UTF_8))
                .collect(Collectors.joining());
        assertThat(blocks).contains("\"note\"");
        assertThat(Stream.concat(
                        Stream.of(
                                blocks,
                                transport.goods().verdict(0).toString(),
                                drive(transport.link(SENDER)).text()),
                        Stream.of("", "?format=json", "?linkType=linkset")
                                .map(query -> ApiClient.VISITOR
                                        .get("/01/" + item + query)
                                        .expect(200)
                                        .text())))
                .noneMatch(Pattern.compile("52\\.?[345]75892|9\\.?732011|latitude|\"lat\"")
                        .asPredicate());
        ApiClient.VISITOR.get(transport.path() + "/waypoints").expect(401);

        Map<String, String> files = dossier();
        String middle = files.values().stream()
                .filter(text -> text.contains("52475892"))
                .findFirst()
                .orElseThrow();
        assertThat(check(folder, files)).startsWith("0 ");

        String forged = middle.replace("52475892", "52475893");
        Map<String, String> changed = new HashMap<>(files);
        changed.remove("documents/" + SecretTokens.sha256(middle));
        changed.put("documents/" + SecretTokens.sha256(forged), forged);
        String manifest = Objects.requireNonNull(files.get("manifest.json"))
                .replace(SecretTokens.sha256(middle), SecretTokens.sha256(forged));
        changed.putAll(Map.of("manifest.json", manifest, "manifest.sha256", SecretTokens.sha256(manifest) + "\n"));
        assertThat(check(folder, changed))
                .as("changed in the file, with a new manifest")
                .startsWith("1 ")
                .contains("no entry, record or document names it");

        TestSessions.inTransaction(BRAND.organisation.id(), session -> {
            Sql.of("UPDATE waypoint SET latitude = latitude + 1 WHERE transport_id = ? AND number = 2", transport.id())
                    .execute(session);
            return true;
        });
        assertThat(check(folder, dossier()))
                .as("changed in the database")
                .startsWith("1 ")
                .contains(SecretTokens.sha256(middle));
    }

    @Test
    void linkAndAccessEndWithThePartnership() {
        TestPartner former = BRAND.newPartner("Vans");
        SENDER.post(transport.path(), Body.of("forwarder", former.party)).expect(200);
        String link = transport.link(former.distributor);
        drive(link).expect(200);

        APPLICATION
                .the(PartnershipService.class)
                .end(
                        APPLICATION
                                .the(OrganisationDirectory.class)
                                .partyById(new PartyId(former.party))
                                .orElseThrow(),
                        true);

        assertThat(drive(link).problem(422)).isEqualTo("LINK_ENDED");
        former.distributor.get(transport.path()).expect(404);
    }

    @Test
    void aLinkEndsForGoodWhenItsAccountIsDisabled() {
        SignedInUser dispatcher = BRAND.organisation.anotherPerson(Role.BRAND_USER);
        String link = transport.link(ApiClient.of(dispatcher));
        drive(link).expect(200);

        for (String change : List.of("/disablings", "/enablings")) {
            SENDER.send("POST", "people/" + dispatcher.accountId() + change).expect(204);
            assertThat(drive(link, point(52.6, 9.8, 1)).problem(422)).isEqualTo("LINK_ENDED");
        }
        drive(transport.link(RECEIVER)).expect(200);
    }

    @Test
    void aLinkEndsWithTheRoleThatMadeIt() {
        SignedInUser dispatcher = BRAND.organisation.anotherPerson(Role.BRAND_USER);
        String link = transport.link(ApiClient.of(dispatcher));
        SENDER.post("people/" + dispatcher.accountId() + "/roles", Body.of("roles", List.of("CLERK")))
                .expect(204);

        assertThat(drive(link).problem(422)).isEqualTo("LINK_ENDED");
    }

    @Test
    void theWatchedPartyDoesNotWeakenTheWatch() {
        String link = transport.link(FORWARDER.distributor);

        assertThat(List.of(
                        RECEIVER.post(transport.path(), Body.of("byAir", true)),
                        RECEIVER.post(transport.path(), Body.of("trackingNumber", "TR-2")),
                        RECEIVER.post(transport.path(), Body.of("forwarderName", "Parcel post")),
                        RECEIVER.send("POST", transport.path() + "/links"),
                        RECEIVER.send("POST", transport.path() + "/endings")))
                .map(Reply::status)
                .containsOnly(403);
        drive(link, point(52.6, 9.8, 1)).expect(200);

        SENDER.post(transport.path(), Body.of("forwarderName", "Parcel post")).expect(200);
        RECEIVER.post(transport.path(), Body.of("forwarderName", "Courier")).expect(200);
    }

    @Test
    void theOpenerAndTheBrandChangeAWatchAndTheBrandsLogHasIt() {
        Batch goods = BRAND.released(BRAND.product("Gearbox"), 1);
        BRAND.partner().expects(goods.all().and("advice", Body.of("despatch", goods.ref())));
        String id = RECEIVER.post("transports", Body.of("despatch", goods.ref()).and("byAir", true))
                .expect(200)
                .object()
                .getJsonArray("ids")
                .getString(0);

        SENDER.post("transports/" + id, Body.of("byAir", false)).expect(200);
        RECEIVER.post("transports/" + id, Body.of("trackingNumber", "TR-9")).expect(200);
        for (int twice = 0; twice < 2; twice++) {
            RECEIVER.send("POST", "transports/" + id + "/endings").expect(204);
        }

        String partner = BRAND.partner().organisation.name();
        String admin = BRAND.organisation.person(Role.BRAND_ADMIN).displayName();
        assertThat(SENDER.list("people/security-log").reversed())
                .filteredOn(entry -> entry.getString("subject").startsWith(id))
                .map(entry -> String.join(" ", entry.getString("who"), entry.getString("kind"))
                        + entry.getString("subject").substring(id.length()))
                .containsExactly(
                        partner + " TRANSPORT_CHANGED byAir: false → true",
                        admin + " TRANSPORT_CHANGED byAir: true → false",
                        partner + " TRANSPORT_CHANGED trackingNumber: – → TR-9",
                        partner + " TRANSPORT_ENDED");
    }

    @Test
    void aTransportAndALinkOfAnEarlierReleaseKeepWorking() {
        String link = transport.link(SENDER);
        TestSessions.inTransaction(BRAND.organisation.id(), session -> {
            Sql.of("UPDATE transport SET opened_by = DEFAULT WHERE id = ?", transport.id())
                    .execute(session);
            Sql.of("UPDATE secret_link SET account_id = DEFAULT WHERE subject = ?", transport.id())
                    .execute(session);
            return true;
        });

        drive(link, point(52.6, 9.8, 1)).expect(200);
        RECEIVER.send("POST", transport.path() + "/endings").expect(204);
    }

    private List<String> warnings() {
        return RECEIVER.list("transports/warnings").stream()
                .filter(one -> one.getString("transport").equals(transport.id()))
                .map(one -> one.getString("detail"))
                .toList();
    }

    private Map<String, String> dossier() throws IOException {
        Map<String, String> files = new HashMap<>();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(
                RECEIVER.get("trace/pack?of=" + transport.goods().code(0))
                        .expect(200)
                        .bytes()))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                files.put(entry.getName(), new String(zip.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return files;
    }

    /** The checker's exit code and output. */
    private static String check(Path folder, Map<String, String> files) throws IOException {
        Path file = folder.resolve("dossier.zip");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (Map.Entry<String, String> one : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(one.getKey()));
                zip.write(one.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        int code = Checker.run(
                List.of(
                        file.toString(),
                        "--chain",
                        APPLICATION.the(ChainGateway.class).genesis().chainId()),
                new PrintStream(said, true, StandardCharsets.UTF_8));
        return code + " " + said.toString(StandardCharsets.UTF_8);
    }
}
