package com.jitrace.app.web.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.spi.SpiVersion;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.junit.jupiter.api.Test;

class SdkIT {
    private static final Pattern LINK = Pattern.compile("href=\"(/sdk/[^\"]+)");

    @Test
    void eachLinkOfThePageLeadsToAFileAndEachArtifactHasItsChecksum() throws Exception {
        assertThat(get("/sdk?lang=zh-CN").text()).contains("下载模板");
        List<String> links = LINK.matcher(get("/sdk/").text())
                .results()
                .map(link -> link.group(1))
                .toList();
        assertThat(links)
                .hasSize(8)
                .contains(
                        "/sdk/maven/com/jitrace/customization-testkit/3.0.0/customization-testkit-3.0.0.jar",
                        "/sdk/maven/com/jitrace/customization-spi/3.0.0/customization-spi-3.0.0.jar");
        for (String link : links) {
            Reply file = get(link);
            if (link.startsWith("/sdk/maven/")) {
                byte[] sha1 = MessageDigest.getInstance("SHA-1").digest(file.bytes());
                assertThat(get(link + ".sha1").text().strip())
                        .isEqualTo(HexFormat.of().formatHex(sha1));
            }
            if (link.endsWith(".pom")) {
                assertThat(file.text()).doesNotContain("<parent>", "SNAPSHOT", "${", "@");
            }
        }
    }

    @Test
    void theTemplateHasThePacksIdAndTheInstallationsAddress() throws IOException {
        Reply template = get("/sdk/pack-template.zip?id=green-tea");
        try (ZipFile zip = ZipFile.builder().setByteArray(template.bytes()).get()) {
            assertThat(text(zip, "pom.xml"))
                    .contains(
                            "<jitrace.url>http://" + template.http().uri().getAuthority() + "<",
                            "<jitrace.sdk.version>" + SpiVersion.CURRENT + ".",
                            "<JiTrace-Spi-Version>" + SpiVersion.CURRENT + "<",
                            "<JiTrace-Pack-Id>green-tea<");
            assertThat(text(zip, "src/main/java/com/example/green_teapack/Pack.java"))
                    .contains("package com.example.green_teapack;", "\"green-tea\"");
            assertThat(Pattern.compile("\\.mvn/\\w+\\.sh")
                            .matcher(text(zip, "mvnw"))
                            .results())
                    .isNotEmpty()
                    .allSatisfy(script -> assertThat(zip.getEntry(script.group()))
                            .as("mvnw reads %s", script.group())
                            .isNotNull());
            assertThat(Integer.toOctalString(zip.getEntry("mvnw").getUnixMode()))
                    .endsWith("755");
        }
    }

    @Test
    void aWrongIdAndAnUnknownFileAreRefused() {
        assertThat(ApiClient.VISITOR.get("/sdk/pack-template.zip?id=Green+Tea").problem(400))
                .isEqualTo("PACK_ID");
        ApiClient.VISITOR
                .get("/sdk/maven/org/junit/junit-bom/maven-metadata.xml")
                .expect(404);
    }

    private static Reply get(String path) {
        return ApiClient.VISITOR.get(path).expect(200);
    }

    private static String text(ZipFile zip, String name) throws IOException {
        try (InputStream file = zip.getInputStream(zip.getEntry(name))) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
