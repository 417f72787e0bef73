package com.jitrace.app.web.rest.lives;

import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.rest.TestSupply;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.util.List;
import java.util.Locale;

/** Does a step of a story in the real product. The books are still as they were before it. */
final class StepSender {
    private final Life life;
    private final Company company;
    private final ApiClient admin;
    private final Step step;
    private final List<ModelItem> goods;
    private final Errand errand;

    StepSender(Life life, Step step, Errand errand) {
        this.life = life;
        this.company = life.company;
        this.admin = company.brand.admin;
        this.step = step;
        this.goods = life.books.goods(step);
        this.errand = errand;
    }

    void send() {
        switch (step.act()) {
            case PRINT -> print();
            case CANCEL ->
                post(
                        "batches/" + life.batch(first()).ref() + "/cancellations",
                        Body.range(life.index(first()), life.index(first())));
            case ASSIGN_LOT -> post("lots/assignments", codes().and("lot", life.label(step.number())));
            case EXPIRE -> post("lots", lotOfFirst().and("expires", "2020-01-31"));
            case DELIVER -> deliver();
            case BUILD -> build();
            case REPAIR -> repair();
            case PACK -> pack();
            case MOVE -> errand.post(company.client(first().holder), "transfers", codes().in("DE-HB"));
            case CORRECT -> life.correction.accept(errand);
            case HOLD, HOLD_LOT -> hold();
            case LIFT_HOLDS -> liftHolds();
            case STEAL -> mark("STOLEN");
            case FIND -> mark("NONE");
            case RECALL_ITEMS -> recall("recalls", life.range(goods));
            case RECALL_LOT -> recall("recalls", lotOfFirst());
            case RECALL_NUMBER -> recall("recalls", Body.of("lot", inOtherSpelling(life.label(step.number()))));
            case RECALL_CASE -> recall("recalls", Body.of("unit", life.caseForTheBrand));
            case RECALL_CONTENTS -> recall("recalls/contents", Body.of("of", life.label(step.number())));
            case RECALL_HEAT -> recall("recalls/contents", Body.of("of", "lot:" + life.name(first())));
            case RECALL_PRODUCT -> recall("recalls", chargers());
            case LIFT_ITEMS -> askAndApprove("recalls/lifts", life.range(goods));
            case LIFT_LOT -> askAndApprove("recalls/lifts", lotOfFirst());
            case LIFT_PRODUCT -> askAndApprove("recalls/lifts", chargers());
            case RENAME ->
                post(
                        "products",
                        Body.of("gtin", company.batch(Kind.MOTOR).gtin()).and("name", "Drive"));
            case PACK_OFF, PACK_ON -> post("packs/bike", Body.of("enabled", step.act() == Act.PACK_ON));
            case END ->
                post("tiers/" + company.id(Party.WHOLESALER) + "/endings", Body.of("stockTo", company.id(step.to())));
            default -> new MovementDoors(life, step, errand).send();
        }
    }

    private ModelItem first() {
        return goods.getFirst();
    }

    private Body codes() {
        return Body.of("codes", life.codes(goods));
    }

    private Body chargers() {
        return Body.of("product", company.batch(Kind.CHARGER).product());
    }

    private Body lotOfFirst() {
        return Body.of("product", life.batch(first()).product()).and("lot", life.label(first().number));
    }

    private static String inOtherSpelling(String label) {
        return label.toLowerCase(Locale.ROOT).replace('-', '－');
    }

    private void post(String path, Body request) {
        errand.post(admin, path, request);
    }

    private void print() {
        String label = life.label(step.number());
        post("lots", lotOfFirst().and("lot", label));
        errand.then(() -> askAndApprove(
                "print-orders", life.range(goods).and("format", "CSV").and("lot", label)));
    }

    private void deliver() {
        TestSupply supply = company.supply(first().kind());
        ApiClient maker = supply.maker().supplier;
        goods.forEach(part -> errand.post(
                maker,
                "partrecords",
                supply.record(life.index(part), "S" + life.index(part)).and("lot", life.label(step.number()))));
        errand.then(() -> {
            errand.post(
                    maker, "shipments", codes().and("to", company.brand.party).in(TestPartner.REGION));
            errand.then(() -> post("receipts", codes().in(TestPartner.REGION)));
        });
    }

