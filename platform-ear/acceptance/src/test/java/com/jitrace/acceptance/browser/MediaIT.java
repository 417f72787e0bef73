package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.jitrace.acceptance.FreshBrand;
import com.jitrace.acceptance.TimeLimit;
import com.jitrace.rules.TestSize;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.FilePayload;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Uploads by a brand, valid and harmful ones. A consumer gets the files that the brand registered, or a warning. */
class MediaIT {
    private static final long ANSWER_MILLIS_MAX = 2_000;

    private static final int BORDER = 1 << 20;
    private static final String PICTURES = "/api/v1/pictures";
    private static final String MEDIA = "/api/v1/media";
    private static final String NO_PICTURE =
            "Send a whole JPEG, PNG or WebP picture of at most 8 MB and 100 megapixels.";
    private static final String NO_FILE = "neither a PDF document nor an MP4 or WebM video";
    private static final String CUT_OFF = "This file is cut off: upload it again.";

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @RegisterExtension
    static final FreshBrand site = FreshBrand.withItems();

    private static OrganisationClient brand;
    private static String item;
    private static String batch;

    @BeforeAll
    static void start() {
        brand = new OrganisationClient(site, site.apiKey("brand-admin"));
        item = site.item("OPEN");
        batch = item.replaceFirst(".*/", "").substring(0, 5);
    }

    private record Upload(String what, String type, byte[] content) {}

    @Test
    @Tag("benchmark")
    @Tag("always")
    void whatIsUploadedByAProgramIsCleanedOrRefusedWithASentence() {
        byte[] film = Uploads.filmed(site.browser());
        assertThat(film.length).as("a real video").isGreaterThan(5_000);
        Upload svg = new Upload("SVG", "image/svg+xml", Uploads.svg());
        Upload html = new Upload("HTML as image/jpeg", "image/jpeg", Uploads.html());
        Upload enormous = new Upload("PNG of 20,000 × 20,000", "image/png", Uploads.enormous());
        Upload placed = new Upload("JPEG with GPS", "image/jpeg", Uploads.placedPhoto());
        Upload patterns = new Upload("PNG of finder patterns", "image/png", Uploads.finderPatterns());
        Upload webm = new Upload("half a WebM", "video/webm", Uploads.half(film));
        Upload mp4 = new Upload("half an MP4", "video/mp4", Uploads.half(Uploads.movie(300_000)));
        for (Upload none : List.of(svg, html, enormous, webm, mp4)) {
            isAnswered(none, PICTURES, 415, NO_PICTURE);
        }
        isAnswered(patterns, PICTURES, 201, "\"picture\":");
        for (Upload none : List.of(svg, html, enormous, placed, patterns)) {
            isAnswered(none, MEDIA, 415, NO_FILE);
        }
        isAnswered(webm, MEDIA, 422, CUT_OFF);
        isAnswered(mp4, MEDIA, 422, CUT_OFF);
        isAnswered(new Upload("the whole WebM", "video/webm", film), MEDIA, 201, "\"mediaType\":\"video/webm\"");
        String kept = isAnswered(placed, PICTURES, 201, "\"picture\":");
        byte[] cleaned = get("/media/" + batch + "/"
                        + JsonParser.parseString(kept)
                                .getAsJsonObject()
                                .get("picture")
                                .getAsString()
                        + ".jpg")
                .body();
        assertThat(new String(placed.content(), StandardCharsets.ISO_8859_1)).contains("Exif");
        assertThat(new String(cleaned, StandardCharsets.ISO_8859_1))
                .startsWith("\u00ff\u00d8")
                .doesNotContain("Exif")
                .doesNotContain("\u00ff\u00e1");
    }

    private static String isAnswered(Upload upload, String path, int status, String words) {
        HttpResponse<String> answer =
                timed(upload.what() + " to " + path, () -> brand.upload(path, upload.type(), upload.content()));
        assertThat(answer.statusCode()).as(upload.what() + ": " + answer.body()).isEqualTo(status);
        assertThat(answer.body()).as(upload.what()).contains(words);
        return answer.body();
    }

    private static <T> T timed(String what, Supplier<T> work) {
        long begun = System.nanoTime();
        T answer = work.get();
        TimeLimit.check("media: " + what, (System.nanoTime() - begun) / 1_000_000, ANSWER_MILLIS_MAX);
        return answer;
    }

