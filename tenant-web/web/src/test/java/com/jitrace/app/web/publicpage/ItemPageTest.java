package com.jitrace.app.web.publicpage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.jitrace.app.consumer.page.BrandContent;
import com.jitrace.app.consumer.unsealing.ItemUnsealing;
import com.jitrace.app.consumer.unsealing.SealStatus;
import com.jitrace.app.consumer.verification.ExpectedLabelContent;
import com.jitrace.app.consumer.verification.ItemStanding;
import com.jitrace.app.consumer.verification.PackPageContent;
import com.jitrace.app.consumer.verification.PackVerdictReasons;
import com.jitrace.app.consumer.verification.PlaceComparison;
import com.jitrace.app.consumer.verification.RecallInForce;
import com.jitrace.app.consumer.verification.RecordFreshness;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.Verdict.Answer;
import com.jitrace.app.consumer.verification.Verdict.Question;
import com.jitrace.app.consumer.verification.Verdict.Reason;
import com.jitrace.app.consumer.verification.VerdictJson;
import com.jitrace.app.consumer.verification.VerdictState;
import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.goods.catalogue.ProductMediaLink;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.supply.assembly.PublicPartView;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The wording of the verdicts is part of the product, so the sentences are checked word for word. */
class ItemPageTest {
    private static final Verdict.Sale IN_PARIS = new Verdict.Sale("2026-10-05", "Paris", "FR-IDF");

    @Test
    void everyStateSaysWhatItMustInBothLanguages() {
        assertSays(
                VerdictState.OPEN,
                "Issued by Helan Estate. A code can be copied, so check the place and the item too.",
                "此码由Helan Estate签发。二维码可被复制，请再核对地点和实物。");
        assertSays(
                VerdictState.MATCH,
                "Status and place both fit. A code can be copied, so check the item too.",
                "状态与地点均相符。二维码可被复制，请再核对实物。");
        assertSays(
                VerdictState.SOLD,
                "Sold on October 5, 2026 in Paris. If someone offers it to you as new, do not buy it.",
                "已于2026年10月5日在巴黎售出。如有人将其当作新品出售，请勿购买。");
        assertSays(
                VerdictState.RECALLED,
                "Recalled: stop using this product. Lot L-19: The cork leaks. Bring the bottle back.",
                "产品召回：请停止使用。批号L-19：The cork leaks。Bring the bottle back。");
        assertSays(
                VerdictState.REPEATED,
                "This code may be a copy. Do not buy it yet. Report it, and Helan Estate can check.",
                "此码可能已被复制。暂勿购买，可举报并请Helan Estate核实。");
        assertSays(
                VerdictState.RETIRED,
                "Helan Estate no longer uses this service. We can no longer check it, which says nothing against the item.",
                "Helan Estate已不再使用本服务。此码已无法查询，但这不代表商品有问题。");
        assertSays(VerdictState.STOLEN, "Reported lost or stolen. Do not buy it.", "此商品已挂失。请勿购买。");
        assertSays(
                VerdictState.NOT_RELEASED,
                "Not released for sale. Do not buy it, and tell Helan Estate where you saw it.",
                "此商品尚未出厂。请勿购买，并向Helan Estate反馈销售地点。");
        assertSays(
                VerdictState.UNKNOWN,
                "No record of this code. Check the characters; if they match the label, do not buy.",
                "查无此码。请核对字符；如与标签一致，请勿购买。");
        assertSays(
                VerdictState.MISTYPED,
                "This code looks mistyped. Compare it with the label. If they match, do not buy.",
                "防伪码可能输入有误。请逐个字符与标签核对；如完全一致，请勿购买。");
        assertSays(
                VerdictState.UNAVAILABLE,
                "We cannot check right now. Try again in a minute, before you buy.",
                "暂时无法查询。请一分钟后重新查询，再决定是否购买。");
    }