    private void build() {
        ModelItem shaft = goods.get(1);
        ModelItem gear = goods.get(2);
        if (step.door() == Door.EPCIS) {
            capture(Body.of("type", "AssociationEvent")
                    .and("action", "ADD")
                    .and("bizStep", "assembling")
                    .and("parentID", life.epc(first()))
                    .and("childEPCs", List.of(life.epc(shaft), life.epc(gear))));
        } else {
            Body pieces = Body.of("lot", life.label(shaft.number)).and("quantity", 1);
            post("assemblies", atBench(gear).and("counted", List.of(pieces)));
        }
        if (!first().exists()) {
            errand.then(() -> post("final-checks", Body.codes(life.code(first()))));
        }
    }

    private void pack() {
        new MovementDoors(life, step, errand).send();
        errand.then(() -> life.caseForTheBrand = first().holder == Party.BRAND
                ? life.sscc()
                : company.client(first().holder).read("units/" + life.sscc()).getString("unit"));
    }

    private void repair() {
        post("assemblies/removals", atBench(first().parts.getLast()));
        errand.then(() -> post("assemblies", atBench(goods.getLast())));
    }

    private Body atBench(ModelItem gear) {
        return Body.of("item", life.code(first()))
                .and("parts", List.of(life.code(gear)))
                .in(TestPartner.REGION);
    }

    private void hold() {
        boolean ofLot = step.act() == Act.HOLD_LOT;
        if (step.door() == Door.REST) {
            post("holds", (ofLot ? Body.of("lot", lotId()) : life.range(goods)).and("reason", "It smells"));
            return;
        }
        Body report = Body.of("type", "ObjectEvent")
                .and("action", "OBSERVE")
                .and("bizStep", "holding")
                .and("disposition", "recalled");
        String lot = "https://id.gs1.org/01/" + life.batch(first()).gtin() + "/10/" + life.label(first().number);
        capture(
                ofLot
                        ? report.and("quantityList", List.of(Body.of("epcClass", lot)))
                        : report.and("epcList", goods.stream().map(life::epc).toList()));
    }

    private String lotId() {
        return admin.list("lots?q=" + life.label(first().number)).stream()
                .filter(lot ->
                        lot.getString("product").equals(life.batch(first()).product()))
                .map(lot -> lot.getString("id"))
                .findFirst()
                .orElseThrow(() -> new AssertionError("the lot of " + first() + " is not listed"));
    }

    private void liftHolds() {
        String lot = life.books.isHeld(first().lot()) ? lotId() : "";
        int index = life.index(first());
        Company.pages(admin, "holds")
                .flatMap(page -> page.rows().stream())
                .filter(hold -> List.of(lot, life.batch(first()).ref()).contains(hold.getString("target")))
                .filter(hold -> hold.getInt("first") <= index && index <= hold.getInt("last"))
                .forEach(hold ->
                        errand.post(company.brand.secondAdmin, "holds/" + hold.getString("id") + "/lifts", Body.EMPTY));
    }

    private void mark(String mark) {
        post("goods-marks", Body.of("mark", mark).and("goods", life.codes(goods)));
    }

    private void recall(String path, Body what) {
        String reason = step.act().isCompanyWide() ? "All are faulty" : life.reason(step.turn());
        askAndApprove(path, what.and("reason", reason).and("remedy", "Bring it back"));
    }

    private void askAndApprove(String path, Body request) {
        errand.post(admin, path, request).stream()
                .flatMap(asked -> approvals(asked).stream())
                .map(approval -> TestBrand.decide(company.brand.secondAdmin, approval)
                        .expect(200)
                        .object()
                        .getString("outcome"))
                .filter(outcome -> path.startsWith("recalls"))
                .forEach(outcome ->
                        errand.awaitFinal(admin, List.of(Long.valueOf(outcome.substring(outcome.indexOf(':') + 1)))));
    }

    private static List<String> approvals(JsonObject asked) {
        return asked.containsKey("approvals")
                ? asked.getJsonArray("approvals").getValuesAs(JsonString::getString)
                : List.of(asked.getString("approval"));
    }

    private void capture(Body event) {
        MovementDoors.capture(
                errand,
                admin,
                event.and(
                                "eventTime",
                                TestApplication.running().clock().instant().toString())
                        .and("eventTimeZoneOffset", "+01:00"));
    }
}
