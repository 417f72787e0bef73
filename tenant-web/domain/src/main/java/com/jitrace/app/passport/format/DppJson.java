package com.jitrace.app.passport.format;

import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.passport.subject.ProductIdentifier;
import com.jitrace.app.passport.version.Passport;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/** Writes a passport in the forms of EN 18223. */
public record DppJson(Passport passport, BaseUrl base) {
    /** The members that the platform writes itself. */
    static final Set<String> ENVELOPE = Set.of(
            "digitalProductPassportId",
            "uniqueProductIdentifier",
            "granularity",
            "dppSchemaVersion",
            "dppStatus",
            "lastUpdated",
            "contentSpecificationIds");

    private static final String OPERATOR = "economicOperatorId";
    private static final String FACILITY = "facilityId";

    /** The address of its page. */
    public String id() {
        return base.value() + passport.subject().identifier().page();
    }

    public JsonObject compressed() {
        JsonObjectBuilder json = envelope();
        content().compressed().forEach(json::add);
        return json.build();
    }

    public JsonObject full() {
        return envelope().add("elements", content().elements()).build();
    }

    /** @param path the ids of elements with dots between them, with or without a leading {@code $.} */
    public Optional<JsonObject> element(String path) {
        return content().find(path.replaceFirst("^\\$\\.", ""));
    }

    /** The economic operator's identifier, if the brand has stated it. */
    public Optional<String> operator() {
        return stated(OPERATOR);
    }

    /** What a registry stores: the {@code DppRegistryEntry} of EN 18222, with the model and the lot above it. */
    public JsonObject registryEntry() {
        ProductIdentifier named = passport.subject().identifier();
        JsonObjectBuilder json = identifiers()
                .add("uniqueEconomicOperatorIdentifier", operator().orElseThrow())
                .add("dppApiEndpoint", base.value() + "/api")
                .add("modelIdentifier", base.value() + new ProductIdentifier(named.gtin(), "", "").path());
        if (!named.lot().isEmpty()) {
            json.add("batchIdentifier", base.value() + new ProductIdentifier(named.gtin(), named.lot(), "").path());
        }
        return json.build();
    }

    private JsonObjectBuilder identifiers() {
        return JsonFactory.object()
                .add("digitalProductPassportId", id())
                .add(
                        "uniqueProductIdentifier",
                        base.value() + passport.subject().identifier().path())
                .add("granularity", passport.subject().granularity().id());
    }

    private JsonObjectBuilder envelope() {
        JsonObjectBuilder json = identifiers()
                .add("dppSchemaVersion", "EN 18223:2026")
                .add("dppStatus", passport.archived() ? "archived" : "active")
                .add(
                        "lastUpdated",
                        Instant.ofEpochMilli(passport.newest().writtenAt()).toString())
                .add(OPERATOR, operator().orElse("urn:jitrace:party:" + passport.brandParty()))
                .add(
                        "contentSpecificationIds",
                        JsonFactory.array().add(passport.newest().schema().specification()));
        stated(FACILITY).ifPresent(facility -> json.add(FACILITY, facility));
        return json;
    }

    private Optional<String> stated(String path) {
        return passport.values().stream()
                .filter(one -> one.field().path().equals(path))
                .map(Passport.FieldValue::value)
                .findFirst();
    }

    private PassportDataElement.Members content() {
        PassportDataElement.Members content = PassportDataElement.Members.of(passport);
        content.byId()
                .keySet()
                .removeIf(name -> ENVELOPE.contains(name) || name.equals(OPERATOR) || name.equals(FACILITY));
        return content;
    }
}
