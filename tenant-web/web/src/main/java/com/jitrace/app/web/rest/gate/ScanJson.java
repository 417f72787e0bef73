package com.jitrace.app.web.rest.gate;

import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.goods.code.LabelText;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.supply.decision.Reason;
import com.jitrace.app.supply.decision.ScanRequest;
import com.jitrace.app.supply.receiving.DecidedScans;
import com.jitrace.app.supply.receiving.GateScan;
import com.jitrace.app.supply.receiving.ScanningParts;
import com.jitrace.app.supply.specification.Characteristic;
import com.jitrace.app.supply.specification.Measured;
import com.jitrace.app.supply.specification.NominalValue;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads and writes scans at a receiving gate as JSON. */
final class ScanJson {
    private static final String CLIENT_ID = "[!-~]{1,36}";
    private static final int SEEN_CHARACTERS_MAX = 500;
    private static final long MILLIS_MAX = 9_007_199_254_740_991L;

    private ScanJson() {}

    /** One scan, or {@code "scans":[…]}. */
    static List<ScanRequest> wishes(JsonObject request) {
        if (!request.containsKey("scans")) {
            return List.of(wish(request));
        }
        if (!(request.get("scans") instanceof JsonArray array)
                || array.isEmpty()
                || array.size() > ScanRequest.SCANS_MAX) {
            throw Requests.refuse("SCANS", "\"scans\" is a list of 1 to " + ScanRequest.SCANS_MAX + " scans.");
        }
        List<ScanRequest> wishes = new ArrayList<>();
        for (JsonValue one : array) {
            if (!(one instanceof JsonObject scan)) {
                throw Requests.refuse("FIELD_FORM", "Each scan must be an object.");
            }
            wishes.add(wish(scan));
        }
        return wishes;
    }

    /** {@code {"code","id"?,"at"?,"measured"?:[{"name","value","unit"?}…],"acceptedOffline"?}}; code "" = the part has no code. */
    private static ScanRequest wish(JsonObject scan) {
        String code = Requests.text(scan, "code");
        if (code.length() > SEEN_CHARACTERS_MAX) {
            throw Requests.refuse("CODE", "What was scanned has up to " + SEEN_CHARACTERS_MAX + " characters.");
        }
        Optional<String> id = Requests.optionalText(scan, "id");
        if (id.isPresent() && !id.get().matches(CLIENT_ID)) {
            throw Requests.refuse("ID", "\"id\" has 1 to 36 visible ASCII characters; a UUID is best.");
        }
        Optional<Long> at =
                scan.containsKey("at") ? Optional.of(Requests.longWhole(scan, "at", MILLIS_MAX)) : Optional.empty();
        return new ScanRequest(id, code, at, measured(scan), offline(scan));
    }

    private static ScanRequest.Offline offline(JsonObject scan) {
        if (scan.getBoolean("acceptedOffline", false)) {
            return ScanRequest.Offline.LET_IN;
        }
        return scan.getBoolean("asideOffline", false) ? ScanRequest.Offline.PUT_ASIDE : ScanRequest.Offline.NOTHING;
    }

    private static Optional<Measured> measured(JsonObject scan) {
        if (!scan.containsKey("measured")) {
            return Optional.empty();
        }
        try {
            Map<String, Measured.Value> values = new LinkedHashMap<>();
            for (JsonObject value : scan.getJsonArray("measured").getValuesAs(JsonObject.class)) {
                values.put(
                        Requests.text(value, "name"),
                        new Measured.Value(
                                Requests.text(value, "value"),
                                Requests.optionalText(value, "unit").orElse("")));
            }
            return Optional.of(new Measured(values));
        } catch (IllegalArgumentException | ClassCastException e) {
            throw Requests.refuse(
                    "MEASURED",
                    "\"measured\" is a list of {\"name\",\"value\",\"unit\"}: decimals as texts, UCUM units.");
        }
    }

    static JsonObjectBuilder of(ScanningParts.Answer answer) {
        if (answer instanceof ScanningParts.Decided decided) {
            JsonArrayBuilder deviations = JsonFactory.array();
            decided.findings()
                    .forEach(one -> deviations.add(JsonFactory.object()
                            .add("name", one.deviation().name())
                            .add("kind", one.deviation().kind().name())
                            .add("expected", one.deviation().expected())
                            .add("found", one.deviation().found())
                            .add("by", one.byMaker() ? "maker" : "gate")));
            return of(decided.scan())
                    .add("deviations", deviations)
                    .add("product", decided.product())
                    .add("toMeasure", decided.toMeasure())
                    .add(
                            "keyboard",
                            decided.scan().reasons().contains(Reason.MISTYPED)
                                    && LabelText.suggestsOtherKeyboard(
                                            decided.scan().seen()))
                    .add("again", decided.again());
        }
        if (answer instanceof ScanningParts.MeasurementsAsked asked) {
            JsonArrayBuilder wanted = JsonFactory.array();
            asked.specification().characteristics().forEach(one -> wanted.add(of(one)));
            return JsonFactory.object()
                    .add("client", asked.clientId())
                    .add("decision", "MEASURE")
                    .add("product", asked.product())
                    .add("item", asked.item().ref() + "/" + asked.item().index())
                    .add("measure", wanted);
        }
        throw Requests.notFound();
    }

    private static JsonObjectBuilder of(Characteristic one) {
        return JsonFactory.object()
                .add("name", one.name())
                .add("unit", one.unit())
                .add("target", one.target().shown())
                .add("number", one.target() instanceof NominalValue.Number)
                .add("required", one.required());
    }

    static JsonObjectBuilder of(GateScan scan) {
        JsonArrayBuilder reasons = JsonFactory.array();
        for (Reason reason : scan.reasons()) {
            reasons.add(JsonFactory.object()
                    .add("code", reason.name())
                    .add("detail", Texts.in(Language.ENGLISH).say("receiving.reason." + reason.name())));
        }
        return JsonFactory.object()
                .add("id", scan.id())
                .add("client", scan.clientId())
                .add("gate", scan.gateId())
                .add("place", scan.place())
                .add("code", scan.seen())
                .add("item", scan.item().map(i -> i.ref() + "/" + i.index()).orElse(""))
                .addAll(unit(scan))
                .add("decision", scan.decision().name())
                .add("reasons", reasons)
                .add("goodSample", scan.isGoodSample())
                .add("words", scan.words())
                .add("overrules", scan.overrules())
                .add("document", scan.doc())
                .add("submission", scan.outboxId())
                .add("scannedAt", scan.scannedAt())
                .add("decidedAt", scan.decidedAt())
                .add("by", scan.decidedByName());
    }

    /** For a unit: its id, its number of parts, and the first of those that must not come in. */
    private static JsonObjectBuilder unit(GateScan scan) {
        JsonObjectBuilder out = JsonFactory.object();
        scan.unit().ifPresent(unit -> {
            JsonArrayBuilder troubles = JsonFactory.array();
            unit.troubles().forEach(some -> {
                JsonArrayBuilder codes = JsonFactory.array();
                some.reasons().forEach(reason -> codes.add(reason.name()));
                troubles.add(JsonFactory.object().add("items", some.shown()).add("reasons", codes));
            });
            out.add("unit", unit.id()).add("parts", unit.parts()).add("troubles", troubles);
        });
        return out;
    }

    /** With the state on the chain: an accepted part is received only when the standing is FINAL. */
    static JsonObjectBuilder of(DecidedScans.View view) {
        return of(view.scan())
                .add("product", view.product())
                .add("measured", view.scan().measured())
                .add("standing", view.standing().name())
                .add("chainReason", view.chainReason());
    }
}
