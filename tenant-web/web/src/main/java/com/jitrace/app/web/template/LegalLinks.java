package com.jitrace.app.web.template;

import com.jitrace.app.governance.legal.LegalPageService;
import com.jitrace.app.text.Texts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;

/** The links to the operators' legal pages, for the footers of public pages. */
@Named
@ApplicationScoped
public class LegalLinks {
    public record LegalLink(String id, String address, String label) {}

    private final LegalPageService legalPageService;

    @Inject
    LegalLinks(LegalPageService legalPageService) {
        this.legalPageService = legalPageService;
    }

    public List<LegalLink> in(Texts text) {
        return legalPageService.kinds().stream()
                .map(kind -> new LegalLink(
                        kind.id(),
                        "/legal/" + kind.id() + "?lang=" + text.language().tag(),
                        text.say("legal." + kind.id())))
                .toList();
    }
}
