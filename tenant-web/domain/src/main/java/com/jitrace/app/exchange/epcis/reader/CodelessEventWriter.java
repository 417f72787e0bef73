package com.jitrace.app.exchange.epcis.reader;

import com.jitrace.app.exchange.epcis.format.Epc;
import com.jitrace.app.exchange.epcis.format.EpcisEvent;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.json.JsonFactory;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Rewrites an event so that it counts items in place of naming them. */
final class CodelessEventWriter {
    private static final Map<String, String> QUANTITY_LISTS = Map.of(
            "epcList", "quantityList",
            "childEPCs", "childQuantityList",
            "inputEPCList", "inputQuantityList",
            "outputEPCList", "outputQuantityList");

    private CodelessEventWriter() {}

    /** @param withheld by their identifiers as the event writes them */
    static JsonObject without(EpcisEvent event, Map<String, IssuedItem> withheld) {
        JsonObjectBuilder json = JsonFactory.object();
        event.json().forEach(json::add);
        QUANTITY_LISTS.forEach((epcList, quantityList) -> {
            List<String> shown = new ArrayList<>();
            Map<String, Long> byClass = new TreeMap<>();
            for (String epc : event.texts(epcList)) {
                IssuedItem item = withheld.get(epc);
                if (item == null) {
                    shown.add(epc);
                } else {
                    byClass.merge(Epc.HOST + "/01/" + item.gtin().value(), 1L, Long::sum);
                }
            }
            if (!byClass.isEmpty()) {
                JsonArrayBuilder quantities = JsonFactory.array();
                event.values(quantityList).forEach(quantities::add);
                byClass.forEach((epcClass, count) -> quantities.add(
                        JsonFactory.object().add("epcClass", epcClass).add("quantity", count)));
                json.add(epcList, JsonFactory.array(shown)).add(quantityList, quantities);
            }
        });
        event.texts("parentID").stream()
                .flatMap(epc -> Stream.ofNullable(withheld.get(epc)))
                .forEach(item -> json.add("parentID", EpcisEvent.ITEM_URN + item.ref() + ":" + item.index()));
        JsonArrayBuilder context = JsonFactory.array();
        event.values("@context").forEach(context::add);
        if (!event.namespaces().byPrefix().containsKey("jitrace")) {
            context.add(JsonFactory.object().add("jitrace", EpcisEvent.NAMESPACE));
        }
        return json.add("@context", context).add("jitrace:codesWithheld", true).build();
    }
}
