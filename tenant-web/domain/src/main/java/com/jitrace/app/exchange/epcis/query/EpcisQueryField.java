package com.jitrace.app.exchange.epcis.query;

import com.jitrace.app.exchange.epcis.format.CbvVocabulary;
import com.jitrace.app.exchange.epcis.format.EpcisEvent;
import com.jitrace.app.exchange.epcis.store.EpcisIndexedField;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.namespace.QName;

/** The values of an event that a query parameter is about, and the index that has them (EPCIS 2.0, 8.2.7.1). */
record EpcisQueryField(Function<EpcisEvent, List<String>> values, Optional<EpcisIndexedField> index) {
    private static final String REPORT = "sensorElementList/sensorReport";
    private static final String METADATA = "sensorElementList/sensorMetadata";
    private static final Pattern TYPED = Pattern.compile("(bizTransaction|source|destination)_(.+)");
    private static final Pattern MEASURED = Pattern.compile(
            "(quantity|value|minValue|maxValue|meanValue|sDev|percRank|percValue)(?:_([A-Z0-9]{2,3}))?");
    private static final Pattern SENSOR = Pattern.compile(
            "type|exception|time|startTime|endTime|deviceID|deviceMetadata|rawData|dataProcessingMethod|bizRules"
                    + "|microorganism|chemicalSubstance|component|stringValue|booleanValue|hexBinaryValue|uriValue");
    private static final Map<String, String> AREAS = Map.of(
            "ILMD_",
            "ilmd",
            "ERROR_DECLARATION_",
            "errorDeclaration",
            "readPoint_",
            "readPoint",
            "bizLocation_",
            "bizLocation",
            "SENSORELEMENT_",
            "sensorElementList",
            "SENSORMETADATA_",
            METADATA,
            "SENSORREPORT_",
            REPORT);
    private static final Pattern EXTENSION =
            Pattern.compile("(INNER_)?(" + String.join("|", AREAS.keySet()) + "|)(.+)");

    static EpcisQueryField ofMatch(String name) {
        return switch (name) {
            case "epc" -> at("epcList", "childEPCs").in(EpcisIndexedField.EPC);
            case "parentID" -> at(name).in(EpcisIndexedField.EPC);
            case "inputEPC", "outputEPC" -> at(name + "List").in(EpcisIndexedField.EPC);
            case "anyEPC" -> at(EpcisEvent.EPC_FIELDS.toArray(String[]::new)).in(EpcisIndexedField.EPC);
            case "epcClass" ->
                at("quantityList/epcClass", "childQuantityList/epcClass").in(EpcisIndexedField.CLASS);
            case "inputEPCClass", "outputEPCClass" ->
                at(name.replace("EPCClass", "QuantityList/epcClass")).in(EpcisIndexedField.CLASS);
            case "anyEPCClass" ->
                at(EpcisEvent.CLASS_FIELDS.toArray(String[]::new)).in(EpcisIndexedField.CLASS);
            default -> throw EpcisEventQuery.wrong("MATCH_" + name + " is no parameter of a query.");
        };
    }

    static EpcisQueryField of(String name) {
        return switch (name) {
            case "eventType" -> at("type").in(EpcisIndexedField.TYPE);
            case "action" -> at(name);
            case "bizStep" -> at(name).in(EpcisIndexedField.STEP);
            case "disposition" -> at(name).in(EpcisIndexedField.DISPOSITION);
            case "readPoint" -> at("readPoint/id").in(EpcisIndexedField.READ_POINT);
            case "bizLocation" -> at("bizLocation/id").in(EpcisIndexedField.LOCATION);
            case "transformationID" -> at(name).in(EpcisIndexedField.REFERENCE);
            case "persistentDisposition_set", "persistentDisposition_unset" -> at(name.replace('_', '/'));
            case "errorDeclaration", "errorDeclarationTime" ->
                at("errorDeclaration/declarationTime").in(EpcisIndexedField.DECLARATION);
            case "errorReason" -> at("errorDeclaration/reason");
            case "correctiveEventID" -> at("errorDeclaration/correctiveEventIDs");
            default -> ofFamily(name);
        };
    }

    private static EpcisQueryField ofFamily(String name) {
        Matcher typed = TYPED.matcher(name);
        Matcher measured = MEASURED.matcher(name);
        Matcher extension = EXTENSION.matcher(name);
        if (typed.matches()) {
            return new EpcisQueryField(
                    event -> event.typed(typed.group(1), CbvVocabulary.comparable(typed.group(2))),
                    Optional.of(EpcisIndexedField.REFERENCE));
        }
        if (measured.matches()) {
            return measured(measured.group(1), Optional.ofNullable(measured.group(2)));
        }
        if (SENSOR.matcher(name).matches()) {
            return at(REPORT + "/" + name, METADATA + "/" + name);
        }
        if (!extension.matches()
                || !(name.contains(":")
                        || (name.startsWith("SENSOR")
                                && SENSOR.matcher(extension.group(3)).matches()))) {
            throw EpcisEventQuery.wrong(
                    name + " is no field of a query. Write an extension as prefix:name or namespace#name.");
        }
        return new EpcisQueryField(
                event -> event.objects(AREAS.getOrDefault(extension.group(2), "")).stream()
                        .flatMap(area -> extension.group(1) == null ? Stream.of(area) : inner(area, true))
                        .flatMap(object -> object.entrySet().stream())
                        .filter(field -> isCalled(event, field.getKey(), extension.group(3)))
                        .flatMap(field -> EpcisEvent.members(field.getValue()).stream())
                        .map(EpcisEvent::textOf)
                        .toList(),
                Optional.empty());
    }

    private static EpcisQueryField measured(String field, Optional<String> unit) {
        List<String> lists = field.equals("quantity")
                ? List.of("quantityList", "childQuantityList", "inputQuantityList", "outputQuantityList")
                : List.of(REPORT);
        return new EpcisQueryField(
                event -> lists.stream()
                        .flatMap(list -> event.objects(list).stream())
                        .filter(one ->
                                unit.map(one.getString("uom", "")::equals).orElse(true))
                        .flatMap(one -> EpcisEvent.members(one.get(field)).stream())
                        .map(EpcisEvent::textOf)
                        .toList(),
                Optional.empty());
    }

    /** The objects inside extensions, at any depth. */
    private static Stream<JsonObject> inner(JsonObject object, boolean standard) {
        return object.entrySet().stream()
                .filter(field -> !standard || field.getKey().contains(":"))
                .flatMap(field -> EpcisEvent.members(field.getValue()).stream())
                .filter(JsonObject.class::isInstance)
                .map(JsonObject.class::cast)
                .flatMap(one -> Stream.concat(Stream.of(one), inner(one, false)));
    }

    private static boolean isCalled(EpcisEvent event, String key, String asked) {
        if (key.equals(asked) || !key.contains(":") || key.startsWith("@")) {
            return key.equals(asked);
        }
        QName name = event.namespaces().expand(key);
        return asked.equals(name.getNamespaceURI() + "#" + name.getLocalPart())
                || asked.equals(name.getNamespaceURI() + name.getLocalPart());
    }

    private static EpcisQueryField at(String... paths) {
        return new EpcisQueryField(
                event -> Stream.of(paths)
                        .flatMap(path -> event.texts(path).stream())
                        .toList(),
                Optional.empty());
    }

    private EpcisQueryField in(EpcisIndexedField field) {
        return new EpcisQueryField(values, Optional.of(field));
    }
}