    /** The same files, uploaded by the console's forms. */
    @Test
    @Tag("benchmark")
    @Tag("always")
    void whatIsUploadedInAFormIsRefusedWithASentenceToo() {
        try (Desk desk = Desk.signIn(site, "brand-user");
                BrowserContext context = site.newContext(
                        site.browser(),
                        new Browser.NewContextOptions()
                                .setJavaScriptEnabled(false)
                                .setLocale("en"))) {
            desk.page()
                    .navigate(site.url() + "/console/product.xhtml?tab=change&id="
                            + product().get("id").getAsString());
            for (FilePayload one : List.of(
                    new FilePayload("photo.jpg", "image/jpeg", Uploads.html()),
                    new FilePayload("photo.png", "image/png", Uploads.enormous()))) {
                desk.page().getByTestId("picture-file").setInputFiles(one);
                timed("the product's form, " + one.name, () -> {
                    desk.click("add-picture").isRefused("This is not a JPEG, PNG or WebP picture");
                    return desk.page().getByTestId("errors").innerText();
                });
            }
            desk.page()
                    .getByTestId("new-file")
                    .setInputFiles(new FilePayload("film.mp4", "video/mp4", Uploads.half(Uploads.movie(300_000))));
            desk.fill("new-file-title", "A film");
            timed("the product's form, half an MP4", () -> {
                desk.click("add-file").isRefused(CUT_OFF);
                return desk.page().getByTestId("errors").innerText();
            });
            assertThat(desk.page().getByTestId("new-file-title")).hasValue("A film");
            reported(context.newPage());
        }
    }

    private static void reported(Page reader) {
        reader.navigate(item);
        reader.getByTestId("report-problem").click();
        reader.getByTestId("kind-COPIED").check();
        reader.getByTestId("next").click();
        for (FilePayload one : List.of(
                new FilePayload("photo.jpg", "image/jpeg", Uploads.html()),
                new FilePayload("photo.png", "image/png", Uploads.enormous()))) {
            reader.getByTestId("photo1").setInputFiles(one);
            timed("a reader's report, " + one.name, () -> {
                reader.getByTestId("send").click();
                assertThat(reader.getByTestId("faults")).containsText("A file is not a JPEG, PNG or WebP picture");
                return reader.getByTestId("faults").innerText();
            });
        }
    }

    @Test
    void aFileIsReadableOnceASavedVersionNamesItAndComesInRanges() throws IOException {
        byte[] movie = Uploads.movie(2 * BORDER + 500_000);
        String hash = brand.file(movie);
        assertThat(brand.file(movie)).as("the same file twice is one").isEqualTo(hash);
        String address = "/media/" + batch + "/" + hash + ".mp4";
        assertThat(get(address).statusCode()).isEqualTo(404);
        assertThat(brand.get(MEDIA).toString()).contains("\"sha256\":\"" + hash + "\"");
        name(hash, "A film", "en");
        HttpResponse<byte[]> whole = get(address);
        assertThat(whole.statusCode()).isEqualTo(200);
        assertThat(whole.body()).isEqualTo(movie);
        assertThat(headers(whole, "Content-Type", "X-Content-Type-Options", "ETag", "Accept-Ranges", "Cache-Control"))
                .containsExactly(
                        "video/mp4", "nosniff", "\"" + hash + "\"", "bytes", "public, max-age=31536000, immutable");
        assertThat(headers(whole, "Content-Disposition", "Content-Security-Policy"))
                .containsExactly(
                        "inline; filename=\"jitrace-" + hash.substring(0, 12) + ".mp4\"",
                        "default-src 'none'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; img-src 'self'; "
                                + "media-src 'self'; style-src 'unsafe-inline'; sandbox allow-same-origin");
        HttpResponse<byte[]> border = get(address, "Range", "bytes=" + (BORDER - 5) + "-" + (BORDER + 5));
        assertThat(border.statusCode()).isEqualTo(206);
        assertThat(border.body()).isEqualTo(Arrays.copyOfRange(movie, BORDER - 5, BORDER + 6));
        assertThat(headers(border, "Content-Range"))
                .containsExactly("bytes " + (BORDER - 5) + "-" + (BORDER + 5) + "/" + movie.length);
        HttpResponse<byte[]> end = get(address, "Range", "bytes=-7", "If-Range", "\"" + hash + "\"");
        assertThat(end.body()).isEqualTo(Arrays.copyOfRange(movie, movie.length - 7, movie.length));
        assertThat(get(address, "Range", "bytes=-7", "If-Range", "\"x\"").statusCode())
                .isEqualTo(200);
        HttpResponse<byte[]> behind = get(address, "Range", "bytes=" + movie.length + "-");
        assertThat(behind.statusCode()).isEqualTo(416);
        assertThat(headers(behind, "Content-Range")).containsExactly("bytes */" + movie.length);
        assertThat(get(address, "If-None-Match", "\"" + hash + "\"").statusCode())
                .isEqualTo(304);
        assertThat(get(address.replace(".mp4", ".pdf")).statusCode()).isEqualTo(404);
        HttpResponse<byte[]> head = send(request(address).method("HEAD", HttpRequest.BodyPublishers.noBody()));
        assertThat(head.statusCode()).isEqualTo(200);
        assertThat(headers(head, "Content-Length")).containsExactly("" + movie.length);
        System.out.println("media: a file of " + movie.length + " bytes: 404 before a version names it, then whole and "
                + "in ranges over the borders of its parts");
    }

