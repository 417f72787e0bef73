package com.jitrace.app.consumer.verification;

import com.jitrace.app.consumer.pagefact.PublicStepAndFileReader;
import com.jitrace.app.consumer.pagefact.PublishedItemFact;
import com.jitrace.app.extension.BrandPacks;
import com.jitrace.app.extension.LabelledValue;
import com.jitrace.app.extension.PackCaller;
import com.jitrace.app.extension.PackFieldLabelStore;
import com.jitrace.app.extension.PackFinding;
import com.jitrace.app.extension.PackItemView;
import com.jitrace.app.extension.PackPageSection;
import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.context.ElectronicLabelAddress;
import com.jitrace.app.goods.context.MissingPackFinder;
import com.jitrace.app.goods.context.PackContextPurpose;
import com.jitrace.app.goods.context.PackItemContextFactory;
import com.jitrace.app.goods.translation.BrandTextTranslationRepository;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.sync.document.CommitmentOpeningRepository;
import com.jitrace.app.sync.document.StepPackValuesDocument;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.text.BrandTranslations;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.spi.packfile.Fact;
import com.jitrace.spi.packfile.FieldDefinition;
import com.jitrace.spi.packfile.RuleDefinition;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Asks a brand's packs about a checked item. */
@ApplicationScoped
public class VerdictPackCaller {
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final PackItemContextFactory packItemContextFactory;
    private final PackCaller packCaller;
    private final PackFieldLabelStore packFieldLabelStore;
    private final BrandTextTranslationRepository brandTextTranslationRepository;
    private final PublicStepAndFileReader publicStepAndFileReader;
    private final CommitmentOpeningRepository commitmentOpeningRepository;
    private final MissingPackFinder missingPackFinder;

    @Inject
    VerdictPackCaller(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            PackItemContextFactory packItemContextFactory,
            PackCaller packCaller,
            PackFieldLabelStore packFieldLabelStore,
            BrandTextTranslationRepository brandTextTranslationRepository,
            PublicStepAndFileReader publicStepAndFileReader,
            CommitmentOpeningRepository commitmentOpeningRepository,
            MissingPackFinder missingPackFinder) {
        this.missingPackFinder = missingPackFinder;
        this.brandTextTranslationRepository = brandTextTranslationRepository;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.packItemContextFactory = packItemContextFactory;
        this.packCaller = packCaller;
        this.packFieldLabelStore = packFieldLabelStore;
        this.publicStepAndFileReader = publicStepAndFileReader;
        this.commitmentOpeningRepository = commitmentOpeningRepository;
    }

    ProvableVerdict withReasons(ProvableVerdict answer) {
        Verdict verdict = answer.verdict();
        IssuedItem item = verdict.item().orElseThrow();
        PackContextPurpose query = PackContextPurpose.of(
                PackContextPurpose.Purpose.CONSUMER,
                organisationDirectory.ownParty(item.brand()).map(Party::id).orElse(PartyId.NONE),
                Instant.ofEpochMilli(verdict.record().checkedAt()));
        List<IndexSpan> span = List.of(new IndexSpan(item.index(), item.index()));
        boolean hasSteps = verdict.events().stream().anyMatch(ItemJourneyStep::isBusinessStep);
        List<PackItemView> items = databases
                .readOnly(
                        item.brand(),
                        () -> packItemContextFactory.of(
                                query.withOwn(packItemContextFactory.packs().own(), RuleDefinition.VERDICT),
                                item.ref(),
                                span,
                                hasSteps ? packItemContextFactory.packs().retaining() : List.of()))
                .stream()
                .flatMap(group -> group.packs().stream())
                .map(one -> one.translatedBy(values ->
                        databases.readOnly(item.brand(), () -> brandTextTranslationRepository.cached(values))))
                .toList();
        Stream<PackFinding> ofMissing =
                databases.readOnly(item.brand(), () -> missingPackFinder.among(item.ref(), span)).stream()
                        .map(waiting -> PackFinding.ofMissingReasons(
                                waiting.pack(), packFieldLabelStore.ofPack(waiting.pack())));
        List<PackFinding> findings = Stream.concat(
                        items.stream()
                                .flatMap(one -> packCaller.verdictReasons(one).stream()
                                        .filter(finding -> finding.stops()
                                                || !one.enabled().onlyStops())),
                        ofMissing)
                .sorted(Comparator.comparing(PackFinding::severity))
                .toList();
        List<PublishedItemFact> facts = databases.readOnly(
                item.brand(),
                () -> publicStepAndFileReader.of(packItemContextFactory.packs().own(), item.ref(), item.index()));
        return new ProvableVerdict(
                verdict.with(new PackVerdictReasons(
                        items.stream().filter(one -> !one.enabled().onlyStops()).toList(), findings, facts)),
                answer.ground(),
                answer.checked());
    }

