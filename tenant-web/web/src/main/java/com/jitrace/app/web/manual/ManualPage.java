package com.jitrace.app.web.manual;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.Heading;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.commonmark.renderer.text.TextContentRenderer;

/** A page of the manual as HTML. Headings get the anchors that the manual's own links use. */
record ManualPage(String title, String html) {
    private static final List<Extension> EXTENSIONS = List.of(TablesExtension.create());

    /** @param isServed whether a relative address leads to a file; a link to the source code stays plain text */
    static ManualPage of(String markdown, Predicate<String> isServed) {
        Node document = Parser.builder().extensions(EXTENSIONS).build().parse(markdown);

        String html = HtmlRenderer.builder()
                .extensions(EXTENSIONS)
                .escapeHtml(true)
                .attributeProviderFactory(context -> (node, tag, attributes) -> adapt(node, tag, attributes, isServed))
                .build()
                .render(document);
        return new ManualPage(words(document.getFirstChild()), html);
    }

    private static void adapt(Node node, String tag, Map<String, String> attributes, Predicate<String> isServed) {
        if (tag.equals("pre") || tag.equals("table")) {
            // on a narrow screen they scroll sideways, which must work by keyboard too
            attributes.put("tabindex", "0");
        } else if (node instanceof Heading) {
            attributes.put(
                    "id",
                    words(node)
                            .toLowerCase(Locale.ROOT)
                            .replaceAll("[^\\p{L}\\p{N} _-]", "")
                            .replace(' ', '-'));
        } else if (node instanceof Link link
                && !link.getDestination().matches("(#|[a-z]+:).*")
                && !isServed.test(link.getDestination())) {
            attributes.remove("href");
        }
    }

    private static String words(Node node) {
        return TextContentRenderer.builder().build().render(node).strip();
    }
}
