package com.jitrace.app.web.epcis;

import static com.jitrace.app.web.epcis.TestEpcis.APPLICATION;
import static com.jitrace.app.web.epcis.TestEpcis.aggregation;
import static com.jitrace.app.web.epcis.TestEpcis.at;
import static com.jitrace.app.web.epcis.TestEpcis.counts;
import static com.jitrace.app.web.epcis.TestEpcis.document;
import static com.jitrace.app.web.epcis.TestEpcis.faults;
import static com.jitrace.app.web.epcis.TestEpcis.retryWaiting;
import static com.jitrace.app.web.epcis.TestEpcis.shipping;
import static com.jitrace.app.web.epcis.TestEpcis.step;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.exchange.epcis.format.Epc;
import com.jitrace.app.exchange.epcis.format.EpcisEventHash;
import com.jitrace.app.goods.outcome.MovementRefusalReason;
import com.jitrace.app.insight.numbers.PageRefreshQueries;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Body;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files of lines and contract packers, also with serials of their own. */
@Tag("deep-rest")
class PackersFilesIT extends TabletTrade {
    private static String sgtin(String gtin, int indicator, String serial) {
        return "urn:epc:id:sgtin:" + gtin.substring(1, 8) + "." + indicator + gtin.substring(8, 13) + "." + serial;
    }

    private static JsonObjectBuilder made(String lot, String expires, String... epcs) {
        return step("commissioning", epcs)
                .add(
                        "ilmd",
                        JsonFactory.object().add("cbvmda:lotNumber", lot).add("cbvmda:itemExpirationDate", expires));
    }

    /** P is the packer's file, R the wholesaler's receipt and S its sale. */
    @ParameterizedTest
    @ValueSource(strings = {"PRSPRS", "PSR", "RPS", "RSP", "SPR", "SRSRPP"})
    void aPackersOwnSerialsEndTheSameInAnyOrder(String order) {
        String gtin = BRAND.gtin("Syrup " + order);
        boolean random = order.length() > 3 || order.startsWith("R");
        BRAND.admin
                .post(
                        "adoptions/permits",
                        Body.of("gtin", gtin).and("random", random).and("partnerSerials", 8))
                .expect(200);
        List<String> serials = IntStream.range(0, 8)
                .mapToObj(index -> random ? EpcisEventHash.sha256(order + index).substring(0, 16) : "100" + index)
                .toList();
        String[] items = serials.stream().map(serial -> sgtin(gtin, 0, serial)).toArray(String[]::new);
        Map<Character, String> files = Map.of(
                'P',
                packersFile(gtin, order, items),
                'R',
                document(at(DEPOT, step("receiving", box))),
                'S',
                document(at(DEPOT, step("retail_selling", items[0], sgtin(gtin, 1, "B3")))));
        List<Supplier<JsonObject>> jobs = new ArrayList<>();
        order.chars().forEach(file -> {
            TestEpcis sender = file == 'P' ? PACKER : SELLER;
            JsonObject job = sender.captured(Objects.requireNonNull(files.get((char) file)));
            jobs.add(() -> sender.current(job));
        });
        retryWaiting();

        assertThat(jobs)
                .isNotEmpty()
                .allSatisfy(
                        job -> assertThat(job.get().getJsonArray("warnings")).isEmpty());
        List<JsonObject> adoptions = BRAND.admin.list("adoptions").stream()
                .filter(row -> row.getString("gtin").equals(gtin))
                .toList();
        assertThat(adoptions).extracting(row -> row.getInt("count")).containsExactly(8);
        assertThat(IntStream.range(0, 8)
                        .mapToObj(index -> stateOf(adoptions.getFirst().getString("batch"), index)))
                .allMatch(state -> state.custodian().value().equals(DEALER.party)
                        && state.addressee().isEmpty())
                .extracting(ItemState::status)
                .containsExactly("sold", "released", "released", "released", "released", "released", "sold", "sold");
        BRAND.approved("recalls", Body.of("lot", order).and("reason", "Glass").and("remedy", "Return it"));
        assertThat(serials)
                .isNotEmpty()
                .allSatisfy(serial -> assertThat(ApiClient.VISITOR
                                .get("items/" + gtin + "/" + serial)
                                .text())
                        .contains(random ? "\"RECALLED\"" : "\"subject\":\"" + order));
        assertThat(DEALER.distributor
                        .post("sales", Body.codes(items[1]).in("DE-HH"))
                        .faults())
                .containsExactly(MovementRefusalReason.RECALLED.code());
    }

    /** Four bundles of two in two cases on one pallet. */
    private String packersFile(String gtin, String lot, String[] items) {
        List<JsonObjectBuilder> events = new ArrayList<>(
                List.of(made(lot, "2099-01-31", List.of(items).reversed().toArray(String[]::new))));
        for (int bundle = 0; bundle < 4; bundle++) {
            events.add(step("commissioning", sgtin(gtin, 1, "B" + bundle)));
            events.add(aggregation("ADD", sgtin(gtin, 1, "B" + bundle), items[2 * bundle], items[2 * bundle + 1]));
        }
        events.add(aggregation("ADD", sgtin(gtin, 2, "c"), sgtin(gtin, 1, "B0"), sgtin(gtin, 1, "B1")));
        events.add(aggregation("ADD", sgtin(gtin, 2, "C"), sgtin(gtin, 1, "B2"), sgtin(gtin, 1, "B3")));
        events.add(aggregation("ADD", box, sgtin(gtin, 2, "c"), sgtin(gtin, 2, "C")));
        events.add(shipping(DEPOT, box));
        return document(events.stream().map(event -> at(LINE, event).build()).toList());
    }

