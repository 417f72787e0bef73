package com.jitrace.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.exchange.epcis.format.EpcisDocument;
import com.jitrace.app.exchange.epcis.format.EpcisException;
import com.jitrace.app.goods.media.ReencodedPhoto;
import com.jitrace.app.table.ImportTableLimits;
import com.jitrace.app.table.UnreadableTableException;
import com.jitrace.rules.WorstDocuments;
import com.jitrace.rules.WorstPictures;
import com.jitrace.rules.WorstTables;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each reader gets its worst files in a process with a heap of 96 MiB. */
class WorstFilesIT {
    private static final String HEAP = "-Xmx96m";
    private static final String RESULT = "result: ";

    private record WorstFile(Supplier<byte[]> bytes, String result) {}

    @TempDir
    Path folder;

    @Test
    void separatedTextIsReadOrRefused() throws Exception {
        assertResults(
                "table",
                new WorstFile(WorstTables::csvWithOneRow, "table.too-many-columns"),
                new WorstFile(WorstTables::csvWithOneCell, "table.long-row"),
                new WorstFile(() -> WorstTables.csvWithMostCells(WorstTables.ROWS), "99999 rows"),
                new WorstFile(() -> WorstTables.csvWithMostText(WorstTables.ROWS), "99999 rows"));
    }

    @Test
    void aWorkbookIsReadOrRefused() throws Exception {
        assertResults(
                "table",
                new WorstFile(WorstTables::workbookWithMostSharedTexts, "1 rows"),
                new WorstFile(WorstTables::workbookWithMostNames, "table.workbook"),
                new WorstFile(WorstTables::workbookWithLargestDirectory, "table.workbook"));
    }

    @Test
    void anEpcisDocumentIsReadOrRefused() throws Exception {
        assertResults(
                "epcis",
                new WorstFile(WorstDocuments::epcisXmlWithMostNames, "10000 different names"),
                new WorstFile(WorstDocuments::epcisXmlWithMostErrors, "100000 errors"),
                new WorstFile(() -> WorstDocuments.epcisJsonWithMostText(1_000), "1000 events"));
    }

    @Test
    void aPictureIsReadOrRefused() throws Exception {
        assertResults(
                "picture",
                new WorstFile(WorstPictures::webpWithLargestProfile, "refused"),
                new WorstFile(WorstPictures::webpWithLargestFrame, "refused"),
                new WorstFile(() -> WorstPictures.webp(6_000, 5_000), "refused"),
                new WorstFile(WorstPictures::pngWithMostPixels, "read"));
    }

    private void assertResults(String reader, WorstFile... files) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                HEAP,
                "-XX:+UseG1GC",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:TieredStopAtLevel=1",
                "-Djava.awt.headless=true",
                "-cp",
                System.getProperty("java.class.path"),
                SmallProcess.class.getName(),
                reader));
        for (WorstFile file : files) {
            command.add(Files.write(
                            Files.createTempFile(folder, reader, ""),
                            file.bytes().get())
                    .toString());
        }
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(output).isZero();
        assertThat(output.lines().filter(line -> line.startsWith(RESULT)).toList())
                .zipSatisfy(List.of(files), (line, file) -> assertThat(line).contains(file.result()));
    }

    public static final class SmallProcess {
        private static final ImportTableLimits SALES = new ImportTableLimits(
                ImportTableLimits.BYTES_MAX, 100_000, 50, Set.of("code", "region")::contains, cell -> false);

        private SmallProcess() {}

        /** Takes the reader, and then the files. */
        public static void main(String[] arguments) throws IOException {
            for (String file : List.of(arguments).subList(1, arguments.length)) {
                System.out.println(RESULT + read(arguments[0], Path.of(file)));
            }
        }

        private static String read(String reader, Path file) throws IOException {
            try (InputStream in = Files.newInputStream(file)) {
                return switch (reader) {
                    case "table" -> SALES.read(in.readAllBytes(), "").rows().size() + " rows";
                    case "epcis" -> EpcisDocument.read(in).events().size() + " events";
                    default -> ReencodedPhoto.of(in.readAllBytes()).isPresent() ? "read" : "refused";
                };
            } catch (UnreadableTableException | EpcisException refused) {
                return String.valueOf(refused.getMessage());
            }
        }
    }
}
