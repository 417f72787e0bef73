package com.jitrace.app.web.rest.label;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.job.JobService;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.rules.ReferenceWork;
import com.jitrace.rules.TestSize;
import jakarta.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Times the largest print orders from their approval to the finished archive, and counts the labels in it. */
@Tag("benchmark")
class LabelsBenchmarkIT {
    private static final int CODES = TestSize.of("labels", 1_000_000, 5_000);
    private static final TestApplication APPLICATION = TestApplication.running();

    @Test
    void aMillionLabelsAsZplAndATenthAsPdf() throws IOException {
        TestBrand brand = TestBrand.licensed("Large estate", CODES, Duration.ofDays(30));
        String ref = brand.organisation.codes(new ProductId(brand.product("青山陈酿 Reserve")), CODES);
        String design = brand.user
                .post(
                        "label-designs",
                        Body.of("name", "Roll").and("stock", "ROLL").and("parts", List.of("NAMES", "HIDDEN_CODE")))
                .expect(200)
                .object()
                .getString("id");
        measure(brand, Body.of("batch", ref).and("design", design), "ZPL", CODES, 540);
        measure(brand, Body.of("batch", ref).and("design", design), "PDF", CODES / 10, 1_000);
    }

    private static void measure(TestBrand brand, Body request, String format, int count, double timesMax)
            throws IOException {
        JsonObject asked = brand.user
                .post("print-orders", request.and("format", format).and("last", count - 1))
                .expect(202)
                .object();
        Duration processorBefore = processorTime();
        long start = System.nanoTime();
        String job = brand.approve(asked.getString("approval"));
        Duration taken = Duration.ofNanos(System.nanoTime() - start);
        Path archive = brand.organisation
                .as(Role.BRAND_ADMIN, () -> APPLICATION.the(JobService.class).secret("labels.print", job))
                .orElseThrow()
                .file();
        System.out.printf(
                Locale.ROOT,
                "labels: %,d as %s in %d s, processor %d s, archive %d MB, heap limit %d MB%n",
                count,
                format,
                taken.toSeconds(),
                processorTime().minus(processorBefore).toSeconds(),
                Files.size(archive) >> 20,
                Runtime.getRuntime().maxMemory() >> 20);
        assertThat(labelsIn(archive)).isEqualTo(count);
        ReferenceWork.atMost(format, (double) taken.toMillis(), timesMax);
    }

    private static Duration processorTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }

    private static long labelsIn(Path archive) throws IOException {
        long labels = 0;
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(archive))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (entry.getName().endsWith(".pdf")) {
                    try (PDDocument pdf = Loader.loadPDF(zip.readAllBytes())) {
                        labels += pdf.getNumberOfPages();
                    }
                } else {
                    labels += new BufferedReader(new InputStreamReader(zip, StandardCharsets.UTF_8))
                            .lines()
                            .filter(line -> line.endsWith("^XZ"))
                            .count();
                }
            }
        }
        return labels;
    }
}
