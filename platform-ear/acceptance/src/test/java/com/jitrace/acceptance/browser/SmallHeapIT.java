package com.jitrace.acceptance.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.jitrace.acceptance.DemoSite;
import com.jitrace.acceptance.Running;
import com.jitrace.rules.ReferenceWork;
import com.jitrace.rules.TestSize;
import com.jitrace.rules.WorstDocuments;
import com.jitrace.rules.WorstPictures;
import com.jitrace.rules.WorstTables;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A server with a small heap gets what takes most memory: it answers or says that it is busy, and codes are still checked. */
@Tag("benchmark")
@Tag("deep-installation")
class SmallHeapIT {
    private static final Map<String, String> SETTINGS =
            Map.of("JITRACE_HEAP_MB", "384", "JITRACE_CHAIN_CLOSED", "false");

    /** With the collector of production, for which a large array is hardest to place. */
    private static final Map<String, String> SMALLEST = Map.of(
            "JITRACE_HEAP_MB", "256", "JITRACE_JVM_OPTIONS", Running.MEASURED + " -Djitrace.public.wait.millis=60000");

    private static final int AT_ONCE = 4;

    /** Just fewer than the smallest heap takes. */
    private static final int ROWS_THAT_FIT = 32_000;

    private static final String SALES = "/api/v1/imports?act=sell";
    private static final String ADOPTIONS = "/api/v1/adoptions";
    private static final String PICTURES = "/api/v1/pictures";
    private static final String CAPTURE = "/epcis/capture";
    private static final String CSV = "text/csv";
    private static final String JSON = "application/json";
    private static final String XML = "application/xml";
    private static final String WEBP = "image/webp";
    private static final String SHEET = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

    /** @param answer a part of the status and the text that the file gets when it is its turn */
    private record WorstFile(String path, String type, Supplier<byte[]> bytes, String answer) {}

    private static final List<WorstFile> WORST_FILES = List.of(
            new WorstFile(PICTURES, "image/png", WorstPictures::pngWithMostPixels, "\"picture\""),
            new WorstFile(PICTURES, WEBP, () -> WorstPictures.webp(1_100, 1_100), "\"picture\""),
            new WorstFile(PICTURES, WEBP, () -> WorstPictures.webp(6_000, 5_000), "415 "),
            new WorstFile(PICTURES, WEBP, WorstPictures::webpWithMostTables, "415 "),
            new WorstFile(PICTURES, WEBP, WorstPictures::webpWithMostTransforms, "415 "),
            new WorstFile(PICTURES, WEBP, WorstPictures::webpWithLargestFrame, "415 "),
            new WorstFile(PICTURES, WEBP, WorstPictures::webpWithLargestProfile, "415 "),
            new WorstFile(CAPTURE, XML, WorstDocuments::epcisXmlWithMostNames, "10000 different names"),
            new WorstFile(CAPTURE, XML, WorstDocuments::epcisXmlWithMostErrors, "100000 errors"),
            new WorstFile(CAPTURE, JSON, () -> WorstDocuments.epcisJsonWithMostText(1_000), "memory for documents"),
            new WorstFile(CAPTURE, JSON, () -> WorstDocuments.epcisJsonWithMostText(460), "202 "),
            new WorstFile(ADOPTIONS, JSON, WorstDocuments::jsonWithMostValues, "250000 values"),
            new WorstFile(ADOPTIONS, JSON, WorstDocuments::jsonWithLongestText, "2097152 bytes"),
            new WorstFile(ADOPTIONS, JSON, WorstDocuments::jsonWithLargestTree, "FIELD_UNKNOWN"),
            new WorstFile(SALES, CSV, WorstTables::csvWithOneRow, "more than 50 columns"),
            new WorstFile(SALES, CSV, WorstTables::csvWithOneCell, "more than 1000000 characters"),
            new WorstFile(SALES, CSV, () -> WorstTables.csvWithMostCells(WorstTables.ROWS), "too little memory"),
            new WorstFile(SALES, CSV, () -> WorstTables.csvWithMostText(WorstTables.ROWS), "too little memory"),
            new WorstFile(SALES, CSV, () -> WorstTables.csvWithMostCells(ROWS_THAT_FIT), "201 "),
            new WorstFile(SALES, CSV, () -> WorstTables.csvWithMostText(ROWS_THAT_FIT), "201 "),
            new WorstFile(SALES, SHEET, WorstTables::workbookWithMostCells, "too little memory"),
            new WorstFile(SALES, SHEET, WorstTables::workbookWithMostSharedTexts, "201 "),
            new WorstFile(SALES, SHEET, WorstTables::workbookWithMostNames, "workbook is damaged"),
            new WorstFile(SALES, SHEET, WorstTables::workbookWithLargestDirectory, "workbook is damaged"));

