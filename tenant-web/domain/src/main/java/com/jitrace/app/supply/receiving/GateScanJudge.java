package com.jitrace.app.supply.receiving;

import com.jitrace.app.extension.PackFinding;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.goods.movement.MovementRuleResult;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.measurement.UnreadableCause;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.decision.GateDecision;
import com.jitrace.app.supply.decision.GatePartItem;
import com.jitrace.app.supply.decision.GateRefusalReason;
import com.jitrace.app.supply.decision.GateScanInput;
import com.jitrace.app.supply.decision.GateScannedGoods;
import com.jitrace.app.supply.decision.SpecificationDeviation;
import com.jitrace.app.supply.gate.ReceivingGate;
import com.jitrace.app.supply.part.PartRepository;
import com.jitrace.app.supply.receiving.GateScanService.Answer;
import com.jitrace.app.supply.receiving.GateScanService.Decided;
import com.jitrace.app.supply.receiving.GateScanService.MeasurementsAsked;
import com.jitrace.app.supply.specification.CharacteristicValuesReading;
import com.jitrace.app.supply.specification.MeasuredValues;
import com.jitrace.app.supply.specification.Specification;
import com.jitrace.app.supply.specification.SpecificationComparison;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.LocalisableMessage;
import com.jitrace.app.text.Texts;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Decides about one scan and stores the decision, in a transaction that holds the lock of all gates. */
@ApplicationScoped
class GateScanJudge {
    /** Scans that are older than this, or from the future, get the present time, because the chain would refuse theirs. */
    private static final long AGE_MILLIS_MAX = 71 * 3_600_000L;

    /** Shorter numbers, such as that of box 2, are usual values too. */
    private static final int SCANNED_CHARACTERS_MIN = 4;

    private final UnitOfWork unitOfWork;
    private final GateSampler gateSampler;
    private final GateDecisionLog gateDecisionLog;
    private final RepeatedCodeHandler repeatedCodeHandler;
    private final GatePartStateRepository gatePartStateRepository;
    private final WaitingGateScanRepository waitingGateScanRepository;
    private final GateScanRepository gateScanRepository;
    private final PartRepository partRepository;

    @Inject
    GateScanJudge(
            UnitOfWork unitOfWork,
            GateSampler gateSampler,
            GateDecisionLog gateDecisionLog,
            RepeatedCodeHandler repeatedCodeHandler,
            GatePartStateRepository gatePartStateRepository,
            WaitingGateScanRepository waitingGateScanRepository,
            GateScanRepository gateScanRepository,
            PartRepository partRepository) {
        this.unitOfWork = unitOfWork;
        this.gateSampler = gateSampler;
        this.gateDecisionLog = gateDecisionLog;
        this.repeatedCodeHandler = repeatedCodeHandler;
        this.gatePartStateRepository = gatePartStateRepository;
        this.waitingGateScanRepository = waitingGateScanRepository;
        this.gateScanRepository = gateScanRepository;
        this.partRepository = partRepository;
    }

    /** A scan that is sent again gets its first decision. Values that cannot be read decide nothing, and are asked for again. */
    Answer decideOnce(ReceivingGate gate, AskedScan asked, SeenAtGate seen, MovementRuleResult ofRules) {
        Optional<GateScan> earlier = gateScanRepository.findByClientId(gate.id(), asked.clientId());
        if (earlier.isPresent()) {
            return new Decided(earlier.get(), List.of(), 0, true, "", List.of(), Optional.empty(), Optional.empty());
        }
        Optional<GatePartItem> item = seen.unit().map(GateUnitFacts::parts).orElse(seen.part()).stream()
                .map(GatePartFacts::item)
                .findFirst();
        Optional<Specification> demanded = asked.scan()
                .measured()
                .flatMap(any -> item)
                .flatMap(part -> gateSampler.at(gate).demanded(part.product()));
        if (demanded.isEmpty()) {
            return decide(gate, asked, seen, ofRules);
        }
        CharacteristicValuesReading reading = CharacteristicValuesReading.of(
                demanded.get(), asked.scan().measured().orElseThrow());
        // a typing error would stay with the part, and count against its supplier
        List<CharacteristicValuesReading.Unreadable> unreadable = Stream.concat(
                        reading.unreadable().stream(),
                        lotNumbersAmong(
                                asked.scan().measured().orElseThrow(),
                                demanded.get().compare(reading.values())))
                .toList();
        if (!unreadable.isEmpty() && asked.scan().offline() != GateScanInput.Offline.LET_IN) {
            return new MeasurementsAsked(asked.clientId(), item.orElseThrow(), demanded.get(), "", unreadable);
        }
        boolean hasValues =
                !reading.values().values().isEmpty() || !reading.unknown().isEmpty();
        GateScanInput read = asked.scan()
                .withMeasured(Optional.of(reading.values()).filter(any -> hasValues && unreadable.isEmpty()));
        return decide(
                gate, new AskedScan(asked.who(), asked.self(), read, asked.clientId(), asked.code()), seen, ofRules);
    }

    /** A scanner types a supplier's own barcode into the field of a value, and a number of digits would stop the lot as a deviation. */
    private Stream<CharacteristicValuesReading.Unreadable> lotNumbersAmong(
            MeasuredValues typed, SpecificationComparison compared) {
        return compared.deviations().stream()
                .flatMap(deviation -> typed.value(deviation.name()).stream()
                        .map(value -> value.text().strip())
                        .filter(text -> text.length() >= SCANNED_CHARACTERS_MIN
                                && !partRepository.numbered(text).isEmpty())
                        .map(text -> new CharacteristicValuesReading.Unreadable(
                                deviation.name(),
                                text,
                                UnreadableCause.NOT_A_NUMBER,
                                LocalisableMessage.of("receiving.lot.number-as-value"))));
    }

