package com.jitrace.app.web.rest.gate;

import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.supply.attachment.AttachmentReader;
import com.jitrace.app.supply.decision.GatePartUnit;
import com.jitrace.app.supply.decision.GateRefusalReason;
import com.jitrace.app.supply.part.PartRecordOrigin;
import com.jitrace.app.supply.receiving.GateScan;
import com.jitrace.app.supply.receiving.GateScanService;
import com.jitrace.app.supply.receiving.LotSample;
import com.jitrace.app.supply.source.ExpectedPartAppearanceService;
import com.jitrace.app.supply.source.PartSource;
import com.jitrace.app.supply.specification.CharacteristicValuesReading;
import com.jitrace.app.supply.specification.NominalValue;
import com.jitrace.app.supply.specification.Specification;
import com.jitrace.app.supply.specification.SpecificationCharacteristic;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.rest.RestResponses;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(
        name = "GateScanAnswer",
        description =
                "A gate's answer to one scan. With the decision MEASURE nothing is stored, and it has only client, item, product and measure.")
public record GateScanResponse(
        @Schema(description = "The device's own id for the scan")
        String client,

        @Schema(description = "Like 7F3KQ/12; empty if the scan names no part")
        String item,

        @Schema(enumeration = {"ACCEPT", "QUARANTINE", "REJECT", "MEASURE"})
        String decision,

        @Schema(description = "The part number's name, or empty")
        String product,

        @Schema(description = "For one part: what to compare with it")
        Optional<GatePartRecord> onRecord,

        @Schema(
                description =
                        "With MEASURE: scan the part again with these values. With a box of one lot: send its label again with those of one piece.")
        Optional<List<WantedMeasurement>> measure,

        Optional<String> id,
        Optional<String> gate,

        @Schema(description = "Its number among the gate's decisions")
        Optional<Long> place,

        @Schema(description = "What was scanned") Optional<String> code,
        Optional<List<GateRefusalReasonResponse>> reasons,

        @Schema(
                description =
                        "The part was measured out of its unit and passed; its decision stays QUARANTINE with IN_UNIT")
        Optional<Boolean> goodSample,

        @Schema(
                description =
                        "Present if it is put aside only until its supplier's record comes; the gate then judges it by itself")
        Optional<Boolean> awaitsRecord,

        @Schema(description = "The reason that a person gave")
        Optional<String> words,

        @Schema(description = "The id of the decision that this one replaces, or empty")
        Optional<String> overrules,

        @Schema(description = "The SHA-256 of the decision's document, as on the chain")
        Optional<String> document,

        @Schema(description = "0 if nothing was sent to the chain")
        Optional<Long> submission,

        @Schema(description = "Milliseconds since 1970") Optional<Long> scannedAt,
        @Schema(description = "Milliseconds since 1970") Optional<Long> decidedAt,
        @Schema(description = "The person's name") Optional<String> by,
        Optional<List<GateDeviation>> deviations,

        @Schema(description = "Why a rule stops it, or the warnings and notes of rules about an accepted one")
        Optional<List<String>> ruleTexts,

        @Schema(description = "How many parts of the unit must still be measured")
        Optional<Long> toMeasure,

        @Schema(description = "The scanner seems to be set to another keyboard layout")
        Optional<Boolean> keyboard,

        @Schema(description = "The scan was sent before, and this is its first decision")
        Optional<Boolean> again,

        @Schema(description = "If a unit was scanned: its id")
        Optional<String> unit,

        @Schema(description = "With unit: how many parts it holds")
        Optional<Integer> parts,

        @Schema(description = "With unit: the first of its parts that must not come in")
        Optional<List<GateUnitProblem>> troubles,

        @Schema(
                description =
                        "Present for a box of one lot, a measured part or a part of a stopped lot, if the lot has a sampling plan")
        Optional<GateLotSample> sample) {

    public record GateLotSample(
            @Schema(description = "Its number, or empty") String lot,
            int sampleSize,

            @Schema(description = "The most parts that may fail")
            int acceptanceNumber,

            int measured,
            int failed,

            @Schema(description = "The whole lot is on hold until an administrator lifts that")
            boolean stopped,

            @Schema(description = "All this in words") String text) {
        static GateLotSample of(LotSample one, Language language) {
            return new GateLotSample(
                    one.lot(),
                    one.sampleSize(),
                    one.acceptanceNumber(),
                    one.measured(),
                    one.failed(),
                    one.stopped(),
                    one.in(Texts.in(language)));
        }
    }

    @Schema(description = "What is not on record is empty")
    public record GatePartRecord(
            @Schema(description = "Its path on this site") String picture,
            String maker,

            @Schema(description = "Present if it is not the maker")
            Optional<String> supplier,

            @Schema(description = "Present if the manufacturer has signed the record for its supplier")
            Optional<PartRecordOrigin> entered,

            String serial,
            String lot,
            @Schema(description = "Like length 10.2 mm") List<String> values,

            @Schema(description = "Those that are here for the part, its lot or its heat")
            List<GatePartFile> files) {}

    public record GatePartFile(
            @Schema(description = "Its kind in words, by the languages en and zh-CN")
            Map<String, String> label,

            String sha256) {
        static GatePartFile of(AttachmentReader.ItemFile file) {
            return new GatePartFile(
                    Language.CONSOLE.stream().collect(Collectors.toMap(Language::tag, file.kind()::in)), file.file());
        }
    }

    public record WantedMeasurement(
            String name,
            @Schema(description = "UCUM") String unit,

            @Schema(description = "The nominal value with its limits, or the expected words")
            String target,

            @Schema(description = "Whether the value is a decimal")
            boolean number,

            boolean required,

            @Schema(description = "Why the value that was sent cannot be read; the scan has decided nothing")
            Optional<String> unreadable) {
        static List<WantedMeasurement> of(
                Specification demanded, List<CharacteristicValuesReading.Unreadable> unreadable, Language language) {
            return demanded.characteristics().stream()
                    .map(one -> of(one, unreadable, language))
                    .toList();
        }

        private static WantedMeasurement of(
                SpecificationCharacteristic one,
                List<CharacteristicValuesReading.Unreadable> unreadable,
                Language language) {
            return new WantedMeasurement(
                    one.name(),
                    one.unit(),
                    one.target().shown(),
                    one.target() instanceof NominalValue.Number,
                    one.required(),
                    unreadable.stream()
                            .filter(value -> value.name().equals(one.name()))
                            .findFirst()
                            .map(value -> value.why().in(Texts.in(language))));
        }
    }

    static GateScanResponse of(
            GateScanService.Decided decided,
            Optional<ExpectedPartAppearanceService.PartOnRecord> onRecord,
            Language language) {
        GateScan scan = decided.scan();
        return new GateScanResponse(
                scan.clientId(),
                scan.item().map(RecordedGateDecisionResponse::name).orElse(""),
                scan.decision().name(),
                decided.product(),
                onRecord.map(one -> new GatePartRecord(
                        one.picture(),
                        one.source().map(PartSource::maker).orElse(""),
                        one.source()
                                .filter(part -> !part.maker().equals(part.supplier()))
                                .map(PartSource::supplier),
                        one.source().flatMap(PartSource::entered),
                        one.serial(),
                        one.lot(),
                        one.values(),
                        one.files().stream().map(GatePartFile::of).toList())),
                decided.nextPiece().map(demanded -> WantedMeasurement.of(demanded, List.of(), language)),
                Optional.of(scan.id()),
                Optional.of(scan.gateId()),
                Optional.of(scan.place()),
                Optional.of(scan.seen()),
                Optional.of(GateRefusalReasonResponse.of(scan.reasons())),
                Optional.of(scan.isGoodSample()),
                Optional.of(true).filter(any -> scan.awaitsRecord()),
                Optional.of(scan.words()),
                Optional.of(scan.overrules()),
                Optional.of(scan.doc()),
                Optional.of(scan.outboxId()),
                Optional.of(scan.scannedAt()),
                Optional.of(scan.decidedAt()),
                Optional.of(scan.decidedByName()),
                Optional.of(GateDeviation.of(decided.findings())),
                RestResponses.unlessEmpty(decided.ruleTexts().stream()
                        .map(text -> text.in(language))
                        .toList()),
                Optional.of(decided.toMeasure()),
                Optional.of(scan.reasons().contains(GateRefusalReason.MISTYPED)
                        && ScannedLabelText.suggestsOtherKeyboard(scan.seen())),
                Optional.of(decided.again()),
                scan.unit().map(GatePartUnit::id),
                scan.unit().map(GatePartUnit::parts),
                scan.unit().map(GateUnitProblem::of),
                decided.sample().map(one -> GateLotSample.of(one, language)));
    }

    static GateScanResponse of(GateScanService.MeasurementsAsked asked, Language language) {
        return new GateScanResponse(
                asked.clientId(),
                RecordedGateDecisionResponse.name(asked.item()),
                "MEASURE",
                asked.product(),
                Optional.empty(),
                Optional.of(WantedMeasurement.of(asked.specification(), asked.unreadable(), language)),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }
}
