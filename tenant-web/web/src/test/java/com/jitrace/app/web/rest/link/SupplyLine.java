package com.jitrace.app.web.rest.link;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A customer's part number, which a supplier delivers under the maker's codes.
 *
 * @param party the supplier's at the customer
 */
public record SupplyLine(ApiClient sender, TestBrand customer, String party, String part) {
    static final String REGION = "DE-SN";

    private static final TestApplication APPLICATION = TestApplication.running();

    public static SupplyLine approve(TestBrand maker, String gtin, TestBrand customer) {
        return wantedBy(customer, gtin, maker.organisation, maker.admin)
                .accepted()
                .allowedBy(maker, gtin);
    }

    /** Only the customer's side: it offers a partnership, and approves the GTIN. */
    public static SupplyLine wantedBy(TestBrand customer, String gtin, TestOrganisation supplier, ApiClient sender) {
        if (sender.list("partnerships").stream()
                .noneMatch(one -> one.getString("brand").equals(customer.organisation.name()))) {
            admit(customer, supplier, "SUPPLIER");
        }
        return wantedBy(customer, gtin, supplier.party(customer.organisation).value(), sender);
    }

    /** The same for a supplier that has this party already. */
    public static SupplyLine wantedBy(TestBrand customer, String gtin, String party, ApiClient sender) {
        SupplyLine line = new SupplyLine(sender, customer, party, customer.product("Bought part"));
        customer.admin
                .post("parts/" + line.part, Body.of("tracing", "PIECE").and("characteristics", List.of()))
                .expect(200);
        line.grant(100_000, gtin).expect(200);
        return line;
    }

    public SupplyLine accepted() {
        sender.post("partnerships/" + party + "/acceptances", Body.EMPTY).expect(204);
        APPLICATION.settle();
        return this;
    }

    public SupplyLine allowedBy(TestBrand maker, String gtin) {
        maker.approve(ask(maker, gtin, "/grants"));
        return this;
    }

    public void voidedBy(TestBrand maker, String gtin) {
        maker.approve(ask(maker, gtin, "/voidings"));
    }

    /** Returns the id of the request for approval. */
    String ask(TestBrand maker, String gtin, String what) {
        return maker.admin
                .post(consentPath(maker, gtin) + what, Body.EMPTY)
                .expect(202)
                .object()
                .getString("approval");
    }

    String consentPath(TestBrand maker, String gtin) {
        return "supply-consents/" + consent(maker, gtin).getString("id");
    }

    /** This line as the maker's list has it. */
    public JsonObject consent(TestBrand maker, String gtin) {
        String supplier = APPLICATION
                .the(OrganisationDirectory.class)
                .partyById(new PartyId(party))
                .flatMap(one -> APPLICATION.the(OrganisationDirectory.class).find(one.organisation()))
                .orElseThrow()
                .name();
        return maker.admin.list("supply-consents").stream()
                .filter(one -> List.of(one.getString("gtin"), one.getString("customer"), one.getString("sender"))
                        .equals(List.of(gtin, customer.organisation.name(), supplier)))
                .findFirst()
                .orElseThrow();
    }

    /** The customer recalls its part number. */
    public void recall() {
        customer.approved(
                "recalls", Body.of("product", part).and("reason", "Burns").and("remedy", "Return it"));
    }

    /** Returns the partner's party. */
    static String admit(TestBrand brand, TestOrganisation partner, String preset) {
        return brand.admin
                .record(
                        "tiers",
                        Body.of("preset", preset)
                                .and("places", List.of("*"))
                                .and("organisation", partner.id().value()))
                .getString("party");
    }

    Reply grant(int codes, String... gtins) {
        return customer.admin.post(
                "allotments",
                Body.of("party", party).and("product", part).and("codes", codes).and("sources", List.of(gtins)));
    }

    public Reply send(Body goods) {
        return sender.post("shipments", goods.and("to", customer.party).in(REGION));
    }

    public void ship(Body goods) {
        sender.certified(send(goods));
        assertThat(newest().getString("stage")).as(() -> newest().toString()).isEqualTo("SHIPPED");
    }

    JsonObject newest() {
        return sender.list("supply-shipments").getFirst();
    }

    /** For a part number without a gate. */
    void deliver(List<String> codes) {
        ship(Body.of("codes", codes));
        customer.admin.record("receipts", Body.of("codes", codes));
    }

    /** Released items of a new product of the customer, which has one such part. */
    Batch wholes(int count) {
        Batch items = customer.released(customer.product("Whole"), count);
        customer.admin
                .post(
                        "assemblies/bills/" + items.product(),
                        Body.of(
                                "lines",
                                List.of(Body.of("part", part)
                                        .and("quantity", 1)
                                        .and("tracing", "PIECE")
                                        .and("shown", true))))
                .expect(201);
        return items;
    }

    void buildIn(String code, String whole) {
        customer.admin.record("assemblies", Body.of("item", whole).and("parts", List.of(code)));
    }

    /** The item that the customer has for this label, like 7F3KQ/12. */
    String standIn(String code) {
        CodeLookup lookup = APPLICATION.the(CodeLookup.class);
        IssuedItem item = lookup.read(customer.organisation.id(), code)
                .flatMap(lookup::locate)
                .orElseThrow();
        assertThat(item.productId().value()).isEqualTo(part);
        return item.ref() + "/" + item.index();
    }

    /** The customer's notices that stand about this part number. */
    List<JsonObject> warnings() {
        return customer.admin.list("quality-notices").stream()
                .filter(one -> one.getString("from").equals(party))
                .map(one -> customer.admin.read("quality-notices/" + one.getString("id")))
                .filter(one -> one.getJsonNumber("endedAt").longValue() == 0
                        && itemsOf(one).findAny().isPresent())
                .toList();
    }

    Set<String> warned() {
        return warnings().stream().flatMap(this::itemsOf).collect(Collectors.toSet());
    }

    Set<String> held() {
        return customer.admin.list("holds").stream()
                .flatMap(hold -> each(new ItemNumberRange(
                        new BatchRef(hold.getString("target")), hold.getInt("first"), hold.getInt("last"))))
                .collect(Collectors.toSet());
    }

    private Stream<String> itemsOf(JsonObject notice) {
        return notice.getJsonArray("items").getValuesAs(JsonString::getString).stream()
                .flatMap(name -> each(ItemNumberRange.read(name).orElseThrow()));
    }

    private Stream<String> each(ItemNumberRange items) {
        return APPLICATION
                .the(CodeLookup.class)
                .findBatch(items.ref())
                .filter(batch -> batch.productId().value().equals(part))
                .stream()
                .flatMap(batch -> IntStream.rangeClosed(items.first(), items.last())
                        .mapToObj(index -> items.ref() + "/" + index));
    }

    /** Returns the path of a new notice. */
    static String notice(ApiClient author, String of, String severity) {
        return "quality-notices/"
                + author.post(
                                "quality-notices",
                                Body.of("of", of)
                                        .and("words", "Internal words")
                                        .and("remedy", "Stop")
                                        .and("severity", severity))
                        .expect(201)
                        .object()
                        .getString("id");
    }
}