    Answer decide(ReceivingGate gate, AskedScan asked, SeenAtGate seen, MovementRuleResult ofRules) {
        GateSampler.AtGate sample = gateSampler.at(gate);
        GateScanRules rules = new GateScanRules(
                sample, seen.expected(), asked.scan(), !ofRules.refusals().isEmpty());
        if (seen.unit().isPresent()) {
            GateUnitFacts unit = seen.unit().get().completed(gatePartStateRepository, seen.height());
            GateScanRules.UnitRuling ruled = rules.of(unit.with(sample.withStops(unit.parts())));
            return store(gate, asked, Optional.of(ruled.unit()), ruled.ruling(), ofRules);
        }
        if (seen.part().isEmpty()) {
            GateDecision unknown = GateDecision.of(seen.otherwise(), seen.expected())
                    .after(asked.scan().offline());
            return storeOrWait(gate, asked, seen, GateScanRules.Ruling.only(unknown), ofRules);
        }
        GatePartFacts part = sample.withStops(gatePartStateRepository.complete(seen.part(), seen.height()))
                .getFirst();
        Optional<Specification> question = rules.question(part);
        if (question.isEmpty()) {
            Decided decided = storeOrWait(gate, asked, seen, rules.of(part), ofRules);
            repeatedCodeHandler.note(gate, decided.scan(), part);
            return decided;
        }
        if (part.unit().isEmpty()) {
            gatePartStateRepository.awaitMeasurement(gate, part, unitOfWork.now());
        }
        return new MeasurementsAsked(asked.clientId(), part.item(), question.get(), "", List.of());
    }

    private Decided storeOrWait(
            ReceivingGate gate,
            AskedScan asked,
            SeenAtGate seen,
            GateScanRules.Ruling ruling,
            MovementRuleResult ofRules) {
        Optional<GateScannedGoods> part =
                seen.part().stream().<GateScannedGoods>map(GatePartFacts::item).findFirst();
        Optional<GateDecision> waiting = ruling.decision().awaitingRecord().filter(any -> seen.lacksRecord());
        Decided decided =
                store(gate, asked, part, waiting.map(GateScanRules.Ruling::only).orElse(ruling), ofRules);
        if (waiting.isPresent()) {
            waitingGateScanRepository.add(
                    ScannedLabelText.code(asked.scan().seen())
                            .map(Code::value)
                            .orElse(asked.scan().seen()),
                    decided.scan(),
                    seen.height());
        }
        return decided;
    }

    private Decided store(
            ReceivingGate gate,
            AskedScan asked,
            Optional<GateScannedGoods> arrival,
            GateScanRules.Ruling ruling,
            MovementRuleResult ofRules) {
        Optional<MovementRefusal> refusal = ruling.parts().stream()
                .flatMap(part -> part.facts().warnings().expired().stream())
                .map(day -> new MovementRefusal("", "assembly.expired").withArguments(day.toString()))
                .findFirst()
                .or(() -> ofRules.refusals().stream().findFirst())
                .filter(one -> ruling.decision().reasons().contains(GateRefusalReason.AGAINST_RULE));
        Optional<BilingualText> ruleText =
                refusal.map(one -> BilingualText.by(language -> one.sentence(Texts.in(language))));
        BilingualText words = ruleText.map(text -> BilingualText.by(language -> cut(text.in(language))))
                .orElse(new BilingualText("", ""));
        GateScan scan = gateDecisionLog.enter(
                gate,
                asked.self().brandParty(),
                asked.who(),
                new GateDecisionLog.Entry(
                        kept(asked), arrival, ruling.decision(), ruling.parts(), words.english(), "", words.chinese()));
        return new Decided(
                scan,
                ruling.findings(),
                ruling.toMeasure(),
                false,
                "",
                ruling.decision().isAccepted()
                        ? ofRules.findings().stream().map(PackFinding::text).toList()
                        : ruleText.stream().toList(),
                ruling.sample(),
                ruling.nextPiece());
    }

    private static String cut(String sentence) {
        return sentence.substring(0, Math.min(sentence.length(), GateDecisionRecord.WORDS_CHARACTERS_MAX));
    }

    private GateDecisionRecord.Scan kept(AskedScan asked) {
        long now = unitOfWork.now();
        return new GateDecisionRecord.Scan(
                asked.clientId(),
                legible(asked.scan().seen()),
                asked.scan().measured().map(GateScanJudge::written).orElse(""),
                asked.scan()
                        .at()
                        .filter(at -> at <= now && at >= now - AGE_MILLIS_MAX)
                        .orElse(now));
    }

    /** The scanned text with blanks in place of unprintable characters, cut to the stored length. */
    static String legible(String seen) {
        StringBuilder out = new StringBuilder();
        seen.codePoints()
                .limit(GateScan.SEEN_CHARACTERS_MAX / 2)
                .map(c -> Character.isISOControl(c)
                                || !Character.isDefined(c)
                                || Character.getType(c) == Character.SURROGATE
                        ? ' '
                        : c)
                .forEach(out::appendCodePoint);
        return out.toString().strip();
    }

    private static String written(MeasuredValues measured) {
        return SpecificationDeviation.array(new TreeMap<>(measured.values())
                .entrySet().stream()
                        .map(one -> CanonicalJson.EMPTY
                                .with("name", one.getKey())
                                .with("unit", one.getValue().unit())
                                .with("value", one.getValue().text())));
    }
}
