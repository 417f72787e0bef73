package com.jitrace.app.exchange.epcis.step;

import com.jitrace.app.exchange.epcis.format.EpcisEventFault;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.movement.command.DespatchAdvice;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.text.DateTimeInput;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one event does to goods that were issued here.
 *
 * @param place of the event in its document
 * @param codes of the items that it names
 * @param units that it names, by SSCC or id
 * @param other the addressee, the parent, the lot, the pack's step, or ""; for a correction its submission, those {@link #AMONG} which it is, {@link #TO_LOT} and a lot, or "" for
 *     the last shipment
 * @param at when it happened, milliseconds since 1970
 * @param expires the day on which a released lot expires, or ""
 * @param values of packs' fields, by {@code pack.attribute}
 * @param lenient whether a refusal lets it wait for a person
 * @param forPartner see {@link MovementAction#forPartner}
 */
public record EpcisEventStep(
        int place,
        AuthorisableAct kind,
        List<String> codes,
        List<String> units,
        String other,
        Optional<PlaceInput> where,
        long at,
        DespatchAdvice advice,
        String expires,
        Map<String, String> values,
        boolean lenient,
        boolean forPartner) {
    /** Begins the submissions among which a correction takes back only its own goods. */
    static final String AMONG = "among ";

    /** Begins the lot to which a correction moves its items. */
    static final String TO_LOT = "lot ";

    public String text() {
        JsonObjectBuilder named = JsonFactory.object();
        values.forEach(named::add);
        return JsonFactory.object()
                .add("place", place)
                .add("kind", kind.name())
                .add("codes", JsonFactory.array(codes))
                .add("units", JsonFactory.array(units))
                .add("other", other)
                .add("region", where.map(PlaceInput::region).orElse(""))
                .add("city", where.map(PlaceInput::city).orElse(""))
                .add("at", at)
                .add("order", String.join("\n", advice.orders()))
                .add("lenient", lenient)
                .add("forPartner", forPartner)
                .add("despatch", advice.despatch())
                .add("expires", expires)
                .add("values", named)
                .build()
                .toString();
    }

    public static EpcisEventStep read(String text) {
        JsonObject json = JsonFactory.read(text);
        JsonObject values =
                json.getOrDefault("values", JsonValue.EMPTY_JSON_OBJECT).asJsonObject();
        return new EpcisEventStep(
                json.getInt("place"),
                AuthorisableAct.valueOf(json.getString("kind")),
                json.getJsonArray("codes").getValuesAs(JsonString::getString),
                json.getJsonArray("units").getValuesAs(JsonString::getString),
                json.getString("other"),
                PlaceInput.read(json.getString("region"), json.getString("city")),
                json.getJsonNumber("at").longValue(),
                DespatchAdvice.ofOrders(json.getString("order").lines().toList(), json.getString("despatch")),
                json.getString("expires"),
                values.keySet().stream().collect(Collectors.toMap(name -> name, values::getString)),
                json.getBoolean("lenient", false),
                json.getBoolean("forPartner", false));
    }

    LotDates days() {
        return new LotDates(
                Optional.empty(),
                DateTimeInput.meanings(expires).stream().map(DateTimeInput::day).findFirst(),
                Optional.empty());
    }

    MovementAction action() {
        return switch (kind) {
            case RELEASE -> MovementAction.Release.of(other, days());
            case SHIP -> new MovementAction.Ship(new PartyId(other), advice, forPartner);
            case RECEIVE -> new MovementAction.Receive(forPartner);
            case CANCEL -> new MovementAction.Cancel();
            case SELL -> new MovementAction.Sell(forPartner);
            case RETURN -> new MovementAction.Return();
            case PACK -> MovementAction.Pack.into(other);
            case UNPACK -> new MovementAction.Unpack(other);
            case OBSERVE -> new MovementAction.PackStep(other);
            default -> new MovementAction.Unpredictable(kind);
        };
    }

    /** Those of the items that it names, and of the one that they are built into. */
    Stream<Code> allCodes() {
        boolean builds = kind == AuthorisableAct.ASSEMBLE || kind == AuthorisableAct.DISASSEMBLE;
        return Stream.concat(codes.stream(), builds ? Stream.of(other) : Stream.empty())
                .map(Code::new);
    }

    List<String> names() {
        return Stream.concat(codes.stream(), units.stream()).toList();
    }

    EpcisEventFault fault(MovementRefusal refusal) {
        String subject = refusal.subject().isEmpty() || refusal.blocked().isPresent() ? "" : refusal.subject() + ": ";
        return new EpcisEventFault(place, refusal.publicCode(), subject + refusal.sentence(Texts.in(Language.ENGLISH)));
    }
}
