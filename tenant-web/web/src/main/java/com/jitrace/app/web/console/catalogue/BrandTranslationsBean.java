package com.jitrace.app.web.console.catalogue;

import com.jitrace.app.goods.translation.PhraseTranslationService;
import com.jitrace.app.goods.translation.TranslatedBrandText;
import com.jitrace.app.web.console.form.SaveResultMessages;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.console.list.DatabasePagedListSource;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The brand's translations of its other texts, on the page of the brand. */
@Named
@RequestScoped
public class BrandTranslationsBean {
    private String original = "";
    private String language = "";
    private String translation = "";

    private final PhraseTranslationService phraseTranslationService;
    private final SaveResultMessages saveResultMessages;
    private final PageAddress pageAddress;

    @Inject
    BrandTranslationsBean(
            PhraseTranslationService phraseTranslationService,
            SaveResultMessages saveResultMessages,
            PageAddress pageAddress) {
        this.phraseTranslationService = phraseTranslationService;
        this.saveResultMessages = saveResultMessages;
        this.pageAddress = pageAddress;
    }

    public DatabasePagedListSource<TranslatedBrandText> rows() {
        return phraseTranslationService::page;
    }

    public @Nullable String save() {
        return saveResultMessages.tell(
                pageAddress.again(),
                "translation.saved",
                phraseTranslationService.keep(new TranslatedBrandText(original, language, translation)));
    }

    public @Nullable String remove(String id) {
        phraseTranslationService.remove(id);
        return saveResultMessages.tell(pageAddress.again(), "translation.saved", List.of());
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
