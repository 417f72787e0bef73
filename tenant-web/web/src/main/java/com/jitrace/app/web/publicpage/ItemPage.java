package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.verification.Samples;
import com.jitrace.app.consumer.verification.State;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.Wording;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.goods.catalogue.BrandColour;
import com.jitrace.app.goods.catalogue.BrandText;
import com.jitrace.app.goods.catalogue.PresentingBrand;
import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.goods.catalogue.Translation;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Minute;
import com.jitrace.app.text.Texts;
import com.jitrace.spi.ConsumerPanel;
import com.jitrace.spi.IndustryPack;
import com.jitrace.spi.PackTexts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The data of a verdict's page in one language, for the facelet. */
public final class ItemPage {
    private static final Map<Verdict.Answer, String> SIGNS =
            Map.of(Verdict.Answer.FITS, "✓", Verdict.Answer.DIFFERS, "✗", Verdict.Answer.NOT_CHECKED, "—");
    private static final Set<State> PLACE_MATTERS =
            Set.of(State.OPEN, State.MATCH, State.MISMATCH, State.SOLD, State.REPEATED);
    private static final Set<State> NOTHING_PROVED = Set.of(State.UNKNOWN, State.MISTYPED, State.UNAVAILABLE);
    private static final Set<String> LEAVES_THE_MAKER = Set.of("release", "commission");

    private final Verdict verdict;
    private final Texts text;
    private final Wording wording;
    private final PageRequest asked;
    private final ReaderPlaceForm place;
    private final List<IndustryPack> packs;
    private final Optional<PresentingBrand.Shown> words;
    private final BrandColour band;

    ItemPage(
            Verdict verdict,
            BrandColour band,
            PageRequest asked,
            List<IndustryPack> packs,
            Optional<PresentingBrand.Shown> words) {
        this.band = band;
        this.verdict = verdict;
        this.text = Texts.in(asked.language());
        this.wording = new Wording(verdict, text);
        this.asked = asked;
        this.place = new ReaderPlaceForm(asked);
        this.packs = List.copyOf(packs);
        this.words = words.filter(shown -> verdict.item().isPresent());
    }

    public record Line(String sign, String kind, String words) {}

    public record Fact(String label, String value) {}

    /** An event of the journey. */
    public record Stop(String what, String when, String where, String who, String remark) {}

    /** The panel of an industry pack. */
    public record Panel(String facelet, String stylesheet, Map<String, String> attributes, Map<String, String> msg) {}

    /** A picture for comparison: the full one, to which the product data refer by its hash, and its smaller version. */
    public record Shown(String address, String small, String words) {}

    /**
     * Pieces of one part number inside the item.
     *
     * @param warning about a recall or hold, or ""
     */
    public record Part(String name, String words, String warning) {}

    /** An authorised vendor with its place. */
    public record Seller(String name, String where, String link) {}

    public Texts text() {
        return text;
    }

    public Language other() {
        return text.language().other();
    }

    public String path() {
        return asked.address().path();
    }

    /** This page with one more parameter; language and place are kept. */
    public String link(String parameter) {
        return asked.link(parameter);
    }

    public String state() {
        return verdict.state().name();
    }

    public BrandColour band() {
        return band;
    }

    public String colour() {
        return wording.colour();
    }

    public String label() {
        return wording.label();
    }

    public String headline() {
        return wording.headline();
    }

    public String advice() {
        return wording.advice();
    }

    /** Notes about uncertified acts and, if it matters, the age of the record. */
    public List<String> notes() {
        return wording.notes();
    }

    private List<Line> lines(List<Verdict.Reason> reasons) {
        return reasons.stream()
                .map(reason -> new Line(
                        SIGNS.getOrDefault(reason.answer(), "—"),
                        text.say("mark." + reason.answer()),
                        wording.why(reason)))
                .toList();
    }

    /**
     * One of the two questions that the record answers.
     *
     * @param worst the gravest answer among its lines
     */
    public record Ask(String question, Verdict.Answer worst, List<Line> lines) {}

    public List<Ask> asks() {
        return Stream.of(ask("ask.code", true), ask("ask.fit", false))
                .filter(ask -> !ask.lines().isEmpty())
                .toList();
    }

    private Ask ask(String key, boolean aboutTheCode) {
        List<Verdict.Reason> reasons = verdict.reasons().stream()
                .filter(reason -> (reason.question() == Verdict.Question.ISSUED) == aboutTheCode)
                .toList();
        Verdict.Answer worst = Stream.of(Verdict.Answer.DIFFERS, Verdict.Answer.NOT_CHECKED)
                .filter(answer -> reasons.stream().anyMatch(reason -> reason.answer() == answer))
                .findFirst()
                .orElse(Verdict.Answer.FITS);
        return new Ask(text.say(key), worst, lines(reasons));
    }

