package com.jitrace.app.web.sdk;

import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.security.HttpRefusal;
import com.jitrace.app.web.security.Problem;
import com.jitrace.app.web.security.ProblemWriter;
import com.jitrace.app.web.security.WebSettings;
import com.jitrace.app.web.template.Templates;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Serves the SDK's page, its files and the template to anyone. */
@WebServlet("/sdk/*")
public class SdkServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;
    private static final String TEMPLATE = "pack-template.zip";
    private static final Problem WRONG_ID = new Problem(
            400,
            "PACK_ID",
            "Invalid pack id",
            "An id has 2 to 31 lower-case letters, digits and hyphens, and begins with a letter.");

    private final transient Map<String, byte[]> files = SdkArchive.read("files.zip");
    private final transient IndustryPackProjectTemplate template = new IndustryPackProjectTemplate();

    @Inject
    private transient WebSettings settings;

    @Inject
    private transient Templates templates;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String path = Objects.requireNonNullElse(request.getPathInfo(), "/").substring(1);
        byte[] file = files.get(path);
        if (file != null) {
            send(file, path.endsWith(".jar") ? "application/java-archive" : "text/plain;charset=UTF-8", response);
        } else if (path.equals(TEMPLATE)) {
            sendTemplate(request, response);
        } else if (path.isEmpty()) {
            sendPage(request, response);
        } else {
            ProblemWriter.answer(request, response, HttpRefusal.of(Problem.of(404)));
        }
    }

    private void sendTemplate(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String id = Objects.requireNonNullElse(request.getParameter("id"), IndustryPackProjectTemplate.SAMPLE_ID);
        if (id.matches(IndustryPackProjectTemplate.ID_PATTERN)) {
            send(template.zip(id, settings.baseUrl()), "application/zip", response);
        } else {
            ProblemWriter.answer(request, response, HttpRefusal.of(WRONG_ID));
        }
    }

    private void sendPage(HttpServletRequest request, HttpServletResponse response) throws IOException {
        Language language = Language.choose(
                Optional.ofNullable(request.getParameter("lang")),
                Optional.ofNullable(request.getHeader("Accept-Language")));
        List<String> artifacts = files.keySet().stream()
                .filter(path -> path.matches("maven/.*\\.(jar|pom)"))
                .toList();
        templates.answer(
                "sdk.jte",
                Map.of(
                        "text",
                        Texts.in(language),
                        "idPattern",
                        IndustryPackProjectTemplate.ID_PATTERN,
                        "repository",
                        settings.baseUrl() + "/sdk/maven",
                        "artifacts",
                        artifacts),
                request,
                response);
    }

    private static void send(byte[] content, String mediaType, HttpServletResponse response) throws IOException {
        response.setContentType(mediaType);
        response.setContentLength(content.length);
        response.getOutputStream().write(content);
    }
}