    @Test
    void thereIsRoomForSoMuchAndWhatNoVersionEverNamedMakesRoom() throws Exception {
        long full = 2L << 30;
        MediaTables.fill(site.started(), full);
        try {
            HttpResponse<String> none = brand.upload(MEDIA, "application/pdf", Uploads.document("one too many"));
            assertThat(none.statusCode()).isEqualTo(422);
            assertThat(none.body()).contains("FILE_NO_SPACE", "take 2,048 MB together: there is no more room");
        } finally {
            MediaTables.fill(site.started(), -full);
        }
        String forgotten = brand.file(Uploads.document("nobody names this"));
        String old = brand.file(Uploads.document("but this"));
        name(old, "An old one", "en");
        byte[] twice = Uploads.document("taken twice");
        String again = brand.file(twice);
        for (String hash : List.of(forgotten, old, again)) {
            MediaTables.makeOlder(site.started(), hash, 8);
        }
        assertThat(brand.file(twice)).isEqualTo(again);
        brand.file(Uploads.document("the next upload"));
        JsonObject kept = brand.get(MEDIA).getAsJsonObject();
        assertThat(kept.toString()).contains(old, again).doesNotContain(forgotten);
        long bytes = 0;
        for (var file : kept.getAsJsonArray("files")) {
            bytes += file.getAsJsonObject().get("bytes").getAsLong();
        }
        assertThat(kept.get("bytes").getAsLong())
                .as("what they take is counted")
                .isEqualTo(bytes);
        assertThat(brand.call("POST", "/api/v1/products", "application/json", with(forgotten))
                        .body())
                .contains("product.unknown-file");
    }

    @Test
    void onlyTheBrandTakesFilesInAndNamesOnlyThoseItHas() throws IOException {
        OrganisationClient distributor = new OrganisationClient(site, site.apiKey("distributor"));
        assertThat(distributor
                        .upload(MEDIA, "application/pdf", Uploads.document("x"))
                        .statusCode())
                .isEqualTo(403);
        assertThat(new OrganisationClient(site, "x")
                        .upload(MEDIA, "application/pdf", Uploads.document("x"))
                        .statusCode())
                .isEqualTo(401);
        HttpResponse<String> unknown = brand.call("POST", "/api/v1/products", "application/json", with("0".repeat(64)));
        assertThat(unknown.statusCode()).isEqualTo(422);
        assertThat(unknown.body()).contains("product.unknown-file", "Upload it again.");
        // the client waits for "100 Continue": if it sent the body at once, it might miss the answer of a server that
        // stops reading
        HttpResponse<byte[]> long50 = send(request(MEDIA)
                .header("Authorization", "Bearer " + site.apiKey("brand-admin"))
                .header("Content-Type", "video/mp4")
                .expectContinue(true)
                .POST(HttpRequest.BodyPublishers.ofByteArray(new byte[(50 << 20) + 1])));
        assertThat(long50.statusCode()).isEqualTo(413);
        assertThat(new String(long50.body(), StandardCharsets.UTF_8))
                .contains("At most 52428800 bytes are taken here.");
        byte[] document = Uploads.document("long");
        byte[] long10 = Arrays.copyOf(document, (10 << 20) + 1);
        HttpResponse<String> tooLong = brand.upload(MEDIA, "application/pdf", long10);
        assertThat(tooLong.statusCode()).isEqualTo(413);
        assertThat(tooLong.body()).contains("larger than 10 MB. Make it smaller");
    }

