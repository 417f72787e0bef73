package com.jitrace.app.exchange.epcis.format;

import com.jitrace.app.json.JsonFactory;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The JSON schema of an event. */
final class EpcisEventSchema {
    private static final int RULES_NAMED_MAX = 3;
    private static final String TEXT = text();
    private static final JsonObject TREE = JsonFactory.read(TEXT);
    private static final Schema SCHEMA = schema();
    private static final Map<CbvVocabulary, Set<String>> WORDS =
            Stream.of(CbvVocabulary.values()).collect(Collectors.toMap(one -> one, EpcisEventSchema::words));

    private EpcisEventSchema() {}

    private static String text() {
        try (InputStream in = Objects.requireNonNull(EpcisEventSchema.class.getResourceAsStream("event.schema.json"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Schema schema() {
        Schema schema = SchemaRegistry.withDefaultDialect(
                        SpecificationVersion.DRAFT_7,
                        registry -> registry.schemaRegistryConfig(SchemaRegistryConfig.builder()
                                .locale(Locale.ENGLISH)
                                .build()))
                .getSchema(TEXT);
        schema.initializeValidators();
        return schema;
    }

    private static Set<String> words(CbvVocabulary vocabulary) {
        Stream<String> pointers = switch (vocabulary) {
            case BIZ_STEP -> Stream.of("/properties/bizStep");
            case DISPOSITION -> Stream.of("/definitions/disposition");
            case TRANSACTION -> Stream.of("/properties/bizTransactionList/items/properties/type");
            case PARTY -> Stream.of("/properties/sourceList/items/properties/type");
            case REASON -> Stream.of("/properties/errorDeclaration/properties/reason");
            case COMPONENT -> Stream.of("/definitions/report/properties/component");
            case MEASUREMENT ->
                Stream.of("/definitions/report/properties/type", "/definitions/report/properties/exception");
        };
        return pointers.flatMap(pointer -> TREE.getValue(pointer + "/else/enum").asJsonArray().stream())
                .map(EpcisEvent::textOf)
                .collect(Collectors.toSet());
    }

    /** Only a standard word may stand bare in JSON. */
    static String inJson(CbvVocabulary vocabulary, String word) {
        String bare = vocabulary.bare(word);
        return WORDS.getOrDefault(vocabulary, Set.of()).contains(bare) ? bare : word;
    }

    /** The first rules that the event breaks, or "". */
    static String brokenRules(String json) {
        return SCHEMA.validate(json, InputFormat.JSON).stream()
                .limit(RULES_NAMED_MAX)
                .map(error -> error.getInstanceLocation() + " "
                        + switch (error.getKeyword()) {
                            case "false" -> "is not allowed in this type of event";
                            case "additionalProperties" ->
                                "'" + error.getProperty()
                                        + "' is no field of EPCIS here, and an extension needs a prefix";
                            case "enum" ->
                                error.getSchemaLocation().toString().contains("/else/")
                                        ? "is neither a standard word nor a URI: " + error.getInstanceNode()
                                        : error.getMessage();
                            case "pattern" ->
                                error.getSchemaLocation().toString().contains("/uri/")
                                        ? "is no URI"
                                        : error.getMessage();
                            default -> error.getMessage();
                        })
                .map(String::strip)
                .collect(Collectors.joining("; "));
    }

    static boolean isField(String name) {
        return TREE.getJsonObject("properties").containsKey(name);
    }
}
