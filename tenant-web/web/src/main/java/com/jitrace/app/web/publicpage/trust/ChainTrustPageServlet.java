package com.jitrace.app.web.publicpage.trust;

import com.jitrace.app.consumer.checker.OfflineCheckerFiles;
import com.jitrace.app.governance.customer.PublicLicenceUsageService;
import com.jitrace.app.governance.legal.LegalPageKind;
import com.jitrace.app.governance.legal.LegalPageService;
import com.jitrace.app.sync.chainstatus.PublicChainFacts;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.publicpage.ItemServlet;
import com.jitrace.app.web.template.Templates;
import com.jitrace.chain.adapter.http.ChainHttpApi;
import com.jitrace.chain.merkle.Hash;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Tells a stranger whose keys sign the chain, and how to check it. */
@WebServlet("/trust/*")
public class ChainTrustPageServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    private final byte[] checker = OfflineCheckerFiles.program();
    private final byte[] javaChecker = OfflineCheckerFiles.read(OfflineCheckerFiles.JAVA_PROGRAM);
    private final String javaCheckerHash = Hash.over(javaChecker).hex();
    private final transient PublicChainFacts facts;
    private final transient PublicLicenceUsageService publicLicenceUsageService;
    private final transient LegalPageService legalPageService;
    private final transient ChainHttpApi chain;
    private final transient Templates templates;

    @Inject
    public ChainTrustPageServlet(
            PublicChainFacts facts,
            PublicLicenceUsageService publicLicenceUsageService,
            LegalPageService legalPageService,
            ChainHttpApi chain,
            Templates templates) {
        this.facts = facts;
        this.publicLicenceUsageService = publicLicenceUsageService;
        this.legalPageService = legalPageService;
        this.chain = chain;
        this.templates = templates;
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        switch (Objects.requireNonNullElse(request.getPathInfo(), "/").substring(1)) {
            case "" -> page(request, response);
            case OfflineCheckerFiles.PROGRAM -> send(checker, "text/javascript", response);
            case OfflineCheckerFiles.JAVA_PROGRAM -> send(javaChecker, "application/java-archive", response);
            default -> response.sendError(HttpServletResponse.SC_NOT_FOUND);
        }
    }

    private static void send(byte[] file, String type, HttpServletResponse response) throws IOException {
        response.setContentType(type);
        response.setContentLength(file.length);
        response.getOutputStream().write(file);
    }

    private void page(HttpServletRequest request, HttpServletResponse response) throws IOException {
        Texts text = ItemServlet.consoleTexts(request);
        int number = Optional.ofNullable(request.getParameter("page"))
                .filter(digits -> digits.matches("[0-9]{1,3}"))
                .map(Integer::valueOf)
                .orElse(0);
        ChainTrustPage page = new ChainTrustPage(
                facts.network(),
                facts.newestBlocks(),
                legalPageService.find(LegalPageKind.VALIDATORS, text.language()),
                chain.isClosed() ? Optional.empty() : Optional.of(publicLicenceUsageService.page(number)),
                number,
                Hash.over(checker).hex(),
                javaCheckerHash);
        response.setHeader("Vary", "Accept-Language");
        templates.answer("trust.jte", Map.of("text", text, "page", page), request, response);
    }
}
