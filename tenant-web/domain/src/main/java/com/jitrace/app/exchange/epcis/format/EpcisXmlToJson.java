package com.jitrace.app.exchange.epcis.format;

import com.jitrace.app.json.JsonFactory;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NamedNodeMap;
import org.w3c.dom.Node;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;

/** Gives a kept XML event of version 1.2 or 2.0 the JSON form. An extension's attribute becomes "@name", and the text beside it "@value". */
final class EpcisXmlToJson {
    /** The name of the members of each list. */
    static final Map<String, String> LISTS = Map.ofEntries(
            Map.entry("epcList", "epc"),
            Map.entry("childEPCs", "epc"),
            Map.entry("inputEPCList", "epc"),
            Map.entry("outputEPCList", "epc"),
            Map.entry("quantityList", "quantityElement"),
            Map.entry("childQuantityList", "quantityElement"),
            Map.entry("inputQuantityList", "quantityElement"),
            Map.entry("outputQuantityList", "quantityElement"),
            Map.entry("bizTransactionList", "bizTransaction"),
            Map.entry("sourceList", "source"),
            Map.entry("destinationList", "destination"),
            Map.entry("sensorElementList", "sensorElement"),
            Map.entry("correctiveEventIDs", "correctiveEventID"));

    static final Set<String> TYPED_LISTS = Set.of("bizTransactionList", "sourceList", "destinationList");
    private static final Set<String> REPEATED = Set.of("sensorReport", "set", "unset");
    private static final Set<String> OBJECTS = Set.of(
            "readPoint",
            "bizLocation",
            "errorDeclaration",
            "persistentDisposition",
            "ilmd",
            "quantityElement",
            "sensorElement",
            "sensorMetadata",
            "sensorReport");
    private static final Set<String> NUMBERS =
            Set.of("quantity", "value", "minValue", "maxValue", "meanValue", "sDev", "percRank", "percValue");
    private static final Set<String> WRAPPERS = Set.of("extension", "baseExtension");
    private static final String VERSION_1 = "urn:epcglobal:epcis:xsd:1";

    /** Making a parser costs more than reading an event. */
    private static final Queue<DocumentBuilder> SPARE_PARSERS = new ArrayBlockingQueue<>(4);

    private final Map<String, String> prefixes = new LinkedHashMap<>();

    private EpcisXmlToJson() {}

    static JsonObject convert(String kept) {
        Element event = parse(kept);
        // a single event may carry the attributes of a document, for which its JSON form has no place
        List.of("schemaVersion", "creationDate").forEach(event::removeAttribute);
        EpcisXmlToJson converter = new EpcisXmlToJson();
        Map<String, Object> fields = converter.fields(event, true);
        JsonObjectBuilder context = JsonFactory.object();
        converter.prefixes.forEach((namespace, prefix) -> context.add(prefix, namespace));
        return JsonTreeEditor.PROVIDER
                .createObjectBuilder()
                .add(
                        "@context",
                        JsonFactory.array().add(ExtensionNamespaces.CONTEXT).add(context))
                .add("type", event.getLocalName())
                .addAll(JsonTreeEditor.PROVIDER.createObjectBuilder(fields))
                .build();
    }

    /** The text was written by {@link EpcisXmlReader}, so it has no DTD. */
    private static Element parse(String kept) {
        try {
            DocumentBuilder parser = SPARE_PARSERS.poll();
            if (parser == null) {
                DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultNSInstance();
                factory.setFeature("jdk.xml.resetSymbolTable", true);
                factory.setFeature("http://apache.org/xml/features/dom/defer-node-expansion", false);
                parser = factory.newDocumentBuilder();
            }
            Element event =
                    parser.parse(new InputSource(new StringReader(kept))).getDocumentElement();
            SPARE_PARSERS.offer(parser);
            return event;
        } catch (IOException | SAXException e) {
            throw EpcisException.invalid("The event is not XML 1.0: " + e.getMessage());
        } catch (ParserConfigurationException e) {
            throw new IllegalStateException("the JDK's XML parser is missing", e);
        }
    }

