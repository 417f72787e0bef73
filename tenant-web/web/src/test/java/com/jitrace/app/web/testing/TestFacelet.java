package com.jitrace.app.web.testing;

import jakarta.el.ELProcessor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;
import org.jsoup.parser.Parser;

/** Gives the text of a part of a facelet without Faces. It follows conditions, repetitions and includes. */
public final class TestFacelet {
    private static final Path PAGES = Path.of("src/main/webapp");
    private static final Pattern EXPRESSION = Pattern.compile("#\\{([^}]*)}");

    private final ELProcessor expressions = new ELProcessor();

    private TestFacelet(Map<String, Object> beans) {
        beans.forEach(expressions::defineBean);
    }

    /** @param selector of the part, in jsoup's syntax */
    public static String text(String facelet, String selector, Map<String, Object> beans) {
        return new TestFacelet(beans)
                .text(read(facelet).select(selector).getFirst())
                .strip()
                .replaceAll("\\s+", " ");
    }

    private static Element read(String facelet) {
        try {
            return Jsoup.parse(Files.readString(PAGES.resolve(facelet)), "", Parser.xmlParser());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String text(Node node) {
        if (node instanceof TextNode text) {
            return filled(text.text());
        } else if (filled(node.attr("rendered")).equals("false")) {
            return "";
        } else if (node.nodeName().equals("ui:include")) {
            return children(read(node.attr("src").substring(1)));
        } else if (node.nodeName().equals("ui:repeat")) {
            StringBuilder all = new StringBuilder();
            Iterable<?> rows =
                    expressions.eval(EXPRESSION.matcher(node.attr("value")).replaceAll("$1"));
            for (Object row : rows) {
                expressions.defineBean(node.attr("var"), row);
                all.append(children(node));
            }
            return all.toString();
        }
        return children(node);
    }

    private String children(Node node) {
        return node.childNodes().stream().map(this::text).collect(Collectors.joining(" ", " ", " "));
    }

    private String filled(String text) {
        return EXPRESSION
                .matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(expressions.getValue(found.group(1), String.class)));
    }
}