    @Test
    void aPartSaysWhatItBelongsTo() {
        List<Reason> part = List.of(new Reason(Question.STATUS, Answer.DIFFERS, "status.consumed", "Gift set"));
        ItemPage page = page(verdict(VerdictState.MISMATCH, "Helan Estate", IN_PARIS, part), Language.ENGLISH);
        assertThat(page.headline() + " " + page.advice())
                .isEqualTo("Part of Gift set. If it is offered alone as new, ask the seller why.");
    }

    @Test
    void everyReasonHasItsSentenceInBothLanguages() {
        for (String detail : List.of(
                "place.not-asked",
                "place.fits",
                "place.market",
                "place.nothing-recorded",
                "place.not-shipped",
                "place.county-needed",
                "place.elsewhere",
                "place.sold-elsewhere",
                "status.issued",
                "status.released",
                "status.sold",
                "status.recalled",
                "status.cancelled",
                "status.destroyed",
                "status.retired",
                "status.stale",
                "history.quiet",
                "place.other-region",
                "status.missing",
                "status.partner-ended",
                "history.second-claims",
                "history.repeated",
                "history.widespread",
                "history.copied",
                "history.public",
                "history.explained",
                "history.after-sale")) {
            Question question = Question.valueOf(detail.split("\\.")[0].toUpperCase(Locale.ROOT));
            List<Reason> reasons = List.of(
                    new Reason(Question.ISSUED, Answer.FITS, "", ""), new Reason(question, Answer.DIFFERS, detail, ""));
            for (Language language : Language.CONSOLE) {
                ItemPage page = page(verdict(VerdictState.OPEN, "Helan Estate", IN_PARIS, reasons), language);
                assertThat(page.reasonsSection().asks().stream()
                                .flatMap(ask -> ask.lines().stream())
                                .toList())
                        .extracting(VerdictReasonsSection.Line::words)
                        .noneMatch(words -> words.contains("why."));
                assertThat(page.reasonsSection().asks().stream()
                                .flatMap(ask -> ask.lines().stream())
                                .toList())
                        .extracting(VerdictReasonsSection.Line::kind)
                        .noneMatch(kind -> kind.contains("mark."));
            }
        }
    }

    @Test
    void onlyAMatchAndOnesOwnItemAreGreen() {
        for (VerdictState state : VerdictState.values()) {
            ItemPage page = page(verdict(state, "Helan Estate", IN_PARIS, FITTING), Language.ENGLISH);
            assertThat(page.colour().equals("green"))
                    .isEqualTo(state == VerdictState.MATCH || state == VerdictState.YOURS);
            assertThat(page.label() + page.headline() + page.advice()).doesNotContain("verdict.");
        }
    }

    @Test
    void aSaleWithoutACityNamesTheRegionOnly() {
        Verdict.Sale sale = new Verdict.Sale("2026-10-05", "", "CN-SH");
        assertThat(page(verdict(VerdictState.SOLD, "Helan Estate", sale, FITTING), Language.ENGLISH)
                        .headline())
                .isEqualTo("Sold on October 5, 2026 in Shanghai.");
    }

    @Test
    void aCityThatIsItsRegionIsSaidOnce() {
        Verdict.Sale sale = new Verdict.Sale("2026-10-05", "Hamburg", "DE-HH");
        assertThat(page(verdict(VerdictState.SOLD, "Helan Estate", sale, FITTING), Language.ENGLISH)
                        .headline())
                .isEqualTo("Sold on October 5, 2026 in Hamburg.");
    }

    /** The record was checked on 21 September 2026. */
    @Test
    void aSaleIsNoWarningHoweverOldItIs() {
        for (String day : List.of("2026-09-21", "2025-08-12")) {
            Verdict.Sale sale = new Verdict.Sale(day, "Hamburg", "DE-HH");
            assertThat(page(verdict(VerdictState.SOLD, "Helan Estate", sale, FITTING), Language.ENGLISH)
                            .colour())
                    .isEqualTo("blue");
        }
    }

