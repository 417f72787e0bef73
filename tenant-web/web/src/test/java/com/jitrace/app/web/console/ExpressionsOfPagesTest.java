package com.jitrace.app.web.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.rules.CompiledClasses;
import com.tngtech.archunit.core.domain.JavaClass;
import jakarta.inject.Named;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jsoup.Jsoup;
import org.jsoup.parser.Parser;
import org.junit.jupiter.api.Test;

/** Pages call methods by name: a renamed one would only be missed by a person who opens the page. */
class ExpressionsOfPagesTest {
    private static final Path PAGES = Path.of("src/main/webapp");
    private static final Pattern EXPRESSION = Pattern.compile("#\\{[^}]*}");
    private static final Pattern NAME = Pattern.compile("(?<![\\w.])(?!(and|or|not|empty|eq|ne|gt|lt)\\b)[a-z]\\w*");
    private static final Pattern CALL = Pattern.compile("(?<![\\w.'])(\\w+)\\.(\\w+)");

    @Test
    void everyMethodThatAPageCallsOnItsBeanIsThere() throws IOException {
        Map<String, JavaClass> beans = beans();
        Set<String> missing = new TreeSet<>();
        int calls = 0;
        for (Path page : pages()) {
            Matcher expressions = EXPRESSION.matcher(Files.readString(page));
            while (expressions.find()) {
                Matcher call = CALL.matcher(expressions.group());
                while (call.find()) {
                    JavaClass bean = beans.get(call.group(1));
                    calls += bean == null ? 0 : 1;
                    if (bean != null && !has(bean, call.group(2))) {
                        missing.add(page.getFileName() + ": " + call.group());
                    }
                }
            }
        }
        assertThat(missing).isEmpty();
        assertThat(calls).isPositive();
    }

    /** The job that exports a list has none of the page's variables. */
    @Test
    void theRowsAndValuesOfAListNameOnlyBeansAndTheRow() throws IOException {
        Set<String> names = new TreeSet<>();
        for (Path page : pages()) {
            Jsoup.parse(Files.readString(page), Parser.xmlParser()).select("j|list, j|list j|column[value]").stream()
                    .flatMap(tag ->
                            Stream.of("rows", "value", "title", "rendered").map(tag::attr))
                    .flatMap(text -> EXPRESSION.matcher(text).results())
                    .flatMap(expression -> NAME.matcher(expression.group().replaceAll("'[^']*'", ""))
                            .results())
                    .forEach(name -> names.add(name.group()));
        }
        names.removeAll(beans().keySet());

        assertThat(names).containsExactly("row");
    }

    private static Map<String, JavaClass> beans() {
        return CompiledClasses.ofThisModule().stream()
                .filter(type -> type.isAnnotatedWith(Named.class))
                .collect(Collectors.toMap(ExpressionsOfPagesTest::name, type -> type));
    }

    private static Set<Path> pages() throws IOException {
        try (Stream<Path> files = Files.walk(PAGES)) {
            return files.filter(file -> file.toString().endsWith(".xhtml")).collect(Collectors.toSet());
        }
    }

    private static String name(JavaClass type) {
        String given = type.getAnnotationOfType(Named.class).value();
        String simple = type.getSimpleName();
        return given.isEmpty() ? simple.substring(0, 1).toLowerCase(Locale.ROOT) + simple.substring(1) : given;
    }

    private static boolean has(JavaClass bean, String member) {
        String property = member.substring(0, 1).toUpperCase(Locale.ROOT) + member.substring(1);
        return bean.getAllMethods().stream()
                .anyMatch(method -> Set.of(member, "get" + property, "is" + property, "set" + property)
                        .contains(method.getName()));
    }
}
