package com.jitrace.app.web.template;

import com.jitrace.app.governance.filing.DomainIcpFiling;
import com.jitrace.app.sync.chainstatus.PublicChainFacts;
import com.jitrace.app.web.security.SecurityFilter;
import gg.jte.Content;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Base64;
import java.util.List;

/** What a template needs from the server for one answer. */
public final class TemplateContext {
    private final HttpServletRequest request;
    private final StaticFiles files;
    private final PublicChainFacts chain;
    private final PageLegalRequirements pageLegalRequirements;
    private final boolean chainClosed;
    private final TemplateFragmentCache fragments;

    TemplateContext(
            HttpServletRequest request,
            StaticFiles files,
            PublicChainFacts chain,
            PageLegalRequirements pageLegalRequirements,
            boolean chainClosed,
            TemplateFragmentCache fragments) {
        this.fragments = fragments;
        this.chainClosed = chainClosed;
        this.pageLegalRequirements = pageLegalRequirements;
        this.request = request;
        this.files = files;
        this.chain = chain;
    }

    /** A part of the page that depends on nothing but this value, and so is rendered once for equal values. */
    public Content fragment(String template, Record value) {
        return fragments.get(template, value);
    }

    public String nonce() {
        return (String) request.getAttribute(SecurityFilter.NONCE);
    }

    /** The style sheet. It is written into the page, because a second request takes long in a slow network. */
    public String styles() {
        return files.styles(request.getServletContext(), "public.css");
    }

    /** The hash of the genesis document, whose validators must have signed. */
    public String genesis() {
        return chain.chainId();
    }

    public boolean hasOneValidator() {
        return chain.hasOneValidator();
    }

    public boolean isChainClosed() {
        return chainClosed;
    }

    public List<DomainIcpFiling.FooterLine> filings() {
        return pageLegalRequirements.filings(request);
    }

    public boolean showsMaps() {
        return pageLegalRequirements.showsMaps();
    }

    /** SHA-256 of a file below /static, 64 hex digits. */
    public String hash(String file) {
        return files.hash(request.getServletContext(), file).hex();
    }

    /** The same hash in the form of an integrity attribute. */
    public String integrity(String file) {
        return "sha256-"
                + Base64.getEncoder()
                        .encodeToString(
                                files.hash(request.getServletContext(), file).bytes());
    }
}
