package com.jitrace.app.consumer.verification;

import com.jitrace.app.consumer.pagefact.PublishedItemFact;
import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.goods.catalogue.ProductMediaLink;
import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.outcome.IndustryPackFindingResponse;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.supply.assembly.PublicPartView;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.MovementOnBehalfDetector;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import jakarta.json.JsonObject;
import jakarta.json.bind.annotation.JsonbPropertyOrder;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The verdict as programs read it, and as reports and certificates keep it for the verifier. {@link VerdictJson} serialises it. */
@Schema(
        name = "VerdictAnswer",
        description = "The answer to a check of a code. Apart from the place, it is the same for everybody.")
@JsonbPropertyOrder({"state", "assessment", "headline"})
public record VerdictResponse(
        @Schema(description = "The first of the states that applies; UNAVAILABLE says nothing about the code")
        VerdictState state,

        @Schema(description = "CLEAR only if nothing speaks against the item, and no restore may have lost a warning")
        VerdictWording.Assessment assessment,

        @Schema(description = "The state as a sentence for the consumer")
        String headline,

        @Schema(description = "For questions about this verdict, like 5A3F8-1C0D2")
        String reference,

        @Schema(description = "As it was sent; normalised when it is well-formed")
        String code,

        @Schema(description = "The brand's name, or empty") String brand,

        @Schema(description = "Of an issued code: 14 digits")
        Optional<String> gtin,

        @Schema(description = "Of an issued code: batch and index, like 7F3KQ/12")
        Optional<String> item,

        Optional<VerdictProduct> product,

        @Schema(description = "Only when the brand has replaced some of it since the item's release")
        Optional<VerdictEarlierProduct> productAsReleased,

        Optional<VerdictLot> lot,

        @Schema(description = "The questions that the record answers")
        List<VerdictReason> reasons,

        @Schema(description = "What the brand's industry packs say; the state does not depend on it")
        Optional<List<IndustryPackFindingResponse>> findings,

        @Schema(description = "The step values and files that the brand shows; left out when there are none")
        Optional<List<VerdictFact>> facts,

        @Schema(description = "The recorded events, oldest first")
        List<VerdictStep> journey,

        @Schema(description = "The parts that the brand shows to everybody; left out when there are none")
        Optional<List<VerdictPart>> inside,

        Optional<VerdictSale> sale,

        @Schema(description = "Only when the request names a place")
        Optional<VerdictPlace> place,

        Optional<VerdictRecall> recall,

        @Schema(description = "The item's adopted serial; the code is then the one that it is bound to")
        Optional<String> serial,

        @Schema(
                description =
                        "Only for a serial that can be guessed, and is not looked up: the recalls of some of the product's items")
        Optional<List<VerdictRecall>> possibleRecalls,

        Optional<ItemOwnerResponse> owner,
        VerdictChecks checks,

        @Schema(description = "The brand's acts about this item that are not certified yet")
        List<String> waiting,

        @Schema(description = "Milliseconds since 1970") long checkedAt,
        VerdictRecord record,

        @Schema(
                description =
                        "Lets anybody check the answer against the chain (docs/spec/proof.md); left out when there is none")
        Optional<JsonObject> proof) {

    static VerdictResponse withoutProof(Verdict verdict, Language language) {
        Texts texts = Texts.in(language);
        VerdictWording wording = new VerdictWording(verdict, texts);
        return new VerdictResponse(
                verdict.state(),
                wording.assessment(),
                wording.recorded(),
                verdict.reference(),
                verdict.code(),
                verdict.brand(),
                verdict.item().map(item -> item.gtin().value()),
                verdict.item().map(item -> item.ref() + "/" + item.index()),
                verdict.product().map(sheet -> VerdictProduct.of(sheet, verdict)),
                verdict.label().asReleased().map(VerdictEarlierProduct::of),
                unlessEmpty(verdict.standing().lot())
                        .map(lot -> VerdictLot.of(lot, verdict.label().days())),
                verdict.reasons().stream().map(VerdictReason::of).toList(),
                unlessEmpty(
                        verdict.packs().findings(),
                        finding -> new IndustryPackFindingResponse(
                                finding.pack(), finding.severity(), finding.code(), finding.in(texts))),
                unlessEmpty(verdict.packs().facts(), fact -> VerdictFact.of(fact, texts)),
                VerdictStep.allOf(verdict),
                unlessEmpty(verdict.inside(), VerdictPart::of),
                verdict.sale().map(VerdictSale::of),
                unlessEmpty(verdict.place()).map(place -> VerdictPlace.of(verdict.comparison())),
                verdict.recall().map(VerdictRecall::of),
                verdict.isGuessable() ? Optional.empty() : unlessEmpty(verdict.serial()),
                verdict.isGuessable()
                        ? Optional.of(verdict.label().possibleRecalls().stream()
                                .map(VerdictRecall::of)
                                .toList())
                        : Optional.empty(),
                verdict.owner().map(ItemOwnerResponse::of),
                VerdictChecks.of(verdict.standing()),
                verdict.record().waiting(),
                verdict.record().checkedAt(),
                new VerdictRecord(verdict.record().height(), verdict.record().blockTime()),
                Optional.empty());
    }

    private static Optional<String> unlessEmpty(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }

    private static <T, R> Optional<List<R>> unlessEmpty(List<T> values, Function<T, R> response) {
        return values.isEmpty()
                ? Optional.empty()
                : Optional.of(values.stream().map(response).toList());
    }

    private static Optional<Boolean> onlyIfTrue(boolean flag) {
        return flag ? Optional.of(true) : Optional.empty();
    }

    @Schema(description = "The brand's product data in its own words, whatever the language asked for")
    public record VerdictProduct(
            String name,
            String description,

            @Schema(description = "Values by pack.attribute")
            Map<String, String> attributes,

            @Schema(description = "Documents and videos") List<VerdictMedia> media) {

        static VerdictProduct of(ProductData sheet, Verdict verdict) {
            return new VerdictProduct(
                    sheet.name(),
                    sheet.description(),
                    sheet.published().attributes(),
                    verdict.item()
                            .map(item -> sheet.media().stream()
                                    .map(file -> VerdictMedia.of(file, item.ref()))
                                    .toList())
                            .orElse(List.of()));
        }
    }

    public record VerdictEarlierProduct(String name, String description, Map<String, String> attributes) {

        static VerdictEarlierProduct of(ProductData sheet) {
            return new VerdictEarlierProduct(
                    sheet.name(), sheet.description(), sheet.published().attributes());
        }
    }

    @Schema(description = "The item's production lot; days are like 2026-12-24")
    public record VerdictLot(
            String label, Optional<String> made, Optional<String> expires, Optional<String> bestBefore) {

        static VerdictLot of(String label, LotDates days) {
            return new VerdictLot(
                    label,
                    days.made().map(LocalDate::toString),
                    days.expires().map(LocalDate::toString),
                    days.bestBefore().map(LocalDate::toString));
        }
    }

    public record VerdictFact(
            @Schema(description = "As in the brand's rules, like last.test.passed or file.picture")
            String name,

            @Schema(description = "As it is stored; of a file, its SHA-256")
            String value,

            @Schema(description = "The index of its step or note in the chain's log")
            long entry,

            String label,

            @Schema(description = "The value in words; of a file, its kind and size")
            String text,

            @Schema(description = "Of a file: its path on this server, as long as the brand shows it")
            Optional<String> address,

            Optional<String> mediaType) {

        static VerdictFact of(PublishedItemFact fact, Texts texts) {
            return new VerdictFact(
                    fact.name(),
                    fact.value(),
                    fact.entry(),
                    fact.label(texts),
                    fact.text(texts),
                    fact.file().map(PublishedItemFact.File::address),
                    fact.file().map(file -> file.kind().mediaType()));
        }
    }

    public record VerdictMedia(
            @Schema(description = "Its public address on this server")
            String address,

            String sha256,
            String mediaType,
            long bytes,
            String title,
            @Schema(description = "Like en or zh-CN") String language) {

        static VerdictMedia of(ProductMediaLink file, BatchRef ref) {
            return new VerdictMedia(
                    file.address(ref), file.sha256(), file.mediaType(), file.bytes(), file.title(), file.language());
        }
    }

    public record VerdictReason(
            @Schema(description = "ISSUED is answered with a proof; the other answers are indications")
            Verdict.Question question,

            Verdict.Answer answer,

            @Schema(description = "A stable code that says more, like status.sold, or empty")
            String id,

            @Schema(description = "A value that belongs to the code, or empty")
            String argument) {

        static VerdictReason of(Verdict.Reason reason) {
            return new VerdictReason(reason.question(), reason.answer(), reason.detail(), reason.argument());
        }
    }

    public record VerdictStep(
            @Schema(description = "The kind of entry (docs/spec/entries.md), like ship")
            String act,

            @Schema(description = "Of its block, in milliseconds since 1970")
            long time,

            @Schema(description = "The day at its place, like 2026-12-24")
            String day,

            @Schema(description = "ISO 3166-1, or empty") String country,
            @Schema(description = "ISO 3166-2, or empty") String region,

            @Schema(description = "Empty when it is not shown")
            String city,

            @Schema(description = "Of a known city: its prefecture, county or town, like CN-4405")
            Optional<String> division,

            @Schema(
                    description = "Who recorded it",
                    enumeration = {"brand", "partner"})
            String by,

            @Schema(description = "The entry's index in the chain's log")
            long entry,

            @Schema(
                    description =
                            "Present if it is only a means for the next entry, in a step that the brand recorded for a dealer")
            Optional<Boolean> means) {

        static List<VerdictStep> allOf(Verdict verdict) {
            MovementOnBehalfDetector detector = new MovementOnBehalfDetector(verdict.events());
            return IntStream.range(0, verdict.journey().size())
                    .mapToObj(at -> of(verdict.journey().get(at), detector.isMeans(at)))
                    .toList();
        }

        private static VerdictStep of(DatedJourneyStep step, boolean isMeans) {
            return new VerdictStep(
                    step.event().act(),
                    step.event().blockTime(),
                    step.day().toString(),
                    step.event().country(),
                    step.event().region(),
                    step.city(),
                    step.division(),
                    step.byBrand() ? "brand" : "partner",
                    step.event().leafIndex(),
                    onlyIfTrue(isMeans));
        }
    }

    @Schema(description = "The pieces of one part number in the item")
    public record VerdictPart(
            String name,
            long pieces,

            @Schema(description = "Of a material, like 35.5 g")
            Optional<String> amount,

            @Schema(description = "Present if any was taken out of another sold item")
            Optional<Boolean> used,

            @Schema(description = "Present if it is HELD only because its supplier has reported a fault")
            Optional<Boolean> suppliersNotice,

            @Schema(description = "Milliseconds since 1970") long firstBuiltIn,
            @Schema(description = "Milliseconds since 1970") long lastBuiltIn,

            @Schema(description = "Who recorded their making")
            PublicPartView.Maker maker,

            @Schema(description = "The worst among the pieces")
            PublicPartView.Condition condition) {

        static VerdictPart of(PublicPartView part) {
            return new VerdictPart(
                    part.name(),
                    part.unit().whole(part.pieces()),
                    part.unit().amount(part.pieces()),
                    onlyIfTrue(part.used()),
                    onlyIfTrue(part.onSuppliersNotice()),
                    part.builtIn().first(),
                    part.builtIn().last(),
                    part.maker(),
                    part.condition());
        }
    }

    @Schema(description = "The recorded sale")
    public record VerdictSale(
            @Schema(description = "The day at its place, like 2026-12-24")
            String date,

            @Schema(description = "Empty when it is not shown")
            String city,

            @Schema(description = "Of a known city: its prefecture, county or town, like CN-4405")
            Optional<String> division,

            @Schema(description = "ISO 3166-2") String region,
            @Schema(description = "ISO 3166-1") String country) {

        static VerdictSale of(Verdict.Sale sale) {
            return new VerdictSale(sale.day(), sale.city(), sale.division(), sale.region(), sale.country());
        }
    }

    @Schema(description = "The consumer's place, compared with those of the item")
    public record VerdictPlace(
            @Schema(description = "ISO 3166-2, or a country")
            String region,

            @Schema(description = "The consumer's prefecture, county or town")
            Optional<String> division,

            @Schema(
                    description =
                            "The areas for which an unsold item was shipped, the nearest first; empty if the brand hides them")
            List<String> destination,

            @Schema(description = "Rounded to 10; left out within one city")
            Optional<Long> kilometres,

            @Schema(description = "The area from which they are measured: a destination, or the last recorded place")
            Optional<String> from) {

        static VerdictPlace of(PlaceComparison comparison) {
            Optional<PlaceComparison.Distance> distance = comparison.distance();
            return new VerdictPlace(
                    comparison.consumer().region(),
                    unlessEmpty(comparison.consumer().division()),
                    comparison.destination(),
                    distance.map(PlaceComparison.Distance::kilometres),
                    distance.map(PlaceComparison.Distance::area));
        }
    }

    @Schema(description = "The recall in force")
    public record VerdictRecall(
            @Schema(description = "What is recalled: product, lot, batch, unit or items")
            String scope,

            @Schema(description = "The product's name, the lot's label or the batch; empty for a unit")
            String subject,

            @Schema(description = "What is wrong, in the brand's words")
            String reason,

            @Schema(description = "What to do, in the brand's words")
            String remedy) {

        static VerdictRecall of(RecallInForce recall) {
            return new VerdictRecall(recall.scope(), recall.subject(), recall.reason(), recall.remedy());
        }
    }

    @Schema(description = "How often the code was checked")
    public record VerdictChecks(
            int count,

            @Schema(description = "How many different regions were chosen")
            int regions,

            @Schema(description = "The month of the first check, like 2026-12, or empty")
            String firstMonth,

            @Schema(description = "Of a sold item: the checks since its sale")
            Optional<Integer> sinceSale) {

        static VerdictChecks of(ItemStanding standing) {
            return new VerdictChecks(
                    standing.checks(),
                    standing.regions(),
                    standing.firstMonth(),
                    standing.status().equals(ItemState.SOLD)
                            ? Optional.of(standing.checksSinceSale())
                            : Optional.empty());
        }
    }

    @Schema(description = "The last certified block that the verdict knows")
    public record VerdictRecord(
            @Schema(description = "0 when there is none") long height,
            @Schema(description = "Milliseconds since 1970") long time) {}
}
