package com.jitrace.app.web.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.rules.CompiledClasses;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import jakarta.servlet.annotation.WebServlet;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.HttpMethod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Every page, servlet and REST method must be in {@code isolation-matrix.csv}, with the permitted callers and the owner of its data. A missing entry
 * fails the build, and so does an entry without a page.
 */
class IsolationMatrixTest {
    private static final Path MATRIX = Path.of("src/test/resources/isolation-matrix.csv");
    private static final Path WEBAPP = Path.of("src/main/webapp");
    private static final Set<String> WHO = Set.of(
            "ANYONE",
            "SIGNED_IN",
            "OPERATOR",
            "BRAND_ADMIN",
            "BRAND_USER",
            "DISTRIBUTOR",
            "SUPPLIER",
            "CLERK",
            "AUDITOR",
            "SALESPERSON");
    private static final Set<String> WHOSE = Set.of("none", "public", "own", "own-and-partners", "platform");

    @Test
    void everythingThatAnswersStandsInTheMatrixAndNothingElseDoes() throws IOException {
        Set<String> built = new TreeSet<>(pages());
        built.addAll(servlets());
        built.addAll(resources(CompiledClasses.ofThisModule()).keySet());
        Set<String> listed =
                lines().stream().map(line -> line[1] + " " + line[0]).collect(Collectors.toCollection(TreeSet::new));
        assertThat(listed).isEqualTo(built);
    }

    @Test
    void everyLineSaysWhoMayAskAndWhoseDataItShows() throws IOException {
        for (String[] line : lines()) {
            assertThat(line).as(String.join(",", line)).hasSize(4);
            assertThat(WHO).as(line[0]).containsAll(List.of(line[2].split(" ")));
            assertThat(WHOSE).as(line[0]).contains(line[3]);
        }
    }

    /** Roles stand in the code; the column "who" repeats them for readers of the file. */
    @Test
    void whoMayAskIsWhatTheCodeSays() throws IOException {
        Map<String, Set<Role>> allowed = new HashMap<>();
        PageAccess.PAGES.forEach((page, roles) -> {
            allowed.put("PAGE " + page, roles);
            allowed.put("SERVLET " + page, roles);
        });
        resources(CompiledClasses.ofThisModule()).forEach((resource, method) -> allowed.put(resource, roles(method)));
        String written = Files.readString(MATRIX);
        String generated =
                written.lines().map(line -> withWho(line, allowed)).collect(Collectors.joining("\n", "", "\n"));
        Path right = Path.of("target/isolation-matrix.csv");
        Files.writeString(right, generated);
        assertThat(written).as("copy " + right + " to " + MATRIX).isEqualTo(generated);
    }

    private static String withWho(String line, Map<String, Set<Role>> allowed) {
        String[] cells = line.split(",", -1);
        Set<Role> roles = allowed.get(cells[1] + " " + cells[0]);
        return roles == null ? line : String.join(",", cells[0], cells[1], who(roles), cells[3]);
    }

    private static Set<Role> roles(JavaMethod method) {
        return method.tryGetAnnotationOfType(Allowed.class)
                .or(() -> method.getOwner().tryGetAnnotationOfType(Allowed.class))
                .map(allowed -> Set.of(allowed.value()))
                .orElse(Set.of());
    }

    private static String who(Set<Role> roles) {
        if (roles.isEmpty()) {
            return "ANYONE";
        }
        return roles.size() == Role.values().length
                ? "SIGNED_IN"
                : roles.stream().sorted().map(Enum::name).collect(Collectors.joining(" "));
    }

    @Test
    void aResourceMethodThatIsNotListedIsFound() {
        assertThat(resources(new ClassFileImporter().importClasses(Unlisted.class, SomeApplication.class))
                        .keySet())
                .containsExactly("GET /api/v9/unlisted/{id}");
    }

    @ApplicationPath("/api/v9")
    static class SomeApplication extends jakarta.ws.rs.core.Application {}

    @jakarta.ws.rs.Path("unlisted")
    static class Unlisted {
        @jakarta.ws.rs.GET
        @jakarta.ws.rs.Path("{id}")
        public String read() {
            return "";
        }
    }

    private static List<String[]> lines() throws IOException {
        return Files.readAllLines(MATRIX).stream()
                .skip(1)
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> line.split(",", -1))
                .toList();
    }

    private static Set<String> pages() throws IOException {
        try (Stream<Path> files = Files.walk(WEBAPP)) {
            return files.filter(file -> file.toString().endsWith(".xhtml"))
                    .map(file -> "/" + WEBAPP.relativize(file))
                    .filter(path -> !path.startsWith("/WEB-INF/"))
                    .map(path -> "PAGE " + path)
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }

    private static Set<String> servlets() throws IOException {
        Set<String> found = new TreeSet<>();
        Matcher mapping = Pattern.compile("<servlet-mapping>.*?<url-pattern>(.*?)</url-pattern>", Pattern.DOTALL)
                .matcher(Files.readString(WEBAPP.resolve("WEB-INF/web.xml")));
        while (mapping.find()) {
            found.add("SERVLET " + mapping.group(1));
        }
        for (JavaClass c : CompiledClasses.ofThisModule()) {
            if (c.isAnnotatedWith(WebServlet.class)) {
                WebServlet servlet = c.getAnnotationOfType(WebServlet.class);
                Stream.concat(Arrays.stream(servlet.value()), Arrays.stream(servlet.urlPatterns()))
                        .forEach(pattern -> found.add("SERVLET " + pattern));
            }
        }
        return found;
    }

    private static Map<String, JavaMethod> resources(JavaClasses classes) {
        String root = classes.stream()
                .filter(c -> c.isAnnotatedWith(ApplicationPath.class))
                .map(c -> c.getAnnotationOfType(ApplicationPath.class).value())
                .findFirst()
                .orElse("");
        Map<String, JavaMethod> found = new TreeMap<>();
        for (JavaClass c : classes) {
            for (JavaMethod method : c.getMethods()) {
                verb(method).ifPresent(verb -> found.put(verb + " " + path(root, c, method), method));
            }
        }
        return found;
    }

    private static java.util.Optional<String> verb(JavaMethod method) {
        return method.getAnnotations().stream()
                .filter(a -> a.getRawType().isAnnotatedWith(HttpMethod.class))
                .map(a -> a.getRawType().getSimpleName())
                .findFirst();
    }

    private static String path(String root, JavaClass c, JavaMethod method) {
        String onClass = c.isAnnotatedWith(jakarta.ws.rs.Path.class)
                ? c.getAnnotationOfType(jakarta.ws.rs.Path.class).value()
                : "";
        String onMethod = method.isAnnotatedWith(jakarta.ws.rs.Path.class)
                ? method.getAnnotationOfType(jakarta.ws.rs.Path.class).value()
                : "";
        return ("/" + root + "/" + onClass + "/" + onMethod)
                .replaceAll("/+", "/")
                .replaceAll("(?<=.)/$", "");
    }
}
