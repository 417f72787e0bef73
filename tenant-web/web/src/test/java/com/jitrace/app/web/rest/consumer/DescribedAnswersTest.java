package com.jitrace.app.web.rest.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.consumer.ownership.OwnableItemJson;
import com.jitrace.app.consumer.pagefact.PublishedItemFact;
import com.jitrace.app.consumer.scananalysis.CheckedItem;
import com.jitrace.app.consumer.scananalysis.ItemExpectedLocation;
import com.jitrace.app.consumer.unsealing.ItemUnsealing;
import com.jitrace.app.consumer.unsealing.SealStatus;
import com.jitrace.app.consumer.verification.DatedJourneyStep;
import com.jitrace.app.consumer.verification.ExpectedLabelContent;
import com.jitrace.app.consumer.verification.ItemStanding;
import com.jitrace.app.consumer.verification.PackVerdictReasons;
import com.jitrace.app.consumer.verification.PlaceComparison;
import com.jitrace.app.consumer.verification.RecallInForce;
import com.jitrace.app.consumer.verification.RecordFreshness;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictState;
import com.jitrace.app.extension.BrandOwnRulePack;
import com.jitrace.app.extension.PackFinding;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.goods.catalogue.ProductMediaLink;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.lot.MaterialMeasureUnit;
import com.jitrace.app.goods.media.kind.MediaKind;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.assembly.PublicPartView;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.Language;
import com.jitrace.spi.Finding;
import com.jitrace.spi.packfile.FileKind;
import com.jitrace.spi.packfile.LocalizedText;
import com.jitrace.spi.packfile.PackFile;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The records that describe the domain's JSON have its fields, no more and no fewer. */
class DescribedAnswersTest {
    private static final long NOW = 1_798_361_000_000L;
    private static final String SHA256 = "ab".repeat(32);
    private static final IssuedItem ITEM = new IssuedItem(
            Code.withCheck("ZZZZZ00000000000000"),
            new OrganisationId("0".repeat(32)),
            new ProductId("1".repeat(32)),
            new Gtin("09506000134352"),
            0,
            1);

    @Test
    void theItemForOwnersIsDescribed() {
        OwnableItem item = new OwnableItem(
                withEverything(),
                ITEM,
                new CheckedItem(
                        ITEM.brand(),
                        ITEM.ref(),
                        ITEM.index(),
                        ITEM.productId(),
                        "",
                        "sold",
                        1,
                        ItemExpectedLocation.UNKNOWN),
                "chain",
                new PartyId("party"));
        AnswerDescription description = new AnswerDescription(OwnableItemResponse.class)
                .check(OwnableItemJson.withCode(item, Language.ENGLISH, true, false))
                .check(OwnableItemJson.ofCertificate(item, Language.ENGLISH, true));
        assertThat(description.neverSeen()).isSubsetOf("OwnableItemResponse.notes[]");
    }

    private static Verdict withEverything() {
        ProductData product = new ProductData(
                "Bag",
                "Of canvas",
                Map.of("bags.colour", "red"),
                List.of(SHA256),
                List.of("A red seam"),
                List.of(),
                List.of(),
                List.of(new ProductMediaLink(SHA256, "application/pdf", 9, "Manual", "en")),
                Map.of());
        PublicPartView part = new PublicPartView(
                "Buckle",
                2,
                new PublicPartView.BuiltIn(NOW, NOW),
                PublicPartView.Maker.BRAND,
                PublicPartView.Condition.IN_ORDER,
                MaterialMeasureUnit.GRAM,
                true,
                true);
        Optional<LocalDate> day = Optional.of(LocalDate.EPOCH);
        return new Verdict(
                VerdictState.RECALLED,
                ITEM.code().value(),
                Optional.of(ITEM),
                "Works",
                "works.example",
                Optional.of(product),
                List.of(new Verdict.Reason(Verdict.Question.STATUS, Verdict.Answer.DIFFERS, "status.recalled", "")),
                List.of(
                        step(1, "release"),
                        step(2, "claim"),
                        step(3, "transfer"),
                        step(4, "recover-notice"),
                        step(5, "dispute")),
                List.of(part),
                Optional.of(new Verdict.Sale("2026-12-24", "Hamburg", "DE-HH")),
                Optional.of(new RecallInForce("product", "Bag", "The buckle breaks", "Bring it back")),
                new PlaceComparison(CheckLocation.named("CN-4403"), "CN-5105", true, Set.of("CN-4405"), false),
                new ItemStanding(
                        "sold",
                        "L-7",
                        3,
                        1,
                        "2026-12",
                        2,
                        new SealStatus(true, Optional.of(new ItemUnsealing(NOW, "2026-12-27", "CN-4405", "")))),
                new RecordFreshness(7, NOW, NOW, List.of("recall")),
                new ExpectedLabelContent(new LotDates(day, day, day), Optional.of(product), LocalDate.EPOCH),
                new PackVerdictReasons(
                        List.of(),
                        List.of(new PackFinding(
                                "food",
                                Finding.Severity.WARN,
                                "food.warm",
                                new BilingualText("Kept too warm.", "温度过高。"))),
                        List.of(picture())));
    }

    private static DatedJourneyStep step(long leaf, String act) {
        ItemJourneyStep event = new ItemJourneyStep(
                        new ItemJourneyStep.Id(leaf, 0), ITEM.ref(), 0, 0, act, new PartyId("party"), PartyId.NONE)
                .of("batch:" + leaf, "", "")
                .naming("key")
                .at(new ItemJourneyStep.Circumstances(NOW, "DE", "DE-HH", ""), leaf, NOW);
        return new DatedJourneyStep(event, "Hamburg", true, LocalDate.EPOCH);
    }

    private static PublishedItemFact picture() {
        BrandOwnRulePack rules = new BrandOwnRulePack(
                1, 1, PackFile.EMPTY.withFiles(List.of(new FileKind("picture", LocalizedText.of("Tin"), false))));
        String hash = "a".repeat(64);
        PublishedItemFact.File file =
                new PublishedItemFact.File(MediaKind.JPEG, 9_000, "/media/7F3KQ/12/" + hash + ".jpg", true);
        return new PublishedItemFact(
                rules,
                rules.pack().facts().find("file.picture").orElseThrow(),
                hash,
                6,
                List.of("{}"),
                Optional.of(file));
    }
}