    @Test
    void aReaderComparesAFileWithTheRecordAndIsWarnedOfOneThatWasChangedOnItsWay() throws IOException {
        byte[] document = Uploads.document("How to serve it");
        String hash = brand.file(document);
        String film = brand.file(Uploads.filmed(site.browser()));
        name(hash, "How to serve it", "en");
        name(film, "开瓶", "zh-CN");
        byte[] other = Uploads.document("How to serve if");
        String others = brand.file(other);
        String address = "/media/" + batch + "/" + hash + ".pdf";
        FileWalk reader = new FileWalk(site, site.browser(), item);
        reader.seesThemWithoutScript(address);
        reader.opens(address, film);
        assertThat(reader.compares(page -> {}, hash)).isEqualTo("same");
        Consumer<Page> onTheWay = page -> page.route("**" + address, route -> FileWalk.replaced(route, other));
        assertThat(reader.compares(onTheWay, hash)).isEqualTo("changed");
        // an attacker who changes the page too, so that it fits the changed file, is found out by the proof
        Consumer<Page> withThePage = page -> {
            page.route("**" + address.replace(hash, others), route -> FileWalk.replaced(route, other));
            page.route(item + "**", route -> FileWalk.rewritten(route, hash, others));
        };
        assertThat(reader.compares(withThePage, others)).isEqualTo("changed");
        assertThat(reader.compares(page -> page.route("**" + address, Route::abort), hash))
                .isEqualTo("failed");
        System.out.println("media: a file changed on its way, and one changed with the page, are warned of; unchanged: "
                + "said so");
    }

    @Test
    void aPictureIsShownSmallAndTheWholeOneIsALinkAway() throws IOException {
        String whole = "/media/" + batch + "/"
                + product().getAsJsonArray("pictures").get(0).getAsString() + ".jpg";
        String small = whole.replace(".jpg", "-640.jpg");
        byte[] first = get(small).body();
        assertThat(get(small).body()).isEqualTo(first);
        assertThat(headers(get(small), "Content-Type", "Cache-Control"))
                .containsExactly("image/jpeg", "public, max-age=31536000, immutable");
        BufferedImage picture = ImageIO.read(new ByteArrayInputStream(first));
        assertThat(Math.max(picture.getWidth(), picture.getHeight())).isLessThanOrEqualTo(640);
        assertThat(first.length).isLessThan(get(whole).body().length);
        String nobodys = whole.replaceAll("[0-9a-f]{64}", "0".repeat(64)).replace(".jpg", "-640.jpg");
        assertThat(get(nobodys).statusCode()).isEqualTo(404);
        assertThat(get(whole.replace(".jpg", "-640.pdf")).statusCode()).isEqualTo(404);
        try (BrowserContext context = site.newContext(site.browser())) {
            Page page = context.newPage();
            page.navigate(item);
            assertThat(page.getByTestId("picture").first()).hasAttribute("src", small);
            assertThat(page.locator("a[href='" + whole + "']")).isVisible();
        }
        FileWalk reader = new FileWalk(site, site.browser(), item);
        assertThat(reader.checks(page -> {})).isEqualTo("ok, pictures ok");
        assertThat(reader.checks(page -> page.route("**" + whole, route -> FileWalk.replaced(route, first))))
                .as("another picture in place of the whole one")
                .isEqualTo("no, pictures no");
        System.out.println("media: the first picture has " + get(whole).body().length + " bytes, its smaller form "
                + first.length);
    }

    /** The sample's picture is drawn and small; brands upload real photos. */
    @Test
    @Tag("benchmark")
    @Tag("always")
    void aRealPhotoGetsASmallerFormForSlowTelephones() {
        JsonObject product = product();
        JsonArray before = product.getAsJsonArray("pictures");
        String photo = JsonParser.parseString(
                        brand.upload(PICTURES, "image/jpeg", Uploads.photo()).body())
                .getAsJsonObject()
                .get("picture")
                .getAsString();
        JsonArray first = new JsonArray();
        first.add(photo);
        product.add("pictures", first);
        brand.post("/api/v1/products", product.toString());
        brand.settle();
        String address = "/media/" + batch + "/" + photo;
        int whole = get(address + ".jpg").body().length;
        int small = get(address + "-640.jpg").body().length;
        assertThat(whole).as("as heavy as a photo").isGreaterThan(100_000);
        assertThat(small).isLessThan(whole / 2);
        if (TestSize.isFull()) {
            new SlowPhone(site).paintsInTime("a photo of " + whole + " bytes, shown with " + small, item);
        }
        product.add("pictures", before);
        brand.post("/api/v1/products", product.toString());
        brand.settle();
    }