    @Test
    void aNameWithMarkupOrBracesIsJustAName() {
        assertThat(page(verdict(VerdictState.OPEN, "<b>{0}'s</b>", IN_PARIS, FITTING), Language.ENGLISH)
                        .headline())
                .isEqualTo("Issued by <b>{0}'s</b>.");
    }

    @Test
    void everythingThatCanBeSaidOfARecallHasWords() {
        for (String scope : List.of("product", "lot", "batch", "items", "unit")) {
            for (Language language : Language.CONSOLE) {
                RecallInForce recall = new RecallInForce(scope, "7QK2M", "It leaks", "");
                ItemPage page = page(
                        with(Optional.of(recall), new RecordFreshness(5, TIME, TIME, List.of()), VerdictState.RECALLED),
                        language);
                assertThat(page.advice()).doesNotContain("recall.").doesNotContain("{");
            }
        }
    }

    @Test
    void whatIsOnItsWayIsSaidAndTheAgeOfTheRecordWhenItMatters() {
        ItemPage fresh = page(
                with(
                        Optional.empty(),
                        new RecordFreshness(5, TIME, TIME + 119_999, List.of("sell")),
                        VerdictState.OPEN),
                Language.ENGLISH);
        assertThat(fresh.notes()).containsExactly("Recorded, waiting for confirmation: Sold.");
        ItemPage old = page(
                with(Optional.empty(), new RecordFreshness(5, TIME, TIME + 120_000, List.of()), VerdictState.OPEN),
                Language.CHINESE);
        assertThat(old.notes()).containsExactly("记录于2分钟前得到确认，此后的内容未包含在本次结果中。");
        ItemPage still = page(
                with(Optional.empty(), new RecordFreshness(5, TIME, TIME + 7_500, List.of(), true), VerdictState.OPEN),
                Language.ENGLISH);
        assertThat(still.notes())
                .containsExactly(
                        "New records cannot be confirmed now.",
                        "The record was confirmed 7 seconds ago. Newer entries are not in this answer.");
        ItemPage stillOld = page(
                with(
                        Optional.empty(),
                        new RecordFreshness(5, TIME, TIME + 120_000, List.of(), true),
                        VerdictState.OPEN),
                Language.CHINESE);
        assertThat(stillOld.notes()).containsExactly("新记录暂时无法确认。", "记录于2分钟前得到确认，此后的内容未包含在本次结果中。");
        ItemPage stale = page(
                with(Optional.empty(), new RecordFreshness(5, TIME, TIME + 600_000, List.of()), VerdictState.OPEN),
                Language.ENGLISH);
        assertThat(stale.headline() + " " + stale.advice())
                .isEqualTo("The record is not up to date. Try again in a minute, before you buy.");
    }

    @Test
    void theReferenceNamesOneAnswer() {
        Verdict one = with(Optional.empty(), new RecordFreshness(5, TIME, TIME, List.of()), VerdictState.OPEN);
        Verdict other = with(Optional.empty(), new RecordFreshness(5, TIME, TIME + 1, List.of()), VerdictState.OPEN);
        assertThat(one.reference()).matches("[0-9A-F]{5}-[0-9A-F]{5}").isNotEqualTo(other.reference());
    }