    /** @param wanted the consumer's languages, best first; a pack may have more than the page */
    public PackPageContent content(Verdict verdict, Language language, List<Locale> wanted) {
        return verdict.item()
                .map(item -> content(item.brand(), verdict, verdict.packs().items(), language, wanted))
                .orElse(PackPageContent.NONE);
    }

    /** For a sample, which has only a product. */
    public PackPageContent preview(OrganisationId brand, Verdict sample, String gtin, Language language) {
        List<PackItemView> items = sample.product()
                .map(sheet -> databases.readOnly(
                        brand,
                        () -> packItemContextFactory.ofProduct(
                                sample.item().map(IssuedItem::productId).orElse(ProductId.NONE),
                                gtin,
                                sheet,
                                Instant.ofEpochMilli(sample.record().checkedAt()))))
                .orElse(List.of());
        return content(brand, sample, items, language, List.of(language.locale()));
    }

    private PackPageContent content(
            OrganisationId brand, Verdict verdict, List<PackItemView> items, Language language, List<Locale> wanted) {
        BrandPacks packs = databases.readOnly(brand, packItemContextFactory::packs);
        List<PackPageSection> sections = new ArrayList<>();
        items.forEach(one -> sections.addAll(packCaller.consumerSections(one, wanted)));
        List<LabelledValue> further = packFieldLabelStore.of(packs, furtherValues(verdict, packs), language);
        if (!further.isEmpty()) {
            sections.add(new PackPageSection(
                    Texts.in(language).say("packs.own"),
                    language.tag(),
                    List.of(new PackPageSection.Rows(translated(brand, further, Texts.in(language))))));
        }
        return new PackPageContent(
                packs.notSwitchedOff(),
                sections,
                stepLabels(brand, packs, verdict, language),
                Optional.empty(),
                electronicLabel(items));
    }

    private List<LabelledValue> translated(OrganisationId brand, List<LabelledValue> rows, Texts reader) {
        BrandTranslations book = databases.readOnly(
                brand,
                () -> brandTextTranslationRepository.cached(rows.stream()
                        .flatMap(row -> Stream.of(row.label(), row.value()))
                        .toList()));
        return rows.stream()
                .map(row -> new LabelledValue(book.say(row.label(), reader), book.say(row.value(), reader)))
                .toList();
    }

    private Optional<ElectronicLabelAddress> electronicLabel(List<PackItemView> items) {
        return items.stream()
                .filter(item -> !packCaller
                        .electronicLabel(item, List.of())
                        .orElse(List.of())
                        .isEmpty())
                .findFirst()
                .map(item -> ElectronicLabelAddress.of(
                        item.context(), packCaller.labelVintage(item).orElse("")));
    }

    /** The own fields that the brand shows, and the product's values of packs that are gone, unless it had switched them off. */
    private Map<String, String> furtherValues(Verdict verdict, BrandPacks packs) {
        List<FieldDefinition> shown = packs.own().file().page().stream()
                .flatMap(name -> packs.own().pack().facts().find(name).flatMap(Fact::field).stream())
                .filter(field -> field.target() != FieldDefinition.Target.STEP)
                .toList();
        Predicate<String> isShown = name -> shown.stream()
                .anyMatch(
                        field -> packs.own().description().qualified(field.id()).equals(name));
        Map<String, String> values = new HashMap<>();
        if (!verdict.standing().lot().isEmpty()
                && shown.stream().anyMatch(field -> field.target() == FieldDefinition.Target.LOT)) {
            verdict.item()
                    .ifPresent(item -> values.putAll(databases.readOnly(
                            item.brand(),
                            () -> packItemContextFactory.lotValues(
                                    item.productId(), verdict.standing().lot()))));
            values.keySet().removeIf(isShown.negate());
        }
        verdict.productAsReleased()
                .map(ProductData::attributes)
                .orElse(Map.of())
                .forEach((name, value) -> {
                    if (isShown.test(name) || packs.isOfIdlePack(name)) {
                        values.put(name, value);
                    }
                });
        return values;
    }

    private Map<String, String> stepLabels(OrganisationId brand, BrandPacks packs, Verdict verdict, Language language) {
        List<String> documents = verdict.events().stream()
                .filter(ItemJourneyStep::isBusinessStep)
                .map(ItemJourneyStep::doc)
                .toList();
        Map<String, String> all = new HashMap<>();
        if (!documents.isEmpty()) {
            databases
                    .readOnly(brand, () -> commitmentOpeningRepository.findAll(documents))
                    .forEach(opening -> StepPackValuesDocument.of(opening)
                            .filter(document -> !packs.own().description().owns(document.step())
                                    || PublicStepAndFileReader.showsStep(packs.own(), document.step()))
                            .ifPresent(document -> all.put(
                                    opening.commitment(),
                                    packFieldLabelStore.ofStep(packs, document.step(), language))));
        }
        return all;
    }
}
