package com.jitrace.app.web.console.catalogue;

import com.jitrace.app.goods.translation.BrandPhrase;
import com.jitrace.app.goods.translation.PhraseTranslationService;
import com.jitrace.app.web.console.form.ListMessages;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.console.list.RowSource;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The brand's translations of its other texts, on the page of the brand. */
@Named
@RequestScoped
public class PhrasesBean {
    private String original = "";
    private String language = "";
    private String translation = "";

    private final PhraseTranslationService phraseTranslationService;
    private final ListMessages messages;
    private final PageAddress pageAddress;

    @Inject
    PhrasesBean(PhraseTranslationService phraseTranslationService, ListMessages messages, PageAddress pageAddress) {
        this.phraseTranslationService = phraseTranslationService;
        this.messages = messages;
        this.pageAddress = pageAddress;
    }

    public RowSource<BrandPhrase> rows() {
        return phraseTranslationService::page;
    }

    public @Nullable String save() {
        return messages.tell(
                pageAddress.again(),
                "translation.saved",
                phraseTranslationService.keep(new BrandPhrase(original, language, translation)));
    }

    public @Nullable String remove(String id) {
        phraseTranslationService.remove(id);
        return messages.tell(pageAddress.again(), "translation.saved", List.of());
    }

    public String getOriginal() {
        return original;
    }

    public void setOriginal(@Nullable String original) {
        this.original = original == null ? "" : original;
    }

    public String getLanguage() {
        return language;
    }

    public void setLanguage(@Nullable String language) {
        this.language = language == null ? "" : language;
    }

    public String getTranslation() {
        return translation;
    }

    public void setTranslation(@Nullable String translation) {
        this.translation = translation == null ? "" : translation;
    }
}
