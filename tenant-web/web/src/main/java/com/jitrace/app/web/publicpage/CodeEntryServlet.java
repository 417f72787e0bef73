package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.report.ProblemReportKind;
import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.governance.branddomain.ServedDomainCache;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.security.SecurityFilter;
import com.jitrace.app.web.security.address.AnonymousRateLimits;
import com.jitrace.app.web.security.address.ClientAddress;
import jakarta.inject.Inject;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Optional;

/** The start page with its field for a code, and the target of that field, which redirects to the code's page. */
@WebServlet({"", "/verify"})
public class CodeEntryServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;
    private static final String HIDDEN_CODE_TYPED = "hidden";

    /**
     * What the page says in place of a verdict.
     *
     * @param report the address of the form for it
     * @param record the address of the code's page, or ""
     */
    public record Remark(String colour, String headline, String advice, String report, String record) {}

    private final transient ForeignLinkDetector foreignLinkDetector;
    private final transient AnonymousRateLimits rateLimits;
    private final transient ThirdPartyCodeLookup thirdPartyCodeLookup;

    @Inject
    public CodeEntryServlet(
            ForeignLinkDetector foreignLinkDetector,
            AnonymousRateLimits rateLimits,
            ThirdPartyCodeLookup thirdPartyCodeLookup) {
        this.thirdPartyCodeLookup = thirdPartyCodeLookup;
        this.foreignLinkDetector = foreignLinkDetector;
        this.rateLimits = rateLimits;
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws ServletException, IOException {
        Language language = ItemServlet.chosen(request);
        String typed =
                Optional.ofNullable(request.getParameter("code")).orElse("").trim();
        Texts text = Texts.in(language);
        Optional<ThirdPartyCodeLookup.Lookup> adopted =
                thirdPartyCodeLookup.look(BrandDomainFilter.domainOf(request), typed);
        Optional<String> page = adopted.flatMap(ThirdPartyCodeLookup.Lookup::page);
        if (page.isEmpty() && CodeLookup.isHiddenCodeAlone(typed)) {
            // the advice gets an address without the hidden code, because a consumer may share it
            response.setStatus(HttpServletResponse.SC_SEE_OTHER);
            response.setHeader("Location", "/?" + HIDDEN_CODE_TYPED + "=1&lang=" + language.tag());
            return;
        }
        Optional<Remark> remark = page.isPresent()
                ? Optional.empty()
                : foreignLink(typed, request, text)
                        .or(() -> barcode(typed, text))
                        .or(() -> adopted.map(none -> withoutItem(none, typed, text)))
                        .or(() -> Optional.ofNullable(request.getParameter(HIDDEN_CODE_TYPED))
                                .map(any -> hiddenCodeAlone(text)));
        if (!typed.isEmpty() && remark.isEmpty()) {
            String path = page.orElseGet(() -> ItemPageAddress.ofTyped(typed)
                    .orElseGet(() -> noCode(typed))
                    .path());
            response.setStatus(HttpServletResponse.SC_SEE_OTHER);
            response.setHeader(
                    "Location", request.getParameter("lang") == null ? path : path + "?lang=" + language.tag());
            return;
        }
        request.setAttribute("text", text);
        remark.ifPresent(said -> request.setAttribute("remark", said));
        request.setAttribute(
                "brand",
                BrandDomainFilter.domainOf(request)
                        .map(ServedDomainCache.ServedDomain::brandName)
                        .orElse(""));

        request.setAttribute("nonce", request.getAttribute(SecurityFilter.NONCE));
        response.setHeader("Content-Language", language.tag());
        response.setHeader("Vary", "Accept-Language");
        request.getRequestDispatcher("/WEB-INF/consumer/start.xhtml").forward(request, response);
    }

    private Optional<Remark> foreignLink(String typed, HttpServletRequest request, Texts text) {
        Optional<ItemPageAddress> code = ItemPageAddress.ofTyped(typed);
        return foreignLinkDetector
                .examine(
                        typed,
                        request.getServerName(),
                        text.language(),
                        () -> rateLimits.report(ClientAddress.of(request)) == 0)
                .map(link -> new Remark(
                        "amber",
                        text.say("start.foreign.head", link.host()),
                        text.say("start.foreign.text")
                                + (link.reported() ? " " + text.say("start.foreign.reported") : ""),
                        report(code.orElseGet(() -> noCode(link.host())), ProblemReportKind.FOREIGN_LINK, text),
                        code.map(known -> known.path() + "?lang="
                                        + text.language().tag())
                                .orElse("")));
    }

    private static Remark withoutItem(ThirdPartyCodeLookup.Lookup none, String typed, Texts text) {
        String key = none.guessable() ? "verdict.UNKNOWN.guessable" : "verdict.UNKNOWN";
        return new Remark(
                none.guessable() ? "grey" : "red",
                text.say(key + ".head"),
                text.say(key + ".text", none.brand()),
                "/report" + noCode(typed).path() + "?lang=" + text.language().tag(),
                "");
    }

    private static Remark hiddenCodeAlone(Texts text) {
        return new Remark(
                "grey",
                text.say("start.hidden.head"),
                text.say("start.hidden.text"),
                report(noCode(""), ProblemReportKind.CODE_MISSING, text),
                "");
    }

    private static Optional<Remark> barcode(String typed, Texts text) {
        return Gtin.read(typed.replace(" ", ""))
                .map(gtin -> new Remark(
                        "grey",
                        text.say("start.barcode.head"),
                        text.say("start.barcode.text"),
                        report(
                                new ItemPageAddress(Optional.of(gtin.value()), "-"),
                                ProblemReportKind.CODE_MISSING,
                                text),
                        ""));
    }

    private static String report(ItemPageAddress code, ProblemReportKind kind, Texts text) {
        return "/report" + code.path() + "?kind=" + kind + "&lang="
                + text.language().tag();
    }

    /** An address for text that is no code, whose page explains the error. */
    private static ItemPageAddress noCode(String typed) {
        String shown = typed.replaceAll("[^\\p{L}\\p{N} ._-]+", " ").trim();
        String brief = shown.substring(0, Math.min(shown.length(), ItemPageAddress.SERIAL_CHARS_MAX));
        return new ItemPageAddress(Optional.empty(), brief.isBlank() ? "-" : brief);
    }
}