    @Test
    void theComparisonGoesThroughPicturesAndSignsAndEndsWithTheirWord() {
        Verdict verdict = verdict(VerdictState.OPEN, "Helan Estate", IN_PARIS, FITTING);
        ComparisonGuide first = comparing(verdict, "1");
        assertThat(first.total()).isEqualTo(3);
        assertThat(first.picture()).hasSize(1);
        assertThat(first.same()).isEqualTo("/c/ABC?compare=2&lang=en#compare");
        ComparisonGuide last = comparing(verdict, "3");
        assertThat(last.picture()).isEmpty();
        assertThat(last.words()).isEqualTo("A wax seal");
        assertThat(last.same()).contains("compare=same");
        assertThat(last.differs()).contains("compare=differs");
        assertThat(comparing(verdict, "same").outcome()).isEqualTo("same");
        for (String wrong : List.of("", "0", "4", "99999999999", "<b>", "-1")) {
            assertThat(comparing(verdict, wrong).step()).as(wrong).isZero();
            assertThat(comparing(verdict, wrong).outcome()).as(wrong).isEmpty();
        }
        assertThat(comparing(verdict(VerdictState.RECALLED, "Helan Estate", IN_PARIS, FITTING), "1")
                        .step())
                .as("a recalled item is not compared but put away")
                .isZero();
    }

    private static ComparisonGuide comparing(Verdict verdict, String step) {
        return new ItemPage(
                        verdict,
                        asked(Language.ENGLISH, Map.of("compare", step)),
                        PackPageContent.NONE,
                        BrandContent.NONE)
                .comparing();
    }

    private static void assertSays(VerdictState state, String english, String chinese) {
        Verdict verdict = verdict(state, "Helan Estate", IN_PARIS, FITTING);
        ItemPage inEnglish = page(verdict, Language.ENGLISH);
        ItemPage inChinese = page(verdict, Language.CHINESE);
        assertThat(inEnglish.headline() + " " + inEnglish.advice()).isEqualTo(english);
        assertThat(inChinese.headline() + inChinese.advice()).isEqualTo(chinese);
    }

    @Test
    void aPictureIsShownSmallAndLeadsToTheWholeOneWhoseHashTheSheetNames() {
        ItemPage page = page(verdict(VerdictState.OPEN, "Helan Estate", IN_PARIS, FITTING), Language.ENGLISH);
        String hash = "0".repeat(64);
        assertThat(page.pictures())
                .extracting(ItemPage.Shown::address, ItemPage.Shown::small)
                .containsExactly(tuple("/media//" + hash + ".jpg", "/media//" + hash + "-640.jpg"));
        assertThat(page.firstPicture())
                .as("what the browser is told of is what the page shows")
                .contains(page.pictures().get(0).small());
    }

    @Test
    void filesInThePagesLanguageComeFirstWithWhatTheyAre() {
        List<ProductMediaLink> media = List.of(
                new ProductMediaLink("ab".repeat(32), "application/pdf", 119_700, "Serving and keeping", "en"),
                new ProductMediaLink("cd".repeat(32), "video/mp4", 4_200_000, "如何开瓶", "zh-CN"));
        ProductData sheet = new ProductData(
                "Estate Red", "", Map.of(), List.of(), List.of(), List.of(), List.of(), media, Map.of());
        assertThat(PageMediaFile.of(sheet, new BatchRef("7QK2M"), Texts.in(Language.ENGLISH)))
                .extracting(PageMediaFile::title, PageMediaFile::what, PageMediaFile::address)
                .containsExactly(
                        tuple(
                                "Serving and keeping",
                                "document, PDF, 120 kB",
                                "/media/7QK2M/" + "ab".repeat(32) + ".pdf"),
                        tuple("如何开瓶", "video, MP4, 4.2 MB", "/media/7QK2M/" + "cd".repeat(32) + ".mp4"));
        assertThat(PageMediaFile.of(sheet, new BatchRef("7QK2M"), Texts.in(Language.CHINESE)))
                .extracting(PageMediaFile::title, PageMediaFile::what)
                .containsExactly(tuple("如何开瓶", "视频, MP4, 4.2 MB"), tuple("Serving and keeping", "文件, PDF, 120 kB"));
    }

