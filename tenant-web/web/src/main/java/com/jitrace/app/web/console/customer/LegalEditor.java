package com.jitrace.app.web.console.customer;

import com.jitrace.app.governance.legal.LegalKind;
import com.jitrace.app.governance.legal.LegalText;
import com.jitrace.app.governance.legal.PublishingLegalPages;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.console.form.ListMessages;
import com.jitrace.app.web.console.layout.Here;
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
    private final PublishingLegalPages pages;
    private final Here here;
    private final ListMessages messages;

    @Inject
    LegalEditor(PublishingLegalPages pages, Here here, ListMessages messages) {
        this.pages = pages;
        this.here = here;
        this.messages = messages;
    }

    public List<LegalEntry> entries() {
        List<LegalText> all = pages.all();
        return Stream.of(LegalKind.values())
                .flatMap(kind -> Language.CONSOLE.stream()
                        .map(language -> new LegalEntry(
                                kind.id(),
                                language,
                                !stored(all, kind, language).isEmpty())))
                .toList();
    }

    public LegalKind kind() {
        return here.choice("kind", LegalKind.TERMS);
    }

    public Language language() {
        return Language.named(here.text("tab")).orElse(Language.ENGLISH);
    }

    public @Nullable String save() {
        return messages.tell(
                "legal?kind=" + kind().id() + "&tab=" + language().tag(),
                "legal.saved",
                pages.publish(kind(), language(), getContent()));
    }

    private static String stored(List<LegalText> all, LegalKind kind, Language language) {
        return all.stream()
                .filter(one -> one.kind() == kind && one.language().equals(language))
                .map(LegalText::content)
                .findFirst()
                .orElse("");
    }

    public String getContent() {
        return content == null ? stored(pages.all(), kind(), language()) : content;
    }

    public void setContent(@Nullable String content) {
        this.content = content == null ? "" : content;
    }
}