    @Test
    void atTheConsoleAFileIsAddedNamedAndRemoved() {
        try (Desk desk = Desk.signIn(site, "brand-user")) {
            JsonObject product = product();
            desk.page()
                    .navigate(site.url() + "/console/product.xhtml?tab=change&id="
                            + product.get("id").getAsString());
            int before = desk.page().getByTestId("file").count();
            desk.page()
                    .getByTestId("new-file")
                    .setInputFiles(
                            new FilePayload("care.pdf", "application/pdf", Uploads.document("Care of the bottle")));
            desk.click("add-file").isRefused("Give the file a title");
            assertThat(desk.page().getByTestId("new-file").evaluate("chosen => chosen.checkValidity()"))
                    .isEqualTo(true);
            desk.page().getByTestId("new-file").evaluate("chosen => { chosen.dataset.bytesMax = 100; }");
            desk.page()
                    .getByTestId("new-file")
                    .setInputFiles(new FilePayload("film.mp4", "video/mp4", Uploads.movie(1_000)));
            assertThat(desk.page().getByTestId("new-file").evaluate("chosen => chosen.validationMessage"))
                    .asString()
                    .contains("This file is larger than 50 MB.");
            desk.page().getByTestId("new-file").evaluate("chosen => { chosen.dataset.bytesMax = 52428800; }");
            desk.page()
                    .getByTestId("new-file")
                    .setInputFiles(
                            new FilePayload("care.pdf", "application/pdf", Uploads.document("Care of the bottle")));
            desk.fill("new-file-title", "Care of the bottle").click("add-file");
            assertThat(desk.page().getByTestId("file")).hasCount(before + 1);
            desk.shown("product-files");
            desk.click("save-product").isTold("the new version is on its way");
            brand.settle();
            assertThat(product().getAsJsonArray("media").toString()).contains("Care of the bottle", "application/pdf");
            desk.page()
                    .navigate(site.url() + "/console/product.xhtml?tab=change&id="
                            + product.get("id").getAsString());
            desk.inBoth("product-files");
            desk.page().getByTestId("remove-file").nth(before).click();
            assertThat(desk.page().getByTestId("file")).hasCount(before);
            desk.click("save-product").isTold("the new version is on its way");
            brand.settle();
            assertThat(product().getAsJsonArray("media").toString()).doesNotContain("Care of the bottle");
        }
    }

    /** The product of the open sample item, from the REST API. */
    private static JsonObject product() {
        String gtin = item.replaceFirst(".*/01/([0-9]+)/.*", "$1");
        for (var one : brand.get("/api/v1/products").getAsJsonArray()) {
            if (one.getAsJsonObject().get("gtin").getAsString().equals(gtin)) {
                return one.getAsJsonObject();
            }
        }
        throw new AssertionError("no product " + gtin);
    }

    private static void name(String hash, String title, String language) {
        JsonObject product = product();
        product.getAsJsonArray("media").add(media(hash, title, language));
        brand.post("/api/v1/products", product.toString());
        brand.settle();
    }

    private static JsonObject media(String hash, String title, String language) {
        JsonObject media = new JsonObject();
        media.addProperty("sha256", hash);
        media.addProperty("title", title);
        media.addProperty("language", language);
        return media;
    }

    private static String with(String hash) {
        JsonObject product = product();
        JsonArray media = new JsonArray();
        media.add(media(hash, "x", "en"));
        product.add("media", media);
        return product.toString();
    }

    private static List<String> headers(HttpResponse<?> answer, String... names) {
        return Arrays.stream(names)
                .map(name -> answer.headers().firstValue(name).orElse("none"))
                .toList();
    }

    private static HttpRequest.Builder request(String path) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(site.url() + path));
        site.headers().forEach(request::header);
        return request;
    }

    private static HttpResponse<byte[]> get(String path, String... headers) {
        HttpRequest.Builder request = request(path);
        return send(headers.length == 0 ? request : request.headers(headers));
    }

    private static HttpResponse<byte[]> send(HttpRequest.Builder request) {
        try {
            return HTTP.send(request.build(), BodyHandlers.ofByteArray());
        } catch (IOException e) {
            throw new AssertionError("no answer", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }
}
