package com.jitrace.app.web.template;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

class PageGzipTest {
    private static final String STYLES = "body{color:red}/* 样式 */".repeat(40);

    private final PageGzip gzip = new PageGzip(STYLES);

    @Test
    void pagesOfAnyLengthAreReadBackByTheJdk() throws IOException {
        Random random = new Random(1);
        for (int round = 0; round < 100; round++) {
            String around = random.ints(random.nextInt(1 << (round % 16)), 0x20, 0x3000)
                    .mapToObj(Character::toString)
                    .collect(Collectors.joining());
            String page = around + STYLES + around;

            try (InputStream in = new GZIPInputStream(
                    new ByteArrayInputStream(gzip.compress(page).orElseThrow()))) {
                assertThat(in.readAllBytes()).isEqualTo(page.getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    @Test
    void otherPagesAndClientsAreLeftToTheServer() {
        assertThat(gzip.compress("<p>")).isEmpty();
        assertThat(Stream.of("gzip, deflate, br", "br,gzip", "gzip;q=0", "identity", null)
                        .map(PageGzip::isAcceptedBy))
                .containsExactly(true, true, false, false, false);
    }
}