    public boolean isKnown() {
        return verdict.item().isPresent() || verdict.product().isPresent();
    }

    public String title() {
        return productWords().map(Translation::name).orElseGet(() -> text.say("page.code", verdict.code()));
    }

    private Optional<Translation> productWords() {
        return verdict.product().map(sheet -> sheet.words(text.language().tag()));
    }

    public String brandName() {
        return verdict.brand().isEmpty() ? "JiTrace" : verdict.brand();
    }

    /** The brand's validated domain, or "". */
    public String domain() {
        return verdict.domain();
    }

    public List<Fact> facts() {
        List<Fact> facts = new ArrayList<>();
        productWords().ifPresent(sheet -> facts.add(new Fact(text.say("fact.product"), sheet.name())));
        if (isKnown()) {
            String domain = verdict.domain().isEmpty() ? "" : " · " + verdict.domain();
            facts.add(new Fact(text.say("fact.brand"), verdict.brand() + domain));
        }
        asked.address().gtin().ifPresent(gtin -> facts.add(new Fact(text.say("fact.gtin"), gtin)));
        facts.add(new Fact(text.say("fact.code"), verdict.code()));
        return facts;
    }

    /** The brand's description of the product, for comparison with the item. */
    public String description() {
        return productWords().map(Translation::description).orElse("");
    }

    public List<Shown> pictures() {
        List<String> hashes = verdict.product().map(ProductData::pictures).orElse(List.of());
        String ref = verdict.item().map(item -> item.ref()).orElse("");
        List<Shown> shown = new ArrayList<>();
        for (String hash : hashes) {
            String address = "/media/" + ref + "/" + hash;
            // a previewed product may have no codes yet, and so no public address for its pictures
            boolean preview = verdict.code().equals(Samples.CODE);
            String inConsole = "/console/picture?hash=" + hash;
            shown.add(new Shown(
                    preview ? inConsole : address + ".jpg",
                    preview ? inConsole : address + MediaServlet.SMALL + ".jpg",
                    text.say("page.picture", title(), shown.size() + 1)));
        }
        return shown;
    }

    /** Documents and videos; those in the page's language come first. */
    public List<Enclosed> files() {
        String ref = verdict.item().map(item -> item.ref()).orElse("");
        return verdict.product().map(sheet -> Enclosed.of(sheet, ref, text)).orElse(List.of());
    }

    /** The address of the page's first picture. */
    Optional<String> firstPicture() {
        return comparing().step() == 0 ? pictures().stream().findFirst().map(Shown::small) : Optional.empty();
    }

    public List<String> signs() {
        return productWords().map(Translation::signs).orElse(List.of());
    }

    public Comparing comparing() {
        return new Comparing(this, asked.compare());
    }

    /** Whether the page offers a comparison; not for states in which the brand advises against the item. */
    public boolean isComparable() {
        return (PLACE_MATTERS.contains(verdict.state()) || verdict.state() == State.RETIRED)
                && !(pictures().isEmpty() && signs().isEmpty());
    }

    /** Whether the brand has a text of its own for this page. */
    public boolean isWordsOfTheBrand() {
        return words.isPresent();
    }

    /** BCP 47 language of the brand's text, which can differ from the page's. */
    public String brandLanguage() {
        return words.map(PresentingBrand.Shown::language).orElse("");
    }

    public BrandText brandText() {
        return words.map(PresentingBrand.Shown::text).orElse(BrandText.NONE);
    }

    public List<Seller> sellers() {
        return verdict.product().map(ProductData::vendors).orElse(List.of()).stream()
                .map(vendor -> new Seller(
                        vendor.name(),
                        Regions.withCity(vendor.city(), vendor.region(), text.language()),
                        vendor.link()))
                .toList();
    }

    public List<Panel> panels() {
        Map<String, String> attributes =
                verdict.product().map(ProductData::attributes).orElse(Map.of());
        return packs.stream()
                .flatMap(pack -> pack.consumerPanel().map(panel -> panel(pack, panel, attributes)).stream())
                .filter(panel -> !panel.attributes().isEmpty())
                .toList();
    }

