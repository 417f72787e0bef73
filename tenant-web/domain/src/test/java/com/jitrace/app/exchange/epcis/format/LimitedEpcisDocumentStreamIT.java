package com.jitrace.app.exchange.epcis.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Documents beyond the limits, read by a process with a small heap. Each repeats one piece 2,500,000 times. */
class LimitedEpcisDocumentStreamIT {
    private static final String JSON = "{\"type\":\"EPCISDocument\",\"epcisBody\":{\"eventList\":[";
    private static final String XML =
            "<e:EPCISDocument xmlns:e='urn:epcglobal:epcis:xsd:2' schemaVersion='2.0' creationDate='2031-01-01T00:00:00Z'><EPCISBody><EventList>";

    private record Oversized(String start, String repeated, String refusal) {}

    private static final List<Oversized> DOCUMENTS = List.of(
            new Oversized(JSON + "{\"a\":", "[", "32 levels"),
            new Oversized(JSON, "{\"a\":", "32 levels"),
            new Oversized(JSON, "{},", "10000 events"),
            new Oversized(JSON + "{\"a\":\"", "x", "bytes in an event"),
            new Oversized(JSON + "{\"a\":", "1", "bytes in an event"),
            new Oversized(JSON + "{\"a\":[", "1,", "50000 values"),
            new Oversized(JSON, "{\"a\":\"" + "x".repeat(9_000) + "\"},", "bytes in a document"),
            new Oversized(XML + "<ObjectEvent>", "<a>", "32 levels"),
            new Oversized(XML, "<ObjectEvent/>", "10000 events"),
            new Oversized(XML + "<ObjectEvent a='", "x", "bytes in an event"),
            new Oversized(XML + "<!--", "x", "bytes in an event"),
            new Oversized(XML + "<ObjectEvent>", "<a/>", "50000 values"),
            new Oversized(XML, "<ObjectEvent><a>" + "x".repeat(9_000) + "</a></ObjectEvent>", "33554432"),
            new Oversized("<!DOCTYPE a [<!ENTITY b 'c'>]>" + XML, "&b;", "Remove the DOCTYPE"));

    @Test
    void eachIsRefusedWithItsLimitInAHeapOf64Mebibytes() throws Exception {
        Process reader = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx64m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        SmallProcess.class.getName())
                .redirectErrorStream(true)
                .start();
        String output = new String(reader.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        System.out.print(output);
        assertThat(reader.waitFor()).as(output).isZero();
        assertThat(output.lines().filter(line -> line.startsWith("refused")).toList())
                .zipSatisfy(DOCUMENTS, (line, document) -> assertThat(line).contains(document.refusal()));
    }

    public static final class SmallProcess {
        private SmallProcess() {}

        public static void main(String[] arguments) {
            for (Oversized document : DOCUMENTS) {
                byte[] more = document.repeated().repeat(50).getBytes(StandardCharsets.UTF_8);
                InputStream rest =
                        new SequenceInputStream(Collections.enumeration(Collections.nCopies(50_000, more).stream()
                                .map(ByteArrayInputStream::new)
                                .toList()));
                long start = System.nanoTime();
                try {
                    EpcisDocument.read(new SequenceInputStream(
                            new ByteArrayInputStream(document.start().getBytes(StandardCharsets.UTF_8)), rest));
                } catch (EpcisException e) {
                    System.out.println(
                            "refused after " + (System.nanoTime() - start) / 1_000_000 + " ms: " + e.detail());
                }
            }
        }
    }
}
