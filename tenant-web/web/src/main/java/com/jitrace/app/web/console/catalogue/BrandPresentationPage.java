package com.jitrace.app.web.console.catalogue;

import com.jitrace.app.goods.catalogue.BrandAppearance;
import com.jitrace.app.goods.catalogue.BrandColour;
import com.jitrace.app.goods.catalogue.BrandPresentationService;
import com.jitrace.app.goods.catalogue.BrandText;
import com.jitrace.app.goods.catalogue.ItemPageBlock;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Edits how the pages of the brand's items look, and its text in the language of {@code ?tab=}, with a preview of every state. */
@Named
@RequestScoped
public class BrandPresentationPage {
    private static final List<String> STATES = List.of(
            "MATCH",
            "OPEN",
            "REPEATED",
            "MISMATCH",
            "OPENED",
            "SOLD",
            "RECALLED",
            "NOT_RELEASED",
            "CANCELLED",
            "RETIRED",
            "UNKNOWN",
            "MISTYPED",
            "UNAVAILABLE");

    private final BrandPresentationService brandPresentationService;
    private final ConsolePageContext consolePageContext;
    private final List<String> order = new ArrayList<>();
    private String greeting = "";
    private String care = "";
    private String link = "";
    private String colour = "";
    private String accent = "";
    private boolean territoryHidden;

    @Inject
    BrandPresentationPage(BrandPresentationService brandPresentationService, ConsolePageContext consolePageContext) {
        this.brandPresentationService = brandPresentationService;
        this.consolePageContext = consolePageContext;
    }

    @PostConstruct
    void begin() {
        BrandText text = brandPresentationService.all().getOrDefault(language().tag(), BrandText.NONE);
        greeting = text.greeting();
        care = text.care();
        link = text.link();
        BrandAppearance look = brandPresentationService.look();
        colour = look.colour().hex();
        accent = look.accent().hex();
        territoryHidden = brandPresentationService.hidesTerritories();
        look.blocks().forEach(block -> order.add(block.name()));
    }

    public Language language() {
        return Language.ofTag(consolePageContext.parameter("tab"))
                .orElse(consolePageContext.text().language());
    }

    /** The languages that have a text. */
    public List<Language> written() {
        return brandPresentationService.all().entrySet().stream()
                .filter(one -> !one.getValue().isEmpty())
                .map(one -> new Language(one.getKey()))
                .toList();
    }

    public List<ItemPageBlock> blocks() {
        return List.of(ItemPageBlock.values());
    }

    public record Choice(String id, String label) {}

    /** The states of an item's page for the preview. */
    public List<Choice> states() {
        return STATES.stream()
                .map(state -> new Choice(state, consolePageContext.say("verdict." + state + ".label")))
                .toList();
    }

    public @Nullable String save() {
        if (BrandColour.read(colour).isEmpty() || BrandColour.read(accent).isEmpty()) {
            return consolePageContext.refuse(consolePageContext.say("brand-page.colour-bad"));
        }
        List<String> faults =
                brandPresentationService.keep(Map.of(language().tag(), new BrandText(greeting, care, link)));
        if (!faults.isEmpty()) {
            faults.forEach(fault -> consolePageContext.refuse(consolePageContext.say(fault, BrandText.CHARACTERS_MAX)));
            return null;
        }
        brandPresentationService.keep(brandPresentationService.look().with(colour, accent, String.join(",", order)));
        brandPresentationService.hideTerritories(territoryHidden);
        return consolePageContext.go("brand?tab=" + language().tag(), "brand-page.saved");
    }

    public List<String> getOrder() {
        return order;
    }

    public boolean isTerritoryHidden() {
        return territoryHidden;
    }

    public void setTerritoryHidden(boolean territoryHidden) {
        this.territoryHidden = territoryHidden;
    }

    public String getGreeting() {
        return greeting;
    }

    public void setGreeting(@Nullable String greeting) {
        this.greeting = greeting == null ? "" : greeting;
    }

    public String getCare() {
        return care;
    }

    public void setCare(@Nullable String care) {
        this.care = care == null ? "" : care;
    }

    public String getLink() {
        return link;
    }

    public void setLink(@Nullable String link) {
        this.link = link == null ? "" : link;
    }

    public String getColour() {
        return colour;
    }

    public void setColour(@Nullable String colour) {
        this.colour = colour == null ? "" : colour;
    }

    public String getAccent() {
        return accent;
    }

    public void setAccent(@Nullable String accent) {
        this.accent = accent == null ? "" : accent;
    }
}
