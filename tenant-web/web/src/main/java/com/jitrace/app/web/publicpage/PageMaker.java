package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.page.BrandContent;
import com.jitrace.app.consumer.page.ReadingBrandContent;
import com.jitrace.app.consumer.verification.AskingPacks;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.passport.reading.PartPassports;
import com.jitrace.app.passport.reading.ReadingPassports;
import com.jitrace.app.web.template.Templates;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Combines a verdict, the brand's own text, its shops and the sections of industry packs into a page. */
@ApplicationScoped
class PageMaker {
    private final AskingPacks packs;
    private final ReadingBrandContent brands;
    private final Templates templates;
    private final ReadingPassports passports;
    private final PartPassports partPassports;

    @Inject
    PageMaker(
            AskingPacks packs,
            ReadingBrandContent brands,
            Templates templates,
            ReadingPassports passports,
            PartPassports partPassports) {
        this.partPassports = partPassports;
        this.packs = packs;
        this.brands = brands;
        this.templates = templates;
        this.passports = passports;
    }

    ItemPage page(Verdict verdict, PageRequest asked, List<Locale> languages) {
        return new ItemPage(
                verdict,
                asked,
                packs.content(verdict, asked.language(), languages)
                        .withPassports(
                                verdict.item().flatMap(passports::pageOf),
                                verdict.item()
                                        .filter(item -> !verdict.inside().isEmpty())
                                        .map(partPassports::of)
                                        .orElse(Map.of())),
                brands.of(verdict, asked.text()),
                asked.map() ? brands.lastPosition(verdict) : Optional.empty());
    }

    /** The page of a sample, with what the signed-in brand has typed. */
    ItemPage preview(OrganisationId brand, Verdict sample, PageRequest asked, BrandContent content) {
        return new ItemPage(
                sample,
                asked,
                packs.preview(brand, sample, asked.address().gtin().orElse(""), asked.language()),
                sample.brand().isEmpty() ? BrandContent.NONE : content);
    }

    private static boolean isScanned(ItemPage page, HttpServletRequest request) {
        return HiddenCodeCookies.scanned(request, page.code()).isPresent();
    }

    /** The page on which an item's buyer uses its hidden code. */
    void answer(ItemPage page, HiddenCodeForm.Attempt attempt, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        templates.answer(
                "voucher.jte",
                Map.of("page", page, "attempt", attempt, "scanned", isScanned(page, request)),
                request,
                response);
    }

    void answer(ItemPage page, HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.setHeader("Content-Language", page.text().language().tag());
        templates.answer("item.jte", Map.of("page", page, "scanned", isScanned(page, request)), request, response);
    }
}
