package com.jitrace.rules;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** JSON and XML within the allowed sizes that take the most memory to read. */
public final class WorstDocuments {
    private static final String EPCIS_XML =
            "<e:EPCISDocument xmlns:e='urn:epcglobal:epcis:xsd:2' xmlns:x='urn:x' schemaVersion='2.0'"
                    + " creationDate='2031-01-01T00:00:00Z'><EPCISBody><EventList>";
    private static final String EPCIS_XML_END = "</EventList></EPCISBody></e:EPCISDocument>";
    private static final String XML_EVENT = "<ObjectEvent><eventTime>2020-01-01T00:00:00Z</eventTime>"
            + "<eventTimeZoneOffset>+00:00</eventTimeZoneOffset><epcList/><action>OBSERVE</action>";

    private WorstDocuments() {}

    /** 10 MB of empty lists. */
    public static byte[] jsonWithMostValues() {
        return repeated("{\"serials\":[", 2_000, any -> "[[]],".repeat(1_000), "[]]}");
    }

    /** As many lists as are taken, in 500 KB. */
    public static byte[] jsonWithLargestTree() {
        return repeated("{\"a\":[", 4_990, any -> "[".repeat(50) + "]".repeat(50) + ",", "[]]}");
    }

    public static byte[] jsonWithLongestText() {
        return repeated("{\"gtin\":\"酒", 10_000, any -> "x".repeat(1_000), "\"}");
    }

    /** Valid events of 31 KB, in each of which a Chinese character doubles the memory of its text. */
    public static byte[] epcisJsonWithMostText(int events) {
        return repeated(
                "{\"@context\":[{\"x\":\"urn:x:\"}],\"type\":\"EPCISDocument\",\"schemaVersion\":\"2.0\","
                        + "\"creationDate\":\"2031-01-01T00:00:00Z\",\"epcisBody\":{\"eventList\":[",
                events,
                event -> (event == 0 ? "" : ",")
                        + "{\"type\":\"ObjectEvent\",\"eventTime\":\"2020-01-01T00:00:00Z\",\"eventTimeZoneOffset\":\"+00:00\","
                        + "\"epcList\":[],\"action\":\"OBSERVE\",\"x:note\":\"酒" + event + "x".repeat(31_000) + "\"}",
                "]}}");
    }

    public static byte[] epcisXmlWithMostNames() {
        return repeated(
                EPCIS_XML,
                1_000,
                event -> IntStream.range(event * 1_000, (event + 1) * 1_000)
                        .mapToObj(name -> "<x:n" + name + "/>")
                        .collect(Collectors.joining("", XML_EVENT, "</ObjectEvent>")),
                EPCIS_XML_END);
    }

    /** Each attribute is an error against the schema. */
    public static byte[] epcisXmlWithMostErrors() {
        String event = IntStream.range(0, 150)
                .mapToObj(name -> " a" + name + "=''")
                .collect(Collectors.joining("", "<epc", "/>"))
                .repeat(100);
        return repeated(
                EPCIS_XML,
                110,
                any -> XML_EVENT.replace("<epcList/>", "<epcList>" + event + "</epcList>") + "</ObjectEvent>",
                EPCIS_XML_END);
    }

    private static byte[] repeated(String start, int times, IntFunction<String> piece, String end) {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        file.writeBytes(start.getBytes(StandardCharsets.UTF_8));
        for (int number = 0; number < times; number++) {
            file.writeBytes(piece.apply(number).getBytes(StandardCharsets.UTF_8));
        }
        file.writeBytes(end.getBytes(StandardCharsets.UTF_8));
        return file.toByteArray();
    }
}