    @Test
    void partsInsideAreToldByNamePiecesDayAndAPublicMaker() {
        long later = TIME + 40L * 86_400_000;
        List<PublicPartView> inside = List.of(
                part("Battery", 1, TIME, PublicPartView.Maker.BRAND, PublicPartView.Condition.IN_ORDER),
                part("Cell", 96, later, PublicPartView.Maker.SUPPLIER, PublicPartView.Condition.HELD),
                part("Fan", 2, TIME, PublicPartView.Maker.BOTH, PublicPartView.Condition.RECALLED),
                part("Screw", 8, TIME, PublicPartView.Maker.UNTOLD, PublicPartView.Condition.IN_ORDER));
        assertThat(page(withInside(inside), Language.ENGLISH).detailsSection().inside())
                .extracting(DetailsSection.Part::name, DetailsSection.Part::words, DetailsSection.Part::warning)
                .containsExactly(
                        tuple("Battery", "1 piece · built in on September 21, 2026 · made by Helan Estate", ""),
                        tuple(
                                "Cell",
                                "96 pieces · built in between September 21, 2026 and October 31, 2026"
                                        + " · made by an authorised supplier",
                                "Helan Estate is checking this part. Ask Helan Estate before you use the product."),
                        tuple(
                                "Fan",
                                "2 pieces · built in on September 21, 2026 · made by Helan Estate and by an"
                                        + " authorised supplier",
                                "Helan Estate has recalled this part. Ask Helan Estate before you use the product."),
                        tuple("Screw", "8 pieces · built in on September 21, 2026", ""));
        assertThat(page(withInside(inside), Language.CHINESE).detailsSection().inside())
                .extracting(DetailsSection.Part::words, DetailsSection.Part::warning)
                .containsExactly(
                        tuple("1件 · 2026年9月21日装入 · 由Helan Estate制造", ""),
                        tuple("96件 · 2026年9月21日至2026年10月31日装入 · 由授权供应商制造", "Helan Estate正在核查此零件。使用产品前请咨询Helan Estate。"),
                        tuple("2件 · 2026年9月21日装入 · 由Helan Estate及授权供应商制造", "Helan Estate已召回此零件。使用产品前请咨询Helan Estate。"),
                        tuple("8件 · 2026年9月21日装入", ""));
        assertThat(page(withInside(List.of()), Language.ENGLISH)
                        .detailsSection()
                        .inside())
                .isEmpty();
    }

    @Test
    void theJsonSaysTheSameOfThePartsInsideAndNothingWhereNoneIsShown() {
        PublicPartView cells = part("Cell", 96, TIME, PublicPartView.Maker.SUPPLIER, PublicPartView.Condition.HELD);
        assertThat(VerdictJson.of(withInside(List.of(cells)), Optional.empty(), Language.ENGLISH)
                        .getJsonArray("inside"))
                .containsExactly(JsonFactory.object()
                        .add("name", "Cell")
                        .add("pieces", 96)
                        .add("firstBuiltIn", TIME)
                        .add("lastBuiltIn", TIME)
                        .add("maker", "SUPPLIER")
                        .add("condition", "HELD")
                        .build());
        assertThat(VerdictJson.of(withInside(List.of()), Optional.empty(), Language.ENGLISH))
                .doesNotContainKey("inside");
    }

    @Test
    void aPartThatIsHeldOrRecalledIsTheCheckThatIsOpen() {
        says(
                "status.part-held",
                "A part inside is being checked. Ask Helan Estate before you buy or use it.",
                "内部有零件正在核查。购买或使用前，请先咨询Helan Estate。");
        says(
                "status.part-recalled",
                "A part inside has been recalled. Ask Helan Estate before you buy or use it.",
                "内部有零件已被召回。购买或使用前，请先咨询Helan Estate。");
    }

