package com.jitrace.app.web.console.label;

import com.jitrace.app.goods.label.LabelDesign;
import com.jitrace.app.goods.label.LabelDesignService;
import com.jitrace.app.goods.label.LabelPaper;
import com.jitrace.app.goods.label.LabelPreviewService;
import com.jitrace.app.goods.label.Symbology;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.console.form.SaveResultMessages;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists a brand's label designs, and edits the one of {@code ?id=} or a new one. */
@Named
@RequestScoped
public class LabelDesignsPage {
    private String name = "";
    private String stock = "";
    private String width = "";
    private String height = "";
    private String dpi = "";
    private String symbol = "";
    private String english = "";
    private String chinese = "";
    private String language = "";
    private final Map<String, Boolean> parts = new HashMap<>();
    private List<LabelDesignService.Saved> all = List.of();
    private final Map<LabelDesign, LabelPreview> previews = new HashMap<>();
    private final LabelDesignService labelDesignService;
    private final LabelPreviewService labelPreviewService;
    private final SaveResultMessages saveResultMessages;
    private final ConsolePageContext consolePageContext;

    @Inject
    LabelDesignsPage(
            LabelDesignService labelDesignService,
            LabelPreviewService labelPreviewService,
            SaveResultMessages saveResultMessages,
            ConsolePageContext consolePageContext) {
        this.labelDesignService = labelDesignService;
        this.labelPreviewService = labelPreviewService;
        this.saveResultMessages = saveResultMessages;
        this.consolePageContext = consolePageContext;
    }

    @PostConstruct
    void load() {
        all = labelDesignService.all();
        LabelDesign design =
                labelDesignService.find(consolePageContext.parameter("id")).orElse(LabelDesign.STANDARD);
        name = design.name();
        stock = design.stock().name();
        width = String.valueOf(design.width());
        height = String.valueOf(design.height());
        dpi = String.valueOf(design.dpi());
        symbol = design.symbol().name();
        english = design.english();
        chinese = design.chinese();
        language = design.language().map(Language::tag).orElse("");
        Stream.of(LabelDesign.LabelPart.values()).forEach(part -> parts.put(part.name(), design.has(part)));
    }

    public List<LabelDesignService.Saved> all() {
        return all;
    }

    public String size(LabelDesign design) {
        return LabelPreview.size(design, consolePageContext.text());
    }

    public List<String> stocks() {
        return Stream.of(LabelPaper.values()).map(LabelPaper::name).toList();
    }

    public List<String> symbols() {
        return Stream.of(Symbology.values()).map(Symbology::name).toList();
    }

    /** Of the form as it is filled in now. */
    public LabelPreview preview() {
        return previews.computeIfAbsent(
                typed(),
                design -> LabelPreview.of(design, labelPreviewService.ofSample(design), consolePageContext.text()));
    }

    public @Nullable String save() {
        return switch (labelDesignService.save(consolePageContext.parameter("id"), typed())) {
            case LabelDesignService.Saved saved -> consolePageContext.go("designs?id=" + saved.id(), "labels.saved");
            case LabelDesignService.NotSaved not -> saveResultMessages.refuse(not.faults());
        };
    }

    public String delete() {
        return consolePageContext.go(
                "designs",
                labelDesignService.delete(consolePageContext.parameter("id"))
                        ? "labels.deleted"
                        : "labels.design-unknown");
    }

    private LabelDesign typed() {
        return new LabelDesign(
                        name,
                        LabelPaper.valueOf(stock),
                        FormNumberParser.of(width).orElse(LabelDesign.STANDARD.width()),
                        FormNumberParser.of(height).orElse(LabelDesign.STANDARD.height()),
                        FormNumberParser.of(dpi).orElse(0),
                        Symbology.valueOf(symbol),
                        Stream.of(LabelDesign.LabelPart.values())
                                .filter(part -> parts.getOrDefault(part.name(), false))
                                .collect(Collectors.toSet()),
                        english,
                        chinese)
                .in(Language.ofTag(language));
    }

    public Map<String, Boolean> getParts() {
        return parts;
    }

    public String getName() {
        return name;
    }

    public void setName(@Nullable String name) {
        this.name = name == null ? "" : name.strip();
    }

    public String getStock() {
        return stock;
    }

    public void setStock(@Nullable String stock) {
        this.stock = stock == null ? "" : stock.strip();
    }

    public String getWidth() {
        return width;
    }

    public void setWidth(@Nullable String width) {
        this.width = width == null ? "" : width.strip();
    }

    public String getHeight() {
        return height;
    }

    public void setHeight(@Nullable String height) {
        this.height = height == null ? "" : height.strip();
    }

    public String getDpi() {
        return dpi;
    }

    public void setDpi(@Nullable String dpi) {
        this.dpi = dpi == null ? "" : dpi.strip();
    }

    public String getSymbol() {
        return symbol;
    }

    public void setSymbol(@Nullable String symbol) {
        this.symbol = symbol == null ? "" : symbol.strip();
    }

    public String getEnglish() {
        return english;
    }

    public void setEnglish(@Nullable String english) {
        this.english = english == null ? "" : english.strip();
    }

    public String getChinese() {
        return chinese;
    }

    public void setChinese(@Nullable String chinese) {
        this.chinese = chinese == null ? "" : chinese.strip();
    }

    public String getLanguage() {
        return language;
    }

    public void setLanguage(@Nullable String language) {
        this.language = language == null ? "" : language;
    }
}
