package com.jitrace.app.web.console.customer;

import com.jitrace.app.governance.legal.LegalPageKind;
import com.jitrace.app.governance.legal.LegalPageService;
import com.jitrace.app.governance.legal.LegalText;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.console.form.SaveResultMessages;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lets an operator write one legal page in one language; the address names both. */
@Named
@RequestScoped
public class LegalEditor {
    public record LegalEntry(String kind, Language language, boolean published) {}

    private @Nullable String content;
    private final LegalPageService legalPageService;
    private final PageAddress pageAddress;
    private final SaveResultMessages saveResultMessages;

    @Inject
    LegalEditor(LegalPageService legalPageService, PageAddress pageAddress, SaveResultMessages saveResultMessages) {
        this.legalPageService = legalPageService;
        this.pageAddress = pageAddress;
        this.saveResultMessages = saveResultMessages;
    }

    public List<LegalEntry> entries() {
        List<LegalText> all = legalPageService.all();
        return Stream.of(LegalPageKind.values())
                .flatMap(kind -> Language.CONSOLE.stream()
                        .map(language -> new LegalEntry(
                                kind.id(),
                                language,
                                !stored(all, kind, language).isEmpty())))
                .toList();
    }

    public LegalPageKind kind() {
        return pageAddress.choice("kind", LegalPageKind.TERMS);
    }

    public Language language() {
        return Language.named(pageAddress.text("tab")).orElse(Language.ENGLISH);
    }

    public @Nullable String save() {
        return saveResultMessages.tell(
                "legal?kind=" + kind().id() + "&tab=" + language().tag(),
                "legal.saved",
                legalPageService.publish(kind(), language(), getContent()));
    }

    private static String stored(List<LegalText> all, LegalPageKind kind, Language language) {
        return all.stream()
                .filter(one -> one.kind() == kind && one.language().equals(language))
                .map(LegalText::content)
                .findFirst()
                .orElse("");
    }

    public String getContent() {
        return content == null ? stored(legalPageService.all(), kind(), language()) : content;
    }

    public void setContent(@Nullable String content) {
        this.content = content == null ? "" : content;
    }
}
