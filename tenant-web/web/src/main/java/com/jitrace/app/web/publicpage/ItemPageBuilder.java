package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.page.BrandContent;
import com.jitrace.app.consumer.page.BrandContentReader;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictPackCaller;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.passport.reading.PartPassportFinder;
import com.jitrace.app.passport.reading.PublicPassportService;
import com.jitrace.app.web.template.Templates;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Combines a verdict, the brand's own text, its shops and the sections of industry packs into a page. */
@Dependent
class ItemPageBuilder {
    private final VerdictPackCaller verdictPackCaller;
    private final BrandContentReader brandContentReader;
    private final Templates templates;
    private final PublicPassportService publicPassportService;
    private final PartPassportFinder partPassportFinder;

    @Inject
    ItemPageBuilder(
            VerdictPackCaller verdictPackCaller,
            BrandContentReader brandContentReader,
            Templates templates,
            PublicPassportService publicPassportService,
            PartPassportFinder partPassportFinder) {
        this.partPassportFinder = partPassportFinder;
        this.verdictPackCaller = verdictPackCaller;
        this.brandContentReader = brandContentReader;
        this.templates = templates;
        this.publicPassportService = publicPassportService;
    }

    ItemPage page(Verdict verdict, ItemPageParameters asked, HttpServletRequest request) {
        return page(
                verdict,
                asked,
                ItemServlet.languages(request),
                HiddenCodeCookies.scanned(request, verdict.code()).isPresent());
    }

    ItemPage page(Verdict verdict, ItemPageParameters asked, List<Locale> languages, boolean capScanned) {
        return new ItemPage(
                verdict,
                asked,
                verdictPackCaller
                        .content(verdict, asked.language(), languages)
                        .withPassports(
                                verdict.item().flatMap(publicPassportService::pageOf),
                                verdict.item()
                                        .filter(item -> !verdict.inside().isEmpty())
                                        .map(partPassportFinder::of)
                                        .orElse(Map.of())),
                brandContentReader.of(verdict, asked.text()),
                brandContentReader.lastPosition(verdict),
                capScanned);
    }

    /** The page of a sample, with what the signed-in brand has typed. */
    ItemPage preview(OrganisationId brand, Verdict sample, ItemPageParameters asked, BrandContent content) {
        return new ItemPage(
                sample,
                asked,
                verdictPackCaller.preview(brand, sample, asked.address().gtin().orElse(""), asked.language()),
                sample.brand().isEmpty() ? BrandContent.NONE : content);
    }

    /** The page on which an item's buyer uses its hidden code. */
    void answer(ItemPage page, HiddenCodeForm.Attempt attempt, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        templates.answer("voucher.jte", Map.of("page", page, "attempt", attempt), request, response);
    }

    void answer(ItemPage page, HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.setHeader("Content-Language", page.text().language().tag());
        String ownReport = page.reportSentBy(request)
                .map(report -> report.statusLinkIn(page.text().language()))
                .orElse("");
        templates.answer("item.jte", Map.of("page", page, "ownReport", ownReport), request, response);
    }
}
