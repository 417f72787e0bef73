package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.page.BrandContent;
import com.jitrace.app.consumer.pagefact.PublishedItemFact;
import com.jitrace.app.consumer.verification.PackPageContent;
import com.jitrace.app.consumer.verification.PlaceComparisonWording;
import com.jitrace.app.consumer.verification.SampleVerdicts;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictState;
import com.jitrace.app.consumer.verification.VerdictWording;
import com.jitrace.app.extension.PackFinding;
import com.jitrace.app.extension.PackPageSection;
import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.goods.catalogue.ProductTexts;
import com.jitrace.app.goods.transport.EndedTransportQueries.LastPosition;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.text.Texts;
import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A verdict's page in one language, for the template: the verdict and the product that it is about, and the sections below them. */
public final class ItemPage {
    private static final Set<VerdictState> PLACE_MATTERS = Set.of(
            VerdictState.OPEN,
            VerdictState.MATCH,
            VerdictState.OPENED,
            VerdictState.MISMATCH,
            VerdictState.SOLD,
            VerdictState.REPEATED);

    private final Verdict verdict;
    private final Texts text;
    private final VerdictWording wording;
    private final ItemPageParameters asked;
    private final ConsumerPlaceForm place;
    private final PackPageContent packs;
    private final BrandContent brand;
    private final Optional<ProductTexts> productWords;
    private final List<Shown> pictures;
    private final Optional<LastPosition> lastPosition;
    private final boolean capScanned;

    ItemPage(Verdict verdict, ItemPageParameters asked, PackPageContent packs, BrandContent brand) {
        this(verdict, asked, packs, brand, Optional.empty(), false);
    }

    ItemPage(
            Verdict verdict,
            ItemPageParameters asked,
            PackPageContent packs,
            BrandContent brand,
            Optional<LastPosition> lastPosition,
            boolean capScanned) {
        this.capScanned = capScanned;
        this.lastPosition = lastPosition;
        this.brand = brand;
        this.verdict = verdict;
        this.text = asked.text();
        this.wording = new VerdictWording(verdict, text);
        this.asked = asked;
        this.place = new ConsumerPlaceForm(asked, verdict.comparison().country());
        this.packs = packs;
        this.productWords = verdict.productAsReleased().map(sheet -> sheet.words(text));
        this.pictures = describePictures();
    }

    public record Fact(String label, String value) {}

    /** A picture for comparison: the full one, to which the product data refer by its hash, and its smaller version. */
    public record Shown(String address, String small, String words) {}

    public Texts text() {
        return text;
    }

    /** The receipt for a tap of the item's NFC tag, or "". */
    public String tap() {
        return asked.tap();
    }

    public String path() {
        return asked.address().path();
    }

    /** This page with one more parameter; language and place are kept. */
    public String link(String parameter) {
        return asked.link(parameter);
    }

    public String inLanguage(String tag) {
        return asked.inLanguage(tag);
    }

    public boolean warns() {
        return wording.warns();
    }

    public ProductSection productSection() {
        return new ProductSection(wording, brand);
    }

    /** The address of the electronic label of its vintage or lot, or "". */
    public String electronicLabel() {
        return packs.electronicLabel()
                .map(address -> address.pathIn(text.language().tag()))
                .orElse("");
    }

    public String state() {
        return verdict.state().name();
    }

    public PageBand band() {
        String logo = brand.look().logo();
        return new PageBand(
                productSection().look(),
                logo.isEmpty() ? "" : shown(logo, "").small(),
                brandName(),
                firstPicture().orElse(""),
                isKnown() ? title() : "",
                productSection().language(),
                subtitle());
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
        return wording.ownNotes();
    }

    /** What industry packs say beside the verdict. */
    public List<PackFinding> packReasons() {
        return verdict.packs().findings();
    }

    /** The address of its passport, or "". */
    public String passport() {
        return packs.passport()
                .map(path -> path + "?lang=" + text.language().tag())
                .orElse("");
    }

    public List<String> passportsOf(DetailsSection.Part part) {
        return packs.partPassports().getOrDefault(part.name(), List.of()).stream()
                .map(path -> path + "?lang=" + text.language().tag())
                .toList();
    }

    public List<PackPageSection> packSections() {
        return packs.sections();
    }

    public boolean isKnown() {
        return verdict.item().isPresent() || verdict.product().isPresent();
    }

    public String title() {
        return productWords.map(ProductTexts::name).orElseGet(() -> text.say("page.code", verdict.code()));
    }