    private Map<String, Object> fields(Node element, boolean standard) {
        Map<String, List<Object>> all = new LinkedHashMap<>();
        for (Node written : children(element, standard)) {
            Node child = standard && isOfLaterVersion(written)
                    ? written.getOwnerDocument().renameNode(written, VERSION_1, "epcis1:" + written.getLocalName())
                    : written;
            boolean known = standard && child.getNamespaceURI() == null;
            String mark = !standard && child.getNodeType() == Node.ATTRIBUTE_NODE ? "@" : "";
            if (!(known
                    && child.getLocalName().equals("quantity")
                    && text(child).isEmpty())) {
                all.computeIfAbsent(mark + key(child), key -> new ArrayList<>())
                        .add(known ? standard(element.getLocalName(), child) : extension(child));
            }
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        all.forEach((key, values) ->
                fields.put(key, values.size() > 1 || REPEATED.contains(key) ? values : values.getFirst()));
        return fields;
    }

    /** Version 1.2 allows any element without a namespace in its innermost wrappers. In JSON it needs one. */
    private static boolean isOfLaterVersion(Node node) {
        return node instanceof Element
                && node.getNamespaceURI() == null
                && WRAPPERS.contains(node.getParentNode().getLocalName())
                && !EpcisEventSchema.isField(node.getLocalName());
    }

    /** Attributes and elements, without the wrappers of version 1.2. */
    private static List<Node> children(Node element, boolean standard) {
        List<Node> all = new ArrayList<>();
        NamedNodeMap attributes = element.getAttributes();
        for (int at = 0; attributes != null && at < attributes.getLength(); at++) {
            String namespace = attributes.item(at).getNamespaceURI();
            if (!XMLConstants.XMLNS_ATTRIBUTE_NS_URI.equals(namespace)
                    && !XMLConstants.W3C_XML_SCHEMA_INSTANCE_NS_URI.equals(namespace)) {
                all.add(attributes.item(at));
            }
        }
        for (Node child = element.getFirstChild(); child != null; child = child.getNextSibling()) {
            if (child instanceof Element) {
                all.addAll(
                        standard && child.getNamespaceURI() == null && WRAPPERS.contains(child.getLocalName())
                                ? children(child, true)
                                : List.of(child));
            }
        }
        return all;
    }

    private Object standard(String around, Node node) {
        String name = node.getLocalName();
        if (LISTS.containsKey(name)) {
            return children(node, true).stream()
                    .map(member -> standard(name, member))
                    .toList();
        }
        if (OBJECTS.contains(name)) {
            return fields(node, true);
        }
        String text = text(node);
        if (TYPED_LISTS.contains(around) && node instanceof Element member) {
            Map<String, Object> typed = new LinkedHashMap<>();
            if (member.hasAttribute("type")) {
                typed.put("type", standard(around, member.getAttributeNode("type")));
            }
            typed.put(name, text);
            return typed;
        }
        if (NUMBERS.contains(name)) {
            return EpcisEventHash.number(text).<Object>map(number -> number).orElse(text);
        }
        if (name.equals("booleanValue")) {
            return text.equals("true") || text.equals("1");
        }
        return CbvVocabulary.of(around, name)
                .map(words -> EpcisEventSchema.inJson(words, text))
                .orElse(text);
    }

    private Object extension(Node node) {
        Map<String, Object> fields = fields(node, false);
        String text = text(node);
        if (!fields.isEmpty() && !text.isEmpty()) {
            fields.put("@value", text);
        }
        return fields.isEmpty() ? text : fields;
    }

    private static String text(Node node) {
        StringBuilder text = new StringBuilder();
        for (Node child = node.getFirstChild(); child != null; child = child.getNextSibling()) {
            if (child.getNodeType() == Node.TEXT_NODE) {
                text.append(child.getNodeValue());
            }
        }
        return text.toString().strip();
    }

    private String key(Node node) {
        String namespace = node.getNamespaceURI();
        if (namespace == null) {
            return node.getLocalName();
        }
        if (!prefixes.containsKey(namespace)) {
            String prefix = node.getPrefix();
            for (int number = prefixes.size(); prefix == null || prefixes.containsValue(prefix); number++) {
                prefix = "ns" + number;
            }
            prefixes.put(namespace, prefix);
        }
        return prefixes.get(namespace) + ":" + node.getLocalName();
    }
}
