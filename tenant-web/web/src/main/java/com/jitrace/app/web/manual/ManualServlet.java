package com.jitrace.app.web.manual;

import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.security.HttpRefusal;
import com.jitrace.app.web.security.Problem;
import com.jitrace.app.web.security.ProblemWriter;
import com.jitrace.app.web.template.Templates;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** Serves the manual to anyone, under the paths that it has in the repository. */
@WebServlet("/manual/*")
public class ManualServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;
    private static final Pattern FILE = Pattern.compile("/[\\w/-]+\\.(md|png|json|mjs|ts)");

    private final transient Map<String, ManualPage> pages = new ConcurrentHashMap<>();
    private final transient Templates templates;

    @Inject
    public ManualServlet(Templates templates) {
        this.templates = templates;
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String path = Objects.requireNonNullElse(request.getPathInfo(), "/");
        Optional<URL> file = find(path);
        if (path.equals("/")) {
            response.setStatus(HttpServletResponse.SC_SEE_OTHER);
            response.setHeader("Location", ManualTopics.INDEX);
        } else if (file.isEmpty()) {
            ProblemWriter.answer(request, response, HttpRefusal.of(Problem.of(404)));
        } else if (path.endsWith(".md")) {
            ManualPage page = pages.computeIfAbsent(path, absent -> render(path, file.get()));
            Texts text = Texts.in(path.startsWith("/docs/zh/") ? Language.CHINESE : Language.ENGLISH);
            templates.answer(
                    "manual.jte", Map.of("text", text, "title", page.title(), "html", page.html()), request, response);
        } else {
            response.setContentType(path.endsWith(".png") ? "image/png" : "text/plain;charset=UTF-8");
            response.getOutputStream().write(read(file.get()));
        }
    }

    private static ManualPage render(String path, URL file) {
        return ManualPage.of(
                new String(read(file), StandardCharsets.UTF_8),
                link -> find(URI.create(path).resolve(link).getPath()).isPresent());
    }

    private static Optional<URL> find(String path) {
        return Optional.of(path)
                .filter(FILE.asMatchPredicate())
                .map(file -> ManualServlet.class.getResource("files" + file));
    }

    private static byte[] read(URL file) {
        try (InputStream in = file.openStream()) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(file + " cannot be read", e);
        }
    }
}
