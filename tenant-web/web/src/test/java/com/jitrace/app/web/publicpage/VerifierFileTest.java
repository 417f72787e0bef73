package com.jitrace.app.web.publicpage;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.publicpage.script.ScriptTextsServlet;
import com.jitrace.chain.merkle.Hash;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

/** The verifier that consumers download must be the published file, be small, and have texts for all its results. */
class VerifierFileTest {
    private static final int GZIPPED_BYTES_MAX = 8 * 1024;
    private static final Path STATIC = Path.of("src/main/webapp/static");
    private static final Path VERIFIER = STATIC.resolve("verifier.js");
    private static final Path PUBLISHED = Path.of("../../docs/spec/proof.md");
    private static final Path NOTICES = Path.of("../../THIRD-PARTY.md");

    @Test
    void itsHashIsThePublishedOne() throws IOException {
        assertThat(Files.readString(PUBLISHED)).contains("\n    " + hash("verifier.js") + "\n");
    }

    @Test
    void whatOthersMadeAreTheFilesThatTheNoticesName() throws IOException {
        assertThat(Files.readString(NOTICES))
                .contains(hash("noble-ed25519.js"))
                .contains(hash("noble-sha2.js"))
                .contains(hash("uqr.js"))
                .contains(hash("zxing-reader.js"))
                .contains(hash("zxing-reader.wasm"));
    }

    @Test
    void itHasAtMostEightKilobytesGzipped() throws IOException {
        ByteArrayOutputStream gzipped = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(gzipped)) {
            out.write(Files.readAllBytes(VERIFIER));
        }
        assertThat(gzipped.size()).isLessThanOrEqualTo(GZIPPED_BYTES_MAX);
    }

    @Test
    void itsStepsAreThoseThatHaveWords() throws IOException {
        Matcher order = Pattern.compile("const order = \\[(.*?)\\];").matcher(Files.readString(VERIFIER));
        assertThat(order.find()).isTrue();

        var words = ScriptTextsServlet.words(Texts.in(Language.CHINESE));
        for (String step : order.group(1).replace("'", "").split(", ")) {
            assertThat(words).as(step).containsKey("check." + step + ".ok");
        }
        assertThat(words).containsKeys("check.pictures.ok", "check.pictures.no", "check.pictures.none");
        for (String found : List.of("same", "unproven", "changed", "failed")) {
            assertThat(words).as(found).containsKey("check.file." + found);
        }
        assertThat(words).containsKeys("check.all.ok", "check.all.no", "check.all.none", "check.all.failed", "mark.no");
        assertThat(words.getString("check.signed.ok")).contains("%signers%", "%validators%", "%quorum%");
    }

    private static String hash(String file) throws IOException {
        return Hash.over(Files.readAllBytes(STATIC.resolve(file))).hex();
    }
}
