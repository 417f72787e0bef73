package com.jitrace.app.web.publicpage.trust;

import com.jitrace.app.governance.legal.LegalPageKind;
import com.jitrace.app.governance.legal.LegalPageService;
import com.jitrace.app.governance.legal.LegalText;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.publicpage.ItemServlet;
import com.jitrace.app.web.template.Templates;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Shows a legal page of the operators, like {@code /legal/privacy}; {@code /legal/} lists them. */
@WebServlet("/legal/*")
public class LegalServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    private final transient LegalPageService legalPageService;
    private final transient Templates templates;

    @Inject
    public LegalServlet(LegalPageService legalPageService, Templates templates) {
        this.legalPageService = legalPageService;
        this.templates = templates;
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        Texts text = ItemServlet.consoleTexts(request);
        String id = Objects.requireNonNullElse(request.getPathInfo(), "/").substring(1);
        Optional<LegalText> page =
                LegalPageKind.withId(id).flatMap(kind -> legalPageService.find(kind, text.language()));
        response.setHeader("Vary", "Accept-Language");
        if (page.isEmpty() && !id.isEmpty()) {
            response.sendError(HttpServletResponse.SC_NOT_FOUND);
        } else if (page.isPresent() && page.get().isLink()) {
            response.setStatus(HttpServletResponse.SC_FOUND);
            response.setHeader("Location", page.get().content());
        } else {
            templates.answer(
                    "legal.jte",
                    Map.of(
                            "text",
                            text,
                            "title",
                            text.say(id.isEmpty() ? "m.legal" : "legal." + id),
                            "pages",
                            page.stream().toList()),
                    request,
                    response);
        }
    }
}