    private static void says(String detail, String english, String chinese) {
        Verdict verdict = verdict(
                VerdictState.OPEN,
                "Helan Estate",
                IN_PARIS,
                List.of(new Reason(Question.STATUS, Answer.NOT_CHECKED, detail, "")));
        ItemPage inEnglish = page(verdict, Language.ENGLISH);
        ItemPage inChinese = page(verdict, Language.CHINESE);
        assertThat(inEnglish.headline() + " " + inEnglish.advice()).isEqualTo(english);
        assertThat(inChinese.headline() + inChinese.advice()).isEqualTo(chinese);
        assertThat(inEnglish.reasonsSection().asks().stream()
                        .flatMap(ask -> ask.lines().stream())
                        .toList()
                        .get(0)
                        .words())
                .startsWith("The item was released; the brand ");
    }

    private static PublicPartView part(
            String name, long pieces, long last, PublicPartView.Maker maker, PublicPartView.Condition condition) {
        return new PublicPartView(name, pieces, new PublicPartView.BuiltIn(TIME, last), maker, condition);
    }

    private static final List<Reason> FITTING = List.of(
            new Reason(Question.ISSUED, Answer.FITS, "", ""),
            new Reason(Question.STATUS, Answer.FITS, "status.released", ""),
            new Reason(Question.PLACE, Answer.NOT_CHECKED, "place.not-asked", ""));

    private static final long TIME = 1_790_000_000_000L;

    private static Verdict verdict(VerdictState state, String brand, Verdict.Sale sale, List<Reason> reasons) {
        SealStatus seal = state == VerdictState.OPENED
                ? new SealStatus(true, Optional.of(new ItemUnsealing(TIME, "2026-10-05", "FR-IDF", "")))
                : SealStatus.UNWATCHED;
        return new Verdict(
                state,
                "ABC",
                Optional.empty(),
                brand,
                "helan.example",
                Optional.of(new ProductData(
                        "Estate Red",
                        "",
                        Map.of(),
                        List.of("0".repeat(64)),
                        List.of("A cork", "A wax seal"),
                        List.of())),
                reasons,
                List.of(),
                List.of(),
                Optional.of(sale),
                Optional.of(new RecallInForce("lot", "L-19", "The cork leaks", "Bring the bottle back.")),
                PlaceComparison.NONE,
                new ItemStanding("released", "L-19", 7, 3, "2026-10", 2, seal),
                new RecordFreshness(5, TIME, TIME + 1_000, List.of()),
                ExpectedLabelContent.NONE,
                PackVerdictReasons.NONE);
    }

    private static Verdict with(Optional<RecallInForce> recall, RecordFreshness record, VerdictState state) {
        Verdict verdict = verdict(state, "Helan Estate", IN_PARIS, FITTING);
        return new Verdict(
                state,
                verdict.code(),
                verdict.item(),
                verdict.brand(),
                verdict.domain(),
                verdict.product(),
                verdict.reasons(),
                verdict.journey(),
                verdict.inside(),
                verdict.sale(),
                recall,
                PlaceComparison.NONE,
                verdict.standing(),
                record,
                ExpectedLabelContent.NONE,
                PackVerdictReasons.NONE);
    }

    private static Verdict withInside(List<PublicPartView> inside) {
        Verdict verdict = verdict(VerdictState.OPEN, "Helan Estate", IN_PARIS, FITTING);
        return new Verdict(
                verdict.state(),
                verdict.code(),
                verdict.item(),
                verdict.brand(),
                verdict.domain(),
                verdict.product(),
                verdict.reasons(),
                verdict.journey(),
                inside,
                verdict.sale(),
                verdict.recall(),
                PlaceComparison.NONE,
                verdict.standing(),
                verdict.record(),
                ExpectedLabelContent.NONE,
                PackVerdictReasons.NONE);
    }

    private static ItemPage page(Verdict verdict, Language language) {
        return new ItemPage(verdict, asked(language, Map.of()), PackPageContent.NONE, BrandContent.NONE);
    }

    private static ItemPageParameters asked(Language language, Map<String, String> parameters) {
        return ItemPageParameters.of(
                new ItemPageAddress(Optional.empty(), "ABC"),
                "http://127.0.0.1:8080",
                Texts.in(language),
                parameters::get);
    }
}
