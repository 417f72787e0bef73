package com.jitrace.app.web.epcis;

import static com.jitrace.app.web.epcis.TestEpcis.at;
import static com.jitrace.app.web.epcis.TestEpcis.eventsOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.exchange.epcis.format.EpcisDocument;
import com.jitrace.app.exchange.epcis.format.EpcisEvent;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.rules.OutsideData;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;

/** Each EPCIS document of the conformance data is captured and comes back equal, or is refused with its rule. */
@Tag("deep-rest")
class EpcisConformanceIT {
    private static final Path FOLDER = OutsideData.path("conformance");
    private static final Pattern DOCUMENT = Pattern.compile(
            "\"(type|isA)\"\\s*:\\s*\"(EPCIS(Query)?Document|\\w+Event)\"|<(\\w+:)?(EPCIS\\w*Document|\\w+Event)[\\s>]");
    private static final int EQUAL_MIN = 155;

    @Test
    void eachDocumentComesBackEqualOrIsRefusedWithItsRule() throws Exception {
        OutsideData.require(FOLDER);
        TestBrand brand = TestBrand.fresh("Conforming");
        TestEpcis epcis = new TestEpcis(brand.admin);
        Schema ofGs1 = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
                .getSchema(Files.readString(FOLDER.resolve("gs1+EPCIS/EPCIS-JSON-Schema.json")));
        List<Path> files = documents();
        List<String> unequal = new ArrayList<>();
        int equal = 0;
        int events = 0;
        for (Path file : files) {
            String sent = Files.readString(file).replace("\ufeff", "");
            boolean xml = file.toString().endsWith(".xml");
            Reply reply = brand.admin.upload(
                    "/epcis/capture", xml ? "application/xml" : "application/ld+json", Files.readAllBytes(file));
            JsonObject outcome = reply.status() == 202
                    ? epcis.ended(reply)
                    : reply.expect(400).object();
            String ofSchema = xml || reply.text().contains("neither JSON nor XML")
                    ? ""
                    : " [valid by GS1's schema: "
                            + ofGs1.validate(sent, InputFormat.JSON).isEmpty() + "]";
            if (!outcome.getBoolean("success", false)) {
                System.out.println("refused " + file.getFileName() + ofSchema + ": "
                        + outcome.getString(
                                "detail", outcome.getJsonArray("errors").toString()));
                // a schema cannot see a field that appears twice
                assertThat(ofSchema.contains("true") && !reply.text().contains("appears twice"))
                        .as(file + " is valid")
                        .isFalse();
                continue;
            }

            try {
                events += compare(epcis, sent, xml);
                equal++;
            } catch (AssertionError e) {
                unequal.add(file.getFileName() + ": " + e.getMessage());
            }
            // the examples use the same ids for different events
            TestSessions.inTransaction(brand.organisation.id(), session -> {
                Sql.of("DELETE FROM epcis_event").execute(session);
                return true;
            });
        }
        System.out.printf(
                "EPCIS: %d documents, %d with %d events came back equal, %d unequal, %d refused%n",
                files.size(), equal, events, unequal.size(), files.size() - equal - unequal.size());
        assertThat(unequal).isEmpty();
        assertThat(equal).isGreaterThanOrEqualTo(EQUAL_MIN);
    }

    private static List<Path> documents() throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> all = Files.walk(FOLDER.toRealPath())) {
            for (Path file : all.filter(one -> one.toString().matches(".*\\.(xml|json|jsonld)")
                            && !one.getFileName().toString().contains("openapi"))
                    .sorted()
                    .toList()) {
                if (DOCUMENT.matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                        .find()) {
                    found.add(file);
                }
            }
        }
        return found;
    }

    /** Field by field in the syntax that was sent, and by schema and hash in both. */
    private static int compare(TestEpcis epcis, String sent, boolean xml) throws Exception {
        String asJson =
                epcis.client().get("/epcis/events?perPage=1000").expect(200).text();
        String asXml = epcis.client()
                .with("Accept", "application/xml")
                .get("/epcis/events?perPage=1000")
                .expect(200)
                .text();
        if (xml) {
            assertThat(xmlEvents(asXml)).hasSameElementsAs(xmlEvents(sent));
        } else {
            assertThat(jsonEvents(asJson)).hasSameElementsAs(jsonEvents(sent));
        }
        assertThat(idsAndHashes(asJson)).as("as JSON").isEqualTo(idsAndHashes(sent));
        assertThat(idsAndHashes(asXml)).as("as XML").isEqualTo(idsAndHashes(sent));
        return idsAndHashes(sent).size();
    }

    private static Set<String> idsAndHashes(String text) {
        EpcisDocument read = EpcisDocument.read(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
        assertThat(read.faults()).isEmpty();
        return read.events().values().stream()
                .map(one -> one.key() + " " + one.hash())
                .collect(Collectors.toSet());
    }

    private static List<JsonObject> jsonEvents(String text) {
        JsonObject root = JsonFactory.read(text);
        return (root.containsKey("epcisBody")
                        ? Stream.concat(
                                eventsOf(root).stream(), new EpcisEvent(root).objects("epcisBody/eventList").stream())
                        : Stream.of(root))
                .map(one -> Json.createObjectBuilder(one)
                        .remove("@context")
                        .remove("recordTime")
                        .remove("eventID")
                        .build())
                .toList();
    }

    private static List<String> xmlEvents(String text) throws Exception {
        NodeList times = DocumentBuilderFactory.newDefaultNSInstance()
                .newDocumentBuilder()
                .parse(new ByteArrayInputStream(
                        text.replaceFirst("<!DOCTYPE[^>]*>", "").getBytes(StandardCharsets.UTF_8)))
                .getElementsByTagName("eventTime");
        return IntStream.range(0, times.getLength())
                .mapToObj(at -> described(times.item(at).getParentNode()).toString())
                .toList();
    }

    /** Version 1.2 comes back as 2.0, so its wrappers, its order and its spelling of CBV's words do not count. */
    private static List<String> described(Node node) {
        String name = node.getNodeName();
        if (Set.of("recordTime", "eventID", "#comment").contains(name)
                || name.startsWith("xmlns")
                || name.startsWith("xsi:")) {
            return List.of();
        }
        if (name.startsWith("#")) {
            return node.getNodeValue().isBlank()
                    ? List.of()
                    : List.of(node.getNodeValue()
                            .strip()
                            .replaceFirst("^(urn:epcglobal:cbv:\\w+:|https://ref.gs1.org/cbv/\\w+-)", ""));
        }
        List<String> inside = Stream.concat(
                        IntStream.range(0, node.getChildNodes().getLength()).mapToObj(node.getChildNodes()::item),
                        IntStream.range(
                                        0,
                                        node.hasAttributes()
                                                ? node.getAttributes().getLength()
                                                : 0)
                                .mapToObj(at -> node.getAttributes().item(at)))
                .flatMap(one -> described(one).stream())
                .sorted()
                .toList();
        return inside.isEmpty() || name.matches("extension|baseExtension")
                ? inside
                : List.of(node.getNamespaceURI() + node.getLocalName() + inside);
    }
}