    /** Files of 8 MB, which together are larger than the heap. */
    private static final int FILES = 60;

    private static final int PHOTOS = 8;
    private static final int SIGN_INS = 60;
    private static final int FEEDS = 20;
    private static final int DOSSIERS = 5;
    private static final int VIDEO_BYTES = 50_000_000;
    private static final Duration ANSWERED_WITHIN = Duration.ofSeconds(120);

    /** As PrimeFaces makes it for a page; without one the page that says "busy" is not drawn. */
    private static final String NONCE =
            Base64.getEncoder().encodeToString(UUID.randomUUID().toString().getBytes(StandardCharsets.US_ASCII));

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @Test
    void whatComesAtOnceDoesNotEndASmallServer() throws Exception {
        try (DemoSite site = DemoSite.open("heap", SETTINGS);
                ExecutorService clients = Executors.newCachedThreadPool()) {
            String item = site.item("OPEN");
            String key = site.apiKey("brand-admin");
            showVideo(new OrganisationClient(site, key), item);
            List<Callable<Integer>> work = work(site, key, item);
            String ofAnother =
                    site.url() + "/c/" + new SecondBrand(site).withCodes().id(OrganisationClient.Kind.CODE);
            // the first answer of a server compiles the page
            assertThat(get(ofAnother, "")).isEqualTo(200);
            AtomicBoolean over = new AtomicBoolean();
            Future<List<Long>> verdicts = clients.submit(() -> verdicts(ofAnother, over));
            List<Future<Integer>> answers = new ArrayList<>();
            work.forEach(one -> answers.add(clients.submit(one)));
            Map<Integer, Integer> statuses = new TreeMap<>();
            for (Future<Integer> answer : answers) {
                statuses.merge(answer.get(), 1, Integer::sum);
            }
            over.set(true);
            List<Long> millis = verdicts.get().stream().sorted().toList();
            System.out.println("small-heap: 384 MB of heap, " + work.size() + " heavy requests at once: " + statuses
                    + "; " + millis.size() + " verdicts beside them, median " + millis.get(millis.size() / 2)
                    + " ms");
            assertThat(statuses.keySet()).as("answers").isNotEmpty().allMatch(status -> status < 500 || status == 503);
            moreFilesThanTheHeapHolds(site, key, clients);
            assertThat(site.started().server().process().alive()).isTrue();
            // in .ci/deep other tests share the machine
            if (TestSize.isFull() && !System.getProperty("groups", "").startsWith("deep-")) {
                ReferenceWork.atMost("the slowest verdict", (double) millis.getLast(), 10);
            }
        }
    }

    @Test
    void theWorstFilesOfEachReaderDoNotEndTheSmallestServer() throws Exception {
        try (DemoSite site = DemoSite.open("least", SMALLEST);
                ExecutorService clients = Executors.newCachedThreadPool()) {
            String key = site.apiKey("brand-admin");
            String item = site.item("OPEN");
            assertThat(get(item, "")).isEqualTo(200);
            for (WorstFile file : WORST_FILES) {
                AtomicBoolean over = new AtomicBoolean();
                Future<List<Long>> verdicts = clients.submit(() -> verdicts(item, over));
                List<String> answers;
                try {
                    answers = sendAtOnce(site, key, file, clients);
                } finally {
                    over.set(true);
                }
                System.out.println("small-heap: 256 MB, " + file.type() + " to " + file.path() + ": "
                        + answers.stream().map(answer -> answer.substring(0, 3)).toList() + ", "
                        + verdicts.get().size() + " verdicts beside them");
                assertThat(answers)
                        .anyMatch(answer -> answer.contains(file.answer()))
                        .allMatch(answer -> answer.contains(file.answer()) || answer.startsWith("503 "));
            }
            assertThat(site.started().server().process().alive()).isTrue();
        }
    }

