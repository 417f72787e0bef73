package com.jitrace.app.web.manual;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.web.testing.ApiDescription;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ManualTopicsTest {
    @Test
    void eachConsolePageLeadsToItsOwnTopic() throws IOException {
        try (Stream<Path> pages = Files.list(Path.of("src/main/webapp/console"))) {
            for (Path page : pages.toList()) {
                if (Files.readString(page).contains("/shell.xhtml")) {
                    assertIsATopic(page.getFileName().toString().replace(".xhtml", ""));
                }
            }
        }
    }

    private static void assertIsATopic(String page) throws IOException {
        URI address = URI.create(ManualTopics.address(page));
        assertThat(address.getPath()).as(page).isNotEqualTo(ManualTopics.INDEX);
        assertExists(address, page);
    }

    private static void assertExists(URI address, String source) throws IOException {
        String markdown = Files.readString(Path.of(address.getPath().replace("/manual/", "../../")));
        assertThat(ManualPage.of(markdown, link -> true).html())
                .as(source)
                .contains(address.getFragment() == null ? "<h1" : " id=\"" + address.getFragment() + "\"");
    }

    @Test
    void aLinkToAFileThatIsNotServedStaysText() {
        ManualPage page = ManualPage.of("# The `gate`\n[one](a.md) [two](pom.xml) <home>", "a.md"::equals);
        assertThat(page.html()).contains("id=\"the-gate\"", "<a href=\"a.md\">one</a> <a>two</a> &lt;home&gt;");
    }

    @Test
    void eachLinkOfTheRestReferenceLeadsToATopic() throws IOException {
        List<String> links = Pattern.compile("\\]\\((/manual/[^)]+)\\)")
                .matcher(ApiDescription.BUILT.json().toString())
                .results()
                .map(link -> link.group(1))
                .toList();

        assertThat(links).isNotEmpty();
        for (String link : links) {
            assertExists(URI.create(link), link);
        }
    }
}