    /** The line below the product's name: its lot, and the brand's validated domain. */
    public String subtitle() {
        String lot = verdict.standing().lot();
        return Stream.of(lot.isEmpty() ? "" : text.say("recall.subject.lot", lot), verdict.domain())
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(" · "));
    }

    /** The address of the brand's customer service, or else of its site. */
    Optional<String> contact() {
        return brand.words()
                .map(words -> words.text().link())
                .filter(link -> !link.isEmpty())
                .or(() -> Optional.of(verdict.domain())
                        .filter(domain -> !domain.isEmpty())
                        .map(domain -> "https://" + domain + "/"));
    }

    /** Whether this browser has just scanned a hidden code for the item. */
    public boolean isCapScanned() {
        return capScanned;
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

        if (isKnown()) {
            String domain = verdict.domain().isEmpty() ? "" : " · " + verdict.domain();
            facts.add(new Fact(text.say("fact.brand"), verdict.brand() + domain));
        }
        if (verdict.label().asReleased().isPresent()) {
            // The brand's later changes follow these facts, so a new name never stands there alone.
            facts.add(new Fact(text.say("fact.product"), title()));
        }
        asked.address().gtin().ifPresent(gtin -> facts.add(new Fact(text.say("fact.gtin"), gtin)));
        facts.add(new Fact(text.say("fact.code"), verdict.serial().isEmpty() ? verdict.code() : verdict.serial()));
        return facts;
    }

    /** The brand's description of the product, for comparison with the item. */
    public String description() {
        return productWords.map(ProductTexts::description).orElse("");
    }

    public List<Shown> pictures() {
        return pictures;
    }

    private List<Shown> describePictures() {
        List<String> hashes = verdict.product().map(ProductData::pictures).orElse(List.of());
        List<Shown> shown = new ArrayList<>();
        for (String hash : hashes) {
            shown.add(shown(hash, text.say("page.picture", title(), shown.size() + 1)));
        }
        return List.copyOf(shown);
    }

    private Shown shown(String hash, String description) {
        // a previewed product may have no codes yet, and so no public address for its pictures
        if (verdict.code().equals(SampleVerdicts.CODE)) {
            String inConsole = "/console/picture?hash=" + hash;
            return new Shown(inConsole, inConsole, description);
        }
        String address = "/media/" + verdict.item().map(item -> item.ref()).orElse(BatchRef.NONE) + "/" + hash;
        return new Shown(address + ".jpg", address + MediaServlet.SMALL + ".jpg", description);
    }

    /** The step values and files that the brand shows. */
    public List<PublishedItemFact> itemFacts() {
        return verdict.packs().facts();
    }

    /** The pictures of this very item. */
    public List<Shown> itemPictures() {
        return itemFacts().stream()
                .filter(PublishedItemFact::isPictureOfItem)
                .flatMap(fact ->
                        fact.file().stream().map(file -> new Shown(file.address(), file.address(), fact.label(text))))
                .toList();
    }

    /** Documents and videos; those in the page's language come first. */
    public List<PageMediaFile> files() {
        BatchRef ref = verdict.item().map(item -> item.ref()).orElse(BatchRef.NONE);
        return verdict.product()
                .map(sheet -> PageMediaFile.of(sheet, ref, text))
                .orElse(List.of());
    }

    /** The address of the page's first picture. */
    Optional<String> firstPicture() {
        return pictures().stream().findFirst().map(Shown::small);
    }

    public List<String> signs() {
        return productWords.map(ProductTexts::signs).orElse(List.of());
    }

    public ComparisonGuide comparing() {
        return new ComparisonGuide(this, asked.compare());
    }

    /** Whether the page offers a comparison; not for states in which the brand advises against the item. */
    public boolean isComparable() {
        return (PLACE_MATTERS.contains(verdict.state()) || verdict.state() == VerdictState.RETIRED)
                && !(pictures().isEmpty() && signs().isEmpty() && itemPictures().isEmpty());
    }

    /** Whether the consumer's place can be compared with those of the item. */
    public boolean isPlaceAsked() {
        return PLACE_MATTERS.contains(verdict.state()) && wording.places().isComparable();
    }

    public PlaceComparisonWording placeWords() {
        return wording.places();
    }

    public VerdictCard card() {
        return new VerdictCard(this, wording, asked, capScanned);
    }

    public ItemOpenedButtonSection sealSection() {
        return new ItemOpenedButtonSection(wording, brand.hasHiddenCode(), asked);
    }

    public OwnerAppLinks owning() {
        return new OwnerAppLinks(verdict, wording, brand.hasHiddenCode(), capScanned);
    }

    public ConsumerPlaceForm place() {
        return place;
    }

    /** The page's address for sharing, without the consumer's place. */
    public String shared() {
        return asked.publicAddress();
    }

    public String shareByMail() {
        return "mailto:?subject=" + ItemPageParameters.encoded(title()) + "&body="
                + ItemPageParameters.encoded(shared());
    }

    Optional<ProblemReportUrl> reportSentBy(HttpServletRequest browser) {
        return ProblemReportCookie.find(browser, asked.address(), verdict.code(), verdict.serial());
    }

    public String reference() {
        return verdict.reference();
    }

    public VerdictReasonsSection reasonsSection() {
        return new VerdictReasonsSection(verdict, text, wording);
    }

    public JourneySection journeySection(boolean drawn) {
        return new JourneySection(verdict.journeyAlone(), text.language(), packs.stepLabels(), lastPosition, drawn);
    }

    public ProofSection proofSection() {
        return new ProofSection(verdict, text);
    }

    public DetailsSection detailsSection() {
        return new DetailsSection(verdict, text, wording, packs, brand.shops());
    }
}
