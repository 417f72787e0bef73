package com.jitrace.app.governance.legal;

import com.jitrace.app.text.Language;
import java.util.List;
import java.util.stream.Stream;

/**
 * One page in one language.
 *
 * @param content plain text, or only the address of a page elsewhere
 * @param changedAt milliseconds since 1970
 */
public record LegalText(LegalPageKind kind, Language language, String content, long changedAt) {
    private static final String HEADING = "# ";

    public record Passage(boolean heading, List<String> lines) {}

    public boolean isLink() {
        return content.matches("https?://[!-~]+");
    }

    /** Empty lines separate paragraphs; a line that begins with "# " is a heading. */
    public List<Passage> passages() {
        return Stream.of(content.replaceAll("(?m)^" + HEADING + ".*$", "\n$0\n").split("\n\\s*\n"))
                .map(String::strip)
                .filter(text -> !text.isEmpty())
                .map(text -> text.startsWith(HEADING)
                        ? new Passage(true, List.of(text.substring(HEADING.length())))
                        : new Passage(false, text.lines().toList()))
                .toList();
    }
}
