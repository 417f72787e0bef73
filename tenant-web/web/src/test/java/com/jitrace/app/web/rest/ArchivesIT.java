package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.media.UploadedZip;
import com.jitrace.app.goods.media.UploadedZipRepository;
import com.jitrace.app.goods.media.UploadedZipService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.job.JobFolder;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.SampleFiles;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import com.jitrace.chain.merkle.Hash;
import jakarta.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** ZIP files as the systems of suppliers write them. */
class ArchivesIT {
    private static final TestBrand BRAND = TestBrand.shared();
    private static final byte[] PDF = SampleFiles.document("archived");

    private static Reply upload(byte[] zip) {
        return BRAND.user.upload("archives", "application/zip", zip);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            UTF-8  | 证书/炉号4711.pdf   | 炉号4711.pdf
            GBK    | 证书/炉号4711.pdf   | 证书\\炉号4711
            GBK    | 證書（鑄件）.pdf     | 證書(鑄件).pdf
            Big5   | 材質證明.pdf         | 材質證明.pdf
            IBM850 | Prüfzeugnis Öl.PDF  | prüfzeugnis öl.pdf
            IBM437 | Zeugnisse\\Maß.pdf  | D:\\Q\\Zeugnisse\\Maß.pdf
            UTF-8  | Pru\u0308fung.pdf   | Prüfung.pdf
            """)
    void aCellFindsItsFile(String encoding, String name, String cell) {
        byte[] zip = SampleFiles.zip(
                Charset.forName(encoding), Map.of(name, PDF, "other.pdf", SampleFiles.document("other")));
        String id = upload(zip).expect(201).object().getString("id");

        UploadedZip.Lookup found = BRAND.organisation.as(
                Role.BRAND_USER,
                () -> UploadedZip.of(
                                TestApplication.running().the(UploadedZipRepository.class),
                                TestApplication.running().the(UnitOfWork.class),
                                id)
                        .find(cell));

        assertThat(found)
                .isInstanceOfSatisfying(
                        UploadedZip.Found.class,
                        file -> assertThat(file.hash()).isEqualTo(Hash.over(PDF).hex()));
    }

    @ParameterizedTest
    @CsvSource({
        "H1/cert.pdf,true",
        "./H1/cert,true",
        "all/H1/cert.pdf,true",
        "cert.pdf,true",
        "H3/cert.pdf,false",
        "XH1/cert.pdf,false"
    })
    void aCellDoesNotGetTheFileOfAnotherFolder(String cell, boolean isFound) {
        String id = SampleFiles.archive(BRAND.user, Map.of("H1/cert.pdf", PDF));

        UploadedZip.Lookup found = BRAND.organisation.as(
                Role.BRAND_USER,
                () -> UploadedZip.of(
                                TestApplication.running().the(UploadedZipRepository.class),
                                TestApplication.running().the(UnitOfWork.class),
                                id)
                        .find(cell));

        assertThat(found instanceof UploadedZip.Missing missing ? missing.code() : "found")
                .isEqualTo(isFound ? "found" : "archive.no-such-file");
    }

    @Test
    void tooManyPixelsAreRefusedByTheHeadersAlone() {
        byte[] png = SampleFiles.picture(1);
        int offsetOfWidth = 16;
        ByteBuffer.wrap(png).position(offsetOfWidth).putInt(9_900).putInt(9_900);

        assertThat(upload(zipOf(11, png)).faults()).containsExactly("archive.too-many-pixels");
    }

    @Test
    void anOrganisationUploadsOneZipFileAtATimeAndHoldsUpNobodyElse() {
        byte[] zip = zipOf(1, PDF);
        TestPartner other = BRAND.partner();
        InputStream slow = new InputStream() {
            @Override
            public int read() {
                upload(zip).expect(503);
                other.supplier.upload("archives", "application/zip", zip).expect(201);
                return -1;
            }
        };

        UploadedZipService.Outcome first = BRAND.organisation.as(
                Role.BRAND_USER,
                () -> TestApplication.running()
                        .the(UploadedZipService.class)
                        .upload(new SequenceInputStream(slow, new ByteArrayInputStream(zip))));

        assertThat(first).isInstanceOf(UploadedZipService.Stored.class);
        upload(zip).expect(201);
    }

    @Test
    void aLargeZipFileIsStoredByTheRequestAndUnpackedByAJob() {
        Batch pumps = BRAND.issued(BRAND.product("Pump"), 1);
        JsonObject accepted = upload(zipOf(101, PDF)).expect(202).object();
        String job = "jobs/" + accepted.getString("job");
        String dryRun = "dry-runs/attachments?archive=" + accepted.getString("id");
        String sheet = "file,kind,code\n100.pdf,report," + pumps.code(0);

        assertThat(BRAND.user.read(job).getInt("total")).isEqualTo(101);
        assertThat(BRAND.user.csv(dryRun, sheet).expect(503).header("Retry-After"))
                .isNotEmpty();
        assertThat(inputOf(accepted)).exists();
        TestApplication.running().settle();

        assertThat(BRAND.user.csv(dryRun, sheet).expect(200).text()).doesNotContain("archive.");
        assertThat(BRAND.user.get(job + "/result").expect(200).text().lines())
                .hasSize(102)
                .contains("100.pdf," + Hash.over(PDF).hex() + ",\"\"");
        assertThat(inputOf(accepted)).doesNotExist();
    }

    @Test
    void aSheetSaysThatItsZipFileWasNotUnpacked() throws IOException {
        Batch pumps = BRAND.issued(BRAND.product("Pump"), 1);
        JsonObject cancelled = upload(zipOf(101, PDF)).expect(202).object();
        JsonObject restored = upload(zipOf(101, PDF)).expect(202).object();
        BRAND.user
                .post("jobs/" + cancelled.getString("job") + "/cancellations", Body.EMPTY)
                .expect(202);
        Files.delete(inputOf(restored));
        TestApplication.running().settle();

        assertThat(inputOf(cancelled)).doesNotExist();
        assertThat(BRAND.user.read("jobs/" + restored.getString("job")).getString("reason"))
                .isEqualTo("archive.gone");
        assertThat(BRAND.user
                        .csv(
                                "attachments/imports?archive=" + cancelled.getString("id"),
                                "file,kind,code\n1.pdf,report," + pumps.code(0))
                        .faults())
                .containsExactly("archive.not-unpacked");
    }

    @Test
    void anOrganisationHasOnlyTenZipFilesWaiting() {
        byte[] zip = zipOf(101, new byte[1]);
        List<String> jobs = Stream.generate(
                        () -> upload(zip).expect(202).object().getString("job"))
                .limit(10)
                .toList();

        upload(zip).expect(503);
        jobs.forEach(job ->
                BRAND.user.post("jobs/" + job + "/cancellations", Body.EMPTY).expect(202));
    }

    private static Path inputOf(JsonObject accepted) {
        return TestApplication.running()
                .the(JobFolder.class)
                .root()
                .resolve(BRAND.organisation.id().value())
                .resolve(accepted.getString("job"));
    }

    @Test
    void eachFileIsStoredOrRefusedByItselfAndThoseOfSystemsAreLeftOut() {
        Map<String, byte[]> files = Map.of(
                "证书.pdf", PDF,
                "a.png", SampleFiles.picture(1),
                "b.mp4", SampleFiles.video(100),
                "c.pdf", new byte[11 << 20],
                "folder/", new byte[0],
                "__MACOSX/._a.png", new byte[9],
                "folder/Thumbs.db", new byte[9]);

        assertThat(upload(SampleFiles.zip(Charset.forName("GBK"), files))
                        .expect(201)
                        .rows("files"))
                .map(file -> file.getString("name") + " "
                        + file.getString("refusal", "stored").split("[.]", -1)[0])
                .containsExactly(
                        "a.png stored",
                        "b.mp4 Only PDF documents and pictures are taken here",
                        "c.pdf This file is larger than 10 MB",
                        "证书.pdf stored");
    }

    @Test
    void aZipFileBeyondItsLimitsOrDamagedIsRefusedAsAWhole() {
        byte[] large = new byte[10 << 20];
        byte[] damaged = SampleFiles.zip(StandardCharsets.UTF_8, Map.of("a.pdf", PDF));
        damaged[60] ^= 1;

        assertThat(upload(zipOf(501, new byte[1])).faults()).containsExactly("archive.too-large");
        assertThat(upload(zipOf(21, large)).faults()).containsExactly("archive.too-large");
        assertThat(upload(damaged).faults()).containsExactly("archive.unreadable");
        assertThat(upload(PDF).faults()).containsExactly("archive.unreadable");
        assertThat(upload(SampleFiles.zip(StandardCharsets.UTF_8, Map.of(".DS_Store", PDF)))
                        .faults())
                .containsExactly("archive.empty");
    }

    private static byte[] zipOf(int files, byte[] each) {
        return SampleFiles.zip(
                StandardCharsets.UTF_8,
                IntStream.range(0, files).boxed().collect(Collectors.toMap(number -> number + ".pdf", number -> each)));
    }
}
