package com.jitrace.app.exchange.epcis.format;

import jakarta.json.JsonObject;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.namespace.QName;

/** The prefixes of an event's extensions. Only those in its own {@code @context} and GS1's are known, because no context is fetched. */
public record ExtensionNamespaces(Map<String, String> byPrefix, boolean hasRemoteContext) {
    public static final String CONTEXT = "https://ref.gs1.org/standards/epcis/2.0.0/epcis-context.jsonld";
    public static final String MASTER_DATA = "urn:epcglobal:cbv:mda";
    private static final Map<String, String> STANDARD = Map.of(
            "cbvmda",
            MASTER_DATA,
            "gs1",
            "https://ref.gs1.org/voc/",
            "cbv",
            "https://ref.gs1.org/cbv/",
            "epcis",
            "https://ref.gs1.org/epcis/",
            "rdfs",
            "http://www.w3.org/2000/01/rdf-schema#",
            "owl",
            "http://www.w3.org/2002/07/owl#",
            "xsd",
            "http://www.w3.org/2001/XMLSchema#",
            "dcterms",
            "http://purl.org/dc/terms/");
    private static final Pattern WHOLE_URI = Pattern.compile("((?:https?|urn):.*[/#:])([^/#:]+)");

    /** GS1 writes the namespace of master data with and without a last colon; both mean the same. */
    static ExtensionNamespaces of(EpcisEvent event) {
        ExtensionNamespaces declared = asDeclared(event);
        declared.byPrefix.replaceAll((prefix, uri) -> uri.equals(MASTER_DATA + ":") ? MASTER_DATA : uri);
        return declared;
    }

    static ExtensionNamespaces asDeclared(EpcisEvent event) {
        Map<String, String> all = new HashMap<>(STANDARD);
        event.objects("@context")
                .forEach(context -> context.forEach((prefix, value) -> {
                    String uri =
                            value instanceof JsonObject term ? term.getString("@id", "") : EpcisEvent.textOf(value);
                    if (!uri.isEmpty()) {
                        all.put(prefix, uri);
                    }
                }));
        return new ExtensionNamespaces(all, namesRemoteContext(event));
    }

    static boolean namesRemoteContext(EpcisEvent event) {
        return event.texts("@context").stream()
                .anyMatch(uri -> !uri.isEmpty() && !uri.endsWith("/epcis-context.jsonld"));
    }

    /** Throws {@link EpcisException} for a prefix that no context can have declared. The mark of an attribute is dropped. */
    public QName expand(String written) {
        String key = written.startsWith("@") ? written.substring(1) : written;
        int colon = key.indexOf(':');
        if (colon < 0) {
            return new QName(key);
        }
        String namespace = byPrefix.get(key.substring(0, colon));
        if (namespace != null) {
            return new QName(namespace, key.substring(colon + 1));
        }
        Matcher whole = WHOLE_URI.matcher(key);
        if (whole.matches()) {
            return new QName(whole.group(1), whole.group(2));
        }
        if (!hasRemoteContext) {
            throw EpcisException.invalid("The prefix of " + key + " is not declared in @context.");
        }
        return new QName(key.substring(0, colon + 1), key.substring(colon + 1));
    }
}