    @Test
    void aRefusedFileIsATaskAndRunsAgainOnceTheBrandHasMendedTheCause() {
        String gtin = BRAND.gtin("Drops");
        JsonObject job = PACKER.ended(PACKER.post(
                document(step("commissioning", sgtin(gtin, 0, "1"), sgtin(gtin, 0, "2")), step("inspecting", box))));
        assertThat(faults(job, "errors")).containsExactly("1 epcis.code-not-issued");
        assertThat(tasks(WORKS.organisation, Role.SUPPLIER)).isOne();

        BRAND.admin
                .post("adoptions/permits", Body.of("gtin", gtin).and("partnerSerials", 1))
                .expect(200);
        Supplier<String> stamp =
                () -> WORKS.organisation.as(Role.SUPPLIER, APPLICATION.the(PageRefreshQueries.class)::stamp);
        String shown = stamp.get();
        APPLICATION.clock().move(Duration.ofSeconds(1));
        assertThat(faults(handle(PACKER, job, "runs"), "errors")).containsExactly("1 serials.partner-limit");
        assertThat(stamp.get()).as("an open page is renewed").isNotEqualTo(shown);

        BRAND.admin
                .post(
                        "adoptions/permits",
                        Body.of("gtin", gtin).and("partnerSerials", 2).and("random", true))
                .expect(200);
        JsonObject done = handle(PACKER, job, "runs");
        assertThat(counts(done)).isEqualTo("moved 1, waiting 0, stored 1");
        assertThat(faults(done, "warnings")).containsExactly("0 serials.not-random");
        assertThat(faults(done, "notes")).containsExactly("2 epcis.stored.no-step");
        assertThat(tasks(WORKS.organisation, Role.SUPPLIER)).isZero();
    }

    @Test
    void aCaseWithAnSgtinIsShippedAndCanBeScanned() {
        String carton = sgtin(TABLETS.gtin(), 1, "K-" + one);
        JsonObject job = MAKER.captured(
                step("commissioning", first, second),
                step("commissioning", carton),
                aggregation("ADD", carton, first, second),
                shipping(DEPOT, carton));
        assertThat(counts(job)).isEqualTo("moved 3, waiting 0, stored 1");
        assertThat(underWay()).isEqualTo(2);

        DEALER.distributor.record(
                "receipts", Body.codes("]d201" + Epc.part(Epc.canonical(carton), "01") + "21K-" + one));
        assertThat(SELLER.steps("MATCH_epc=" + carton)).containsExactly("shipping", "receiving");
    }

    @Test
    void theBrandSendsItsPackersFileUnlessThePackerHas() {
        assertThat(counts(MAKER.captured(
                        at(LINE, step("commissioning", first)), at(LINE, aggregation("ADD", box, first)))))
                .isEqualTo("moved 2, waiting 0, stored 0");
        assertThat(TABLETS.verdict(one).toString()).contains("\"pack\"", "DE-BY");

        String file = document(at(LINE, step("commissioning", second)));
        PACKER.captured(file);
        assertThat(faults(MAKER.captured(file), "warnings")).containsExactly("1 epcis.other-party");
    }

    @Test
    void rejectsAndSamplesCannotBeSold() {
        PACKER.captured(
                step("commissioning", first, second),
                step("decommissioning", first).add("action", "DELETE"),
                step("sampling", second));

        assertThat(List.of(TABLETS.state(one), TABLETS.state(one + 1))).containsOnly("CANCELLED");
    }

    @Test
    void aSecondExpiryOfALotIsRefused() {
        MAKER.captured(made("E" + one, "2098-06-30", first));

        assertThat(MAKER.errors(made("E" + one, "2099-06-30", second))).containsExactly("1 capture.other-day");
        assertThat(TABLETS.verdict(one).getJsonObject("lot").getString("expires"))
                .isEqualTo("2098-06-30");
    }

    @Test
    void ofItemsThatAreCommissionedOneByOneOnlyTheWrongOneIsRefused() {
        MAKER.captured(step("commissioning", second));

        assertThat(MAKER.proceeding().errors(step("commissioning", first), step("commissioning", second)))
                .containsExactly("2 capture.released");
        assertThat(TABLETS.acts(one)).endsWith("release");
    }

    @Test
    void neighbouringEventsKeepTheirOwnLots() {
        MAKER.captured(made("A" + one, "2098-06-30", first), made("B" + one, "2099-06-30", second));

        assertThat(TABLETS.verdict(one + 1).getJsonObject("lot").getString("expires"))
                .isEqualTo("2099-06-30");
    }
}
