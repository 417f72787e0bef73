package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.verification.VerdictService;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.passport.format.DppJson;
import com.jitrace.app.passport.reading.PassportReadResult;
import com.jitrace.app.passport.reading.PassportTranslator;
import com.jitrace.app.passport.reading.PublicPassportService;
import com.jitrace.app.passport.subject.PassportGranularity;
import com.jitrace.app.passport.version.Passport;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.template.Templates;
import jakarta.inject.Inject;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Answers a passport's address with a page without script, or with its JSON. An access key comes by POST, so that no address or log has it. */
@WebServlet("/passport/*")
public class PassportServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    private final transient PublicPassportService publicPassportService;
    private final transient ProofOfWorkGuard proofOfWorkGuard;
    private final transient Templates templates;
    private final transient BaseUrl base;
    private final transient PassportTranslator passportTranslator;
    private final transient VerdictService verdictService;
    private final transient ItemPageBuilder itemPageBuilder;

    @Inject
    public PassportServlet(
            PublicPassportService publicPassportService,
            ProofOfWorkGuard proofOfWorkGuard,
            Templates templates,
            BaseUrl base,
            PassportTranslator passportTranslator,
            VerdictService verdictService,
            ItemPageBuilder itemPageBuilder) {
        this.verdictService = verdictService;
        this.itemPageBuilder = itemPageBuilder;
        this.passportTranslator = passportTranslator;
        this.publicPassportService = publicPassportService;
        this.proofOfWorkGuard = proofOfWorkGuard;
        this.templates = templates;
        this.base = base;
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        answer(request, response, "");
    }

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        answer(
                request,
                response,
                Objects.requireNonNullElse(request.getParameter("key"), "").strip());
    }

    private void answer(HttpServletRequest request, HttpServletResponse response, String key)
            throws IOException, ServletException {
        long at = Optional.ofNullable(request.getParameter("at"))
                .filter(digits -> digits.matches("[0-9]{1,18}"))
                .map(Long::valueOf)
                .orElse(PublicPassportService.NEWEST);
        Texts texts = ItemServlet.texts(request);
        response.setHeader("Vary", "Accept, Accept-Language");
        switch (publicPassportService.read(request.getRequestURI(), at, key)) {
            case PassportReadResult.Shown shown ->
                show(request, response, page(shown.passport(), request, at, key, false));
            case PassportReadResult.KeyRefused refused -> {
                response.setStatus(HttpServletResponse.SC_FORBIDDEN);
                show(request, response, page(refused.publicShare(), request, at, "", true));
            }
            case PassportReadResult.UnknownCode unknown -> {
                if (!proofOfWorkGuard.turnedAway(
                        request, response, new ItemPageAddress(Optional.empty(), unknown.code()))) {
                    notFound(request, response, texts);
                }
            }
            case PassportReadResult.NoPassport none -> notFound(request, response, texts);
        }
    }

    private PassportPage page(Passport passport, HttpServletRequest request, long at, String key, boolean keyRefused) {
        Texts texts = ItemServlet.texts(request);
        return new PassportPage(
                passport,
                ItemPageAddress.ofPath(passport.subject().identifier().path())
                        .filter(any -> passport.subject().granularity() == PassportGranularity.ITEM)
                        .filter(any -> !ItemServlet.wantsJson(request))
                        .map(address -> itemPage(address, request)),
                publicPassportService.history(passport),
                texts,
                passportTranslator.of(passport, texts.language()),
                at,
                key,
                keyRefused);
    }

    /** Reading a passport is no check of its item, so none is counted. */
    private ItemPage itemPage(ItemPageAddress address, HttpServletRequest request) {
        return itemPageBuilder.page(
                verdictService
                        .verifyToProve(address.gtin(), address.serial(), CheckLocation.NONE)
                        .verdict(),
                ItemPageParameters.of(address, base.value(), ItemServlet.texts(request), any -> null),
                request);
    }

    private void show(HttpServletRequest request, HttpServletResponse response, PassportPage page) throws IOException {
        if (ItemServlet.wantsJson(request)) {
            response.setContentType("application/json");
            response.getOutputStream()
                    .write(new DppJson(page.passport(), base)
                            .compressed()
                            .toString()
                            .getBytes(StandardCharsets.UTF_8));
        } else {
            templates.answer("passport.jte", Map.of("text", page.texts(), "pages", List.of(page)), request, response);
        }
    }

    private void notFound(HttpServletRequest request, HttpServletResponse response, Texts texts) throws IOException {
        response.setStatus(HttpServletResponse.SC_NOT_FOUND);
        templates.answer("passport.jte", Map.of("text", texts, "pages", List.of()), request, response);
    }
}