    private Panel panel(IndustryPack pack, ConsumerPanel panel, Map<String, String> attributes) {
        String prefix = pack.id() + ".";
        Map<String, String> ofPack = attributes.entrySet().stream()
                .filter(named -> named.getKey().startsWith(prefix))
                .collect(Collectors.toMap(named -> named.getKey().substring(prefix.length()), Map.Entry::getValue));
        PackTexts texts = PackTexts.of(pack, text.language().locale());
        return new Panel(panel.facelet(), panel.stylesheet(), texts.panelValues(panel, ofPack), texts.all());
    }

    /** When and where the item left its maker; empty before that. */
    public List<Fact> origin() {
        List<Fact> facts = new ArrayList<>();
        verdict.journey().stream()
                .filter(step -> LEAVES_THE_MAKER.contains(step.event().act()))
                .findFirst()
                .ifPresent(step -> {
                    facts.add(new Fact(
                            text.say("origin.released"),
                            wording.day(step.event().blockTime())));
                    add(
                            facts,
                            "origin.place",
                            Regions.withCity(step.city(), step.event().region(), text.language()));
                    add(facts, "origin.lot", verdict.standing().lot());
                    facts.add(new Fact(text.say("origin.by"), wording.author(step)));
                });
        return facts;
    }

    /** The parts that the brand shows to everyone. */
    public List<Part> inside() {
        return verdict.inside().stream()
                .map(part -> new Part(part.name(), wording.inside(part), wording.warning(part)))
                .toList();
    }

    private void add(List<Fact> facts, String label, String value) {
        if (!value.isEmpty()) {
            facts.add(new Fact(text.say(label), value));
        }
    }

    public List<Stop> journey() {
        List<Verdict.Step> steps = verdict.journey();
        List<Stop> stops = new ArrayList<>();
        for (int i = 0; i < steps.size(); i++) {
            Verdict.Step step = steps.get(i);
            stops.add(new Stop(
                    wording.act(step),
                    wording.day(step.event().blockTime()),
                    Regions.withCity(step.city(), step.event().region(), text.language()),
                    wording.author(step),
                    isOneSided(steps, i) ? text.say("journey.one-sided") : ""));
        }
        return stops;
    }

    /** Whether the journey has places for a map. */
    public boolean isMappable() {
        return verdict.journey().stream()
                .anyMatch(step -> !step.event().region().isEmpty());
    }

    /** The map, if it was requested and has points. */
    public List<JourneyMap> map() {
        return asked.shown().contains(PageRequest.Extra.MAP)
                ? Stream.of(JourneyMap.of(verdict.journey()))
                        .filter(map -> !map.points().isEmpty())
                        .toList()
                : List.of();
    }

    /** Whether a shipment has no receipt yet, so that only one party has stated it. */
    private static boolean isOneSided(List<Verdict.Step> steps, int at) {
        return steps.get(at).event().act().equals("ship")
                && steps.stream()
                        .skip(at + 1L)
                        .noneMatch(later -> later.event().act().equals("receive"));
    }

    /** Whether the consumer's place can change this answer. */
    public boolean isPlaceAsked() {
        return PLACE_MATTERS.contains(verdict.state()) && verdict.owner().isEmpty();
    }

    public OwnerLinks owning() {
        return new OwnerLinks(verdict, wording);
    }

    public ReaderPlaceForm place() {
        return place;
    }

    public String chosenRegion() {
        return verdict.place();
    }

    /** The page's address for sharing, without the consumer's place. */
    public String shared() {
        return asked.publicAddress();
    }

    public String shareByMail() {
        return "mailto:?subject=" + PageRequest.encoded(title()) + "&body=" + PageRequest.encoded(shared());
    }

    public String proofSentence() {
        String which = NOTHING_PROVED.contains(verdict.state()) ? state() : "known";
        return text.say("proof." + which, String.valueOf(verdict.record().height()));
    }

    public List<Fact> proof() {
        List<Fact> facts = new ArrayList<>();
        verdict.item().ifPresent(item -> facts.add(new Fact(text.say("proof.item"), item.ref() + "/" + item.index())));
        if (verdict.record().blockTime() > 0) {
            facts.add(new Fact(
                    text.say("proof.certified"), Minute.of(verdict.record().blockTime())));
        }
        return facts;
    }

    public String reference() {
        return verdict.reference();
    }

    /** Data that identify this answer: its reference, time and operator. */
    public List<Fact> answer() {
        return List.of(
                new Fact(text.say("answer.reference"), verdict.reference()),
                new Fact(text.say("proof.checked"), Minute.of(verdict.record().checkedAt())),
                new Fact(text.say("proof.operator"), "JiTrace"));
    }
}