    /** The status and the beginning of the text of each answer. */
    private List<String> sendAtOnce(DemoSite site, String key, WorstFile file, ExecutorService clients)
            throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(site.url() + file.path()))
                .header("Content-Type", file.type())
                .header("Authorization", "Bearer " + key)
                .timeout(ANSWERED_WITHIN)
                .POST(BodyPublishers.ofByteArray(file.bytes().get()))
                .build();
        Callable<HttpResponse<String>> upload = () -> http.send(request, BodyHandlers.ofString());
        List<String> answers = new ArrayList<>();
        for (Future<HttpResponse<String>> answer : clients.invokeAll(Collections.nCopies(AT_ONCE, upload))) {
            String text = answer.get().body();
            answers.add(answer.get().statusCode() + " " + text.substring(0, Math.min(text.length(), 1_000)));
        }
        return answers;
    }

    private void moreFilesThanTheHeapHolds(DemoSite site, String key, ExecutorService clients) throws Exception {
        byte[] file = Arrays.copyOf(photo(), 8_000_000);
        HttpRequest.Builder upload = HttpRequest.newBuilder(URI.create(site.url() + "/api/v1/pictures"))
                .header("Content-Type", "image/jpeg")
                .header("Authorization", "Bearer " + key)
                .POST(BodyPublishers.fromPublisher(
                        BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(file)), file.length));
        List<Callable<Integer>> uploads = new ArrayList<>();
        repeat(FILES, uploads, () -> send(upload.copy()));
        List<Integer> statuses = new ArrayList<>();
        for (Future<Integer> answer : clients.invokeAll(uploads)) {
            statuses.add(answer.get());
        }
        System.out.println("small-heap: " + FILES + " files of 8 MB at once, " + Collections.frequency(statuses, 503)
                + " told to come again");
        assertThat(statuses).allMatch(status -> status < 500 || status == 503).anyMatch(status -> status < 300);
    }

    /** Adds the video to the item's product, so that its dossiers contain it. */
    private static void showVideo(OrganisationClient brand, String item) {
        String gtin = item.replaceFirst(".*/01/([0-9]{14})/.*", "$1");
        JsonObject product = new JsonObject();
        for (JsonElement one : brand.get("/api/v1/products").getAsJsonArray()) {
            if (one.getAsJsonObject().get("gtin").getAsString().equals(gtin)) {
                product = one.getAsJsonObject();
            }
        }
        JsonObject video = new JsonObject();
        video.addProperty("sha256", brand.file(Uploads.movie(VIDEO_BYTES)));
        video.addProperty("title", "How it is made");
        video.addProperty("language", "en");
        JsonArray media = new JsonArray();
        media.add(video);
        product.add("media", media);
        brand.post("/api/v1/products", product.toString());
        brand.settle();
    }

    private List<Callable<Integer>> work(DemoSite site, String key, String item) throws IOException {
        byte[] photo = photo();
        List<Callable<Integer>> work = new ArrayList<>();
        repeat(PHOTOS, work, () -> post(site, "/api/v1/pictures", key, "image/jpeg", photo));
        for (byte[] workbook : List.of(Workbook.withOneNumber("1E999999999"), Workbook.withOneText(30_000, 10_000))) {
            work.add(() -> post(site, "/api/v1/partrecords/imports", key, SHEET, workbook));
        }
        String form = "f=f&f%3Aname=" + encoded(site.user("brand-user")) + "&f%3Apassword="
                + encoded(site.password("brand-user"))
                + "&f%3Ago=go&jakarta.faces.ViewState=stateless&primefaces.nonce=" + encoded(NONCE);
        repeat(
                SIGN_INS,
                work,
                () -> post(
                        site,
                        "/console/signin.xhtml",
                        "",
                        "application/x-www-form-urlencoded",
                        form.getBytes(StandardCharsets.US_ASCII)));
        repeat(FEEDS, work, () -> get(site.url() + "/chain/blocks?from=1", ""));
        String dossier = site.url() + "/api/v1/trace/pack?of=" + encoded(item);
        repeat(DOSSIERS, work, () -> get(dossier, key));
        return work;
    }

    private static void repeat(int times, List<Callable<Integer>> work, Callable<Integer> request) {
        for (int i = 0; i < times; i++) {
            work.add(request);
        }
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    /** 48 megapixels, as present telephones make them. */
    private static byte[] photo() throws IOException {
        ByteArrayOutputStream jpeg = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(8_000, 6_000, BufferedImage.TYPE_3BYTE_BGR), "jpg", jpeg);
        return jpeg.toByteArray();
    }

    private int post(DemoSite site, String path, String key, String type, byte[] body) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(site.url() + path))
                .header("Content-Type", type)
                .header("Origin", site.url())
                .POST(BodyPublishers.ofByteArray(body));
        return send(key.isEmpty() ? request : request.header("Authorization", "Bearer " + key));
    }

    private int get(String address, String key) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(address));
        return send(key.isEmpty() ? request : request.header("Authorization", "Bearer " + key));
    }

    private int send(HttpRequest.Builder request) throws Exception {
        HttpResponse<Void> answer = http.send(request.timeout(ANSWERED_WITHIN).build(), BodyHandlers.discarding());
        return answer.statusCode();
    }

    /** Checks a code again and again; returns the time of each answer. */
    private List<Long> verdicts(String item, AtomicBoolean over) throws Exception {
        List<Long> millis = new ArrayList<>();
        while (!over.get() || millis.isEmpty()) {
            long begun = System.nanoTime();
            assertThat(get(item, "")).isEqualTo(200);
            millis.add((System.nanoTime() - begun) / 1_000_000);
            Thread.sleep(100);
        }
        return millis;
    }
}
