package com.jitrace.app.supply.receiving;

import com.jitrace.app.extension.PackFinding;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.goods.movement.MovementRuleResult;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.decision.GateDecision;
import com.jitrace.app.supply.decision.GatePartItem;
import com.jitrace.app.supply.decision.GateRefusalReason;
import com.jitrace.app.supply.decision.GateScanFacts;
import com.jitrace.app.supply.decision.GateScanInput;
import com.jitrace.app.supply.decision.GateScannedGoods;
import com.jitrace.app.supply.decision.SpecificationDeviation;
import com.jitrace.app.supply.gate.GatePartNumberCoverage;
import com.jitrace.app.supply.gate.GatePartNumberRepository;
import com.jitrace.app.supply.gate.ReceivingGate;
import com.jitrace.app.supply.part.PartMakerQueries;
import com.jitrace.app.supply.part.PartRepository;
import com.jitrace.app.supply.part.SpecificationVersion;
import com.jitrace.app.supply.specification.CharacteristicValuesReading;
import com.jitrace.app.supply.specification.MeasuredValues;
import com.jitrace.app.supply.specification.Specification;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.EventGoods;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Decides about scanned parts and units at a receiving gate, stores each decision, and sends the receipts of accepted ones to the chain. */
@ApplicationScoped
public class GateScanService {
    /** Scans that are older than this, or from the future, get the present time, because the chain would refuse theirs. */
    private static final long AGE_MILLIS_MAX = 71 * 3_600_000L;

    /** The result of one scan. */
    public sealed interface Answer permits Decided, MeasurementsAsked, NoGate {}

    /**
     * The decision is stored.
     *
     * @param toMeasure how many parts of a unit must still be measured
     * @param again whether the same scan was sent before and this is its first decision
     * @param product the names of the scanned part numbers, or ""
     * @param ruleTexts why a rule stops the part, or else the warnings and notes of the rules about an accepted one
     */
    public record Decided(
            GateScan scan,
            List<SpecificationDeviation> findings,
            long toMeasure,
            boolean again,
            String product,
            List<BilingualText> ruleTexts)
            implements Answer {
        private Decided naming(String names) {
            return new Decided(scan, findings, toMeasure, again, names, ruleTexts);
        }
    }

    /**
     * No decision yet: this part belongs to the sample and must be measured first.
     *
     * @param unreadable the values of the scan that must be typed again
     */
    public record MeasurementsAsked(
            String clientId,
            GatePartItem item,
            Specification specification,
            String product,
            List<CharacteristicValuesReading.Unreadable> unreadable)
            implements Answer {}

    /** The organisation has no such gate, or it is closed. */
    public record NoGate() implements Answer {}

    private final UnitOfWork unitOfWork;
    private final UnitFactCollector unitFactCollector;
    private final CodeLookup codeLookup;
    private final PartFactCollector partFactCollector;
    private final GateDecisionLog gateDecisionLog;
    private final RepeatedCodeHandler repeatedCodeHandler;
    private final GatePartNumberRepository gatePartNumberRepository;
    private final PartMakerQueries partMakerQueries;
    private final PartRepository partRepository;
    private final GateCountRepository gateCountRepository;
    private final GatePartStateRepository gatePartStateRepository;
    private final GateForScanQueries gateForScanQueries;
    private final WaitingGateScanRepository waitingGateScanRepository;
    private final GateScanRepository gateScanRepository;

    @Inject
    GateScanService(
            UnitOfWork unitOfWork,
            UnitFactCollector unitFactCollector,
            CodeLookup codeLookup,
            PartFactCollector partFactCollector,
            GateDecisionLog gateDecisionLog,
            RepeatedCodeHandler repeatedCodeHandler,
            GatePartNumberRepository gatePartNumberRepository,
            PartMakerQueries partMakerQueries,
            PartRepository partRepository,
            GateCountRepository gateCountRepository,
            GatePartStateRepository gatePartStateRepository,
            GateForScanQueries gateForScanQueries,
            WaitingGateScanRepository waitingGateScanRepository,
            GateScanRepository gateScanRepository) {
        this.repeatedCodeHandler = repeatedCodeHandler;
        this.unitOfWork = unitOfWork;
        this.unitFactCollector = unitFactCollector;
        this.codeLookup = codeLookup;
        this.partFactCollector = partFactCollector;
        this.gateDecisionLog = gateDecisionLog;
        this.gatePartNumberRepository = gatePartNumberRepository;
        this.partMakerQueries = partMakerQueries;
        this.partRepository = partRepository;
        this.gateCountRepository = gateCountRepository;
        this.gatePartStateRepository = gatePartStateRepository;
        this.gateForScanQueries = gateForScanQueries;
        this.waitingGateScanRepository = waitingGateScanRepository;
        this.gateScanRepository = gateScanRepository;
    }

    /** Decides about scans one after the other; each decision is durable before the next scan. The answers have the same order. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK})
    public List<Answer> scan(String gate, List<GateScanInput> scans) {
        if (scans.size() > GateScanInput.SCANS_MAX) {
            throw new IllegalArgumentException(scans.size() + " scans at once");
        }
        SignedInUser who = unitOfWork.user();
        OrganisationParties self = partFactCollector.self(who.organisation());
        List<Answer> answers = new ArrayList<>();
        Map<String, Code> codes = readCodes(
                who.organisation(), scans.stream().map(GateScanInput::seen).toList());
        for (GateScanInput scan : scans) {
            Asked asked = new Asked(who, self, scan, clientId(scan), Optional.ofNullable(codes.get(scan.seen())));
            // the facts are read before the gate is locked, so that other scans wait only while this decision is
            // written
            Seen seen = unitOfWork.inDatabaseOf(who.organisation(), () -> look(gate, asked));
            MovementRuleResult ofRules = ruling(who.organisation(), seen);
            Answer answer = unitOfWork.inDatabaseOf(
                    who.organisation(),
                    () -> gateForScanQueries
                            .lockGate(gate)
                            .map(held -> one(held, asked, seen, ofRules))
                            .orElseGet(NoGate::new));
            answers.add(named(answer, partFactCollector.names(who.organisation(), seen.products())));
        }
        return answers;
    }

    /** A typed serial in small letters that names nothing stands for the one in capitals. */
    private Map<String, Code> readCodes(OrganisationId self, List<String> texts) {
        Map<String, Code> codes = new HashMap<>(codeLookup.read(self, texts));
        Map<String, String> capitals = new HashMap<>();
        texts.stream()
                .filter(text -> !codes.containsKey(text))
                .forEach(text -> GateScanText.inCapitals(text).ifPresent(other -> capitals.put(text, other)));
        if (!capitals.isEmpty()) {
            Map<String, Code> found = codeLookup.read(self, capitals.values());
            capitals.forEach(
                    (text, other) -> Optional.ofNullable(found.get(other)).ifPresent(code -> codes.put(text, code)));
        }
        return codes;
    }

    private static Answer named(Answer answer, String names) {
        return switch (answer) {
            case Decided decided -> decided.naming(names);
            case MeasurementsAsked asked ->
                new MeasurementsAsked(asked.clientId(), asked.item(), asked.specification(), names, asked.unreadable());
            case NoGate none -> none;
        };
    }

    private MovementRuleResult ruling(OrganisationId self, Seen seen) {
        return seen.receipt()
                .map(receipt -> partFactCollector.judge(self, receipt))
                .orElse(MovementRuleResult.of(List.of()));
    }

    /** Judges those of these scans whose records have come. A good part is not accepted until it is fetched from among the others and scanned. */
    void judgeAgain(OrganisationId organisation, List<WaitingGateScanRepository.WaitingScan> scans) {
        OrganisationParties self = partFactCollector.self(organisation);
        Map<String, Code> codes = readCodes(
                organisation,
                scans.stream().map(WaitingGateScanRepository.WaitingScan::seen).toList());
        scans.stream().filter(waiting -> codes.containsKey(waiting.seen())).forEach(waiting -> {
            Asked asked = new Asked(
                    new SignedInUser(waiting.accountId(), organisation.value(), "JiTrace", "", Set.of(Role.CLERK)),
                    self,
                    GateScanInput.putAside(waiting.seen()),
                    unitOfWork.newId(),
                    Optional.ofNullable(codes.get(waiting.seen())));
            Seen seen = unitOfWork.inDatabaseOf(organisation, () -> look(waiting.gateId(), asked));
            if (!seen.part().isEmpty() && !seen.lacksRecord()) {
                MovementRuleResult ofRules = ruling(organisation, seen);
                unitOfWork.inDatabaseOf(
                        organisation,
                        () -> gateForScanQueries
                                .lockGate(waiting.gateId())
                                .filter(gate -> gatePartStateRepository
                                        .complete(seen.part(), seen.height())
                                        .getFirst()
                                        .isUndecided())
                                .filter(gate -> waitingGateScanRepository.remove(waiting.seenHash()))
                                .map(gate -> judge(gate, asked, seen, ofRules) instanceof Decided)
                                .orElseGet(() -> waitingGateScanRepository.remove(waiting.seenHash())));
            }
        });
    }

    private record Asked(
            SignedInUser who, OrganisationParties self, GateScanInput scan, String clientId, Optional<Code> code) {}

    /**
     * What was read before the gate was locked.
     *
     * @param height of the read model from which all this comes
     * @param otherwise what the scanned text is when it names neither a part nor a unit
     * @param part the part of this organisation that was scanned, or none
     * @param unit if a unit's label was scanned that this organisation knows
     * @param receipt of the part or unit
     * @param lacksRecord whether its supplier's record may still come
     */
    private record Seen(
            long height,
            GateScanFacts otherwise,
            List<GatePartFacts> part,
            GatePartNumberCoverage expected,
            Optional<GateUnitFacts> unit,
            List<String> products,
            Optional<GateMovement> receipt,
            boolean lacksRecord) {}

    private String clientId(GateScanInput scan) {
        return scan.clientId().orElseGet(() -> unitOfWork.newId());
    }

    private Seen look(String gate, Asked asked) {
        long height = partFactCollector.height();
        GateScanText reading = asked.code()
                .<GateScanText>map(GateScanText.Read::new)
                .orElseGet(() -> GateScanText.of(asked.scan().seen()));
        Optional<GatePartItem> item = reading.found()
                .flatMap(code -> codeLookup.locate(asked.who().organisation(), code))
                .map(GateScanService::item);
        // some codes look like an SSCC, so a known item comes first
        Optional<GateUnitFacts> unit = item.isEmpty()
                ? unitFactCollector.find(asked.self(), asked.scan().seen())
                : Optional.empty();
        List<GatePartFacts> part = item.map(
                        found -> partFactCollector.certified(asked.self(), found.ref(), found.index()))
                .orElse(List.of());
        GatePartNumberCoverage expected = gatePartNumberRepository.expectation(gate);
        GateScanFacts otherwise = nothingKnown(reading, asked.scan().seen());
        boolean lacksRecord = part.isEmpty()
                ? unit.isEmpty()
                        && otherwise instanceof GateScanFacts.Mistyped
                        && GateScanText.mayBeMark(asked.scan().seen())
                        && partMakerQueries.anyHasMarks(expected.products())
                        && !partRepository.isLotOfPieces(asked.scan().seen().strip(), expected.products())
                : partFactCollector.lacksRecord(asked.self(), part.getFirst());
        return new Seen(
                height,
                otherwise,
                part,
                expected,
                unit,
                Stream.concat(
                                item.stream(),
                                unit.stream()
                                        .flatMap(found -> found.parts().stream())
                                        .map(GatePartFacts::item))
                        .map(GatePartItem::product)
                        .distinct()
                        .toList(),
                receipt(gate, part, unit),
                lacksRecord && asked.scan().seen().length() <= WaitingGateScanRepository.SEEN_CHARACTERS_MAX);
    }

    private Optional<GateMovement> receipt(String gate, List<GatePartFacts> part, Optional<GateUnitFacts> unit) {
        if (unit.isPresent()) {
            return gateForScanQueries.movementAt(
                    gate,
                    AuthorisableAct.RECEIVE,
                    EventGoods.unit(unit.get().id()),
                    unit.get().parts());
        }
        return part.isEmpty()
                ? Optional.empty()
                : gateForScanQueries.movementAt(gate, AuthorisableAct.RECEIVE, GatePartFacts.goods(part), part);
    }

    private Answer one(ReceivingGate gate, Asked asked, Seen seen, MovementRuleResult ofRules) {
        Optional<GateScan> earlier = gateScanRepository.findByClientId(gate.id(), asked.clientId());
        if (earlier.isPresent()) {
            return new Decided(earlier.get(), List.of(), 0, true, "", List.of());
        }
        Optional<GatePartItem> item =
                seen.part().stream().map(GatePartFacts::item).findFirst();
        Optional<SpecificationVersion> demanded = asked.scan()
                .measured()
                .flatMap(any -> item)
                .flatMap(part -> partRepository.specification(part.product()));
        if (demanded.isEmpty()
                || demanded.get().specification().characteristics().isEmpty()) {
            return judge(gate, asked, seen, ofRules);
        }
        Specification specification = demanded.get().specification();
        CharacteristicValuesReading reading = CharacteristicValuesReading.of(
                specification, asked.scan().measured().orElseThrow());
        // a typing error would stay with the part, and count against its supplier
        if (!reading.unreadable().isEmpty() && asked.scan().offline() != GateScanInput.Offline.LET_IN) {
            return new MeasurementsAsked(asked.clientId(), item.orElseThrow(), specification, "", reading.unreadable());
        }
        GateScanInput read = asked.scan()
                .withMeasured(Optional.of(reading.values())
                        .filter(any -> reading.unreadable().isEmpty()));
        return judge(gate, new Asked(asked.who(), asked.self(), read, asked.clientId(), asked.code()), seen, ofRules);
    }

    private static GatePartItem item(IssuedItem found) {
        return new GatePartItem(found.productId(), found.ref(), found.index());
    }

    private GateScanFacts nothingKnown(GateScanText reading, String seen) {
        if (reading instanceof GateScanText.Nothing) {
            return new GateScanFacts.NoCode();
        }
        return reading instanceof GateScanText.Mistyped && !unitFactCollector.isLabel(seen)
                ? new GateScanFacts.Mistyped()
                : new GateScanFacts.Unknown();
    }

    private Answer judge(ReceivingGate gate, Asked asked, Seen seen, MovementRuleResult ofRules) {

        GateScanRules rules = new GateScanRules(
                new GateSampler(partRepository, gateCountRepository, gate),
                seen.expected(),
                asked.scan(),
                !ofRules.refusals().isEmpty());
        if (seen.unit().isPresent()) {
            GateUnitFacts unit = seen.unit().get().completed(gatePartStateRepository, seen.height());
            return store(gate, asked, Optional.of(unit.arrival(seen.expected())), rules.of(unit), ofRules);
        }
        if (seen.part().isEmpty()) {
            GateDecision unknown = GateDecision.of(seen.otherwise(), seen.expected())
                    .after(asked.scan().offline());
            return storeOrWait(gate, asked, seen, GateScanRules.Ruling.only(unknown), ofRules);
        }
        GatePartFacts part =
                gatePartStateRepository.complete(seen.part(), seen.height()).getFirst();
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
            ReceivingGate gate, Asked asked, Seen seen, GateScanRules.Ruling ruling, MovementRuleResult ofRules) {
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
            Asked asked,
            Optional<GateScannedGoods> arrival,
            GateScanRules.Ruling ruling,
            MovementRuleResult ofRules) {
        Optional<MovementRefusal> refusal = ruling.parts().stream()
                .flatMap(part -> part.facts().warnings().expired().stream())
                .map(day -> new MovementRefusal("", "assembly.expired").withArguments(day.toString()))
                .findFirst()
                .or(() -> ofRules.refusals().stream().findFirst())
                .filter(one -> ruling.decision().reasons().contains(GateRefusalReason.AGAINST_RULE));
        String words = refusal.map(GateScanService::words).orElse("");
        GateScan scan = gateDecisionLog.enter(
                gate,
                asked.self().brandParty(),
                asked.who(),
                new GateDecisionLog.Entry(kept(asked), arrival, ruling.decision(), ruling.parts(), words, ""));
        return new Decided(
                scan,
                ruling.findings(),
                ruling.toMeasure(),
                false,
                "",
                ruling.decision().isAccepted()
                        ? ofRules.findings().stream().map(PackFinding::text).toList()
                        : refusal.map(one -> BilingualText.by(language -> one.sentence(Texts.in(language)))).stream()
                                .toList());
    }

    /** The text becomes part of the decision's document, which has one language. */
    private static String words(MovementRefusal refusal) {
        String sentence = refusal.sentence(Texts.in(Language.ENGLISH));
        return sentence.substring(0, Math.min(sentence.length(), GateDecisionRecord.WORDS_CHARACTERS_MAX));
    }

    private GateDecisionRecord.Scan kept(Asked asked) {
        long now = unitOfWork.now();
        return new GateDecisionRecord.Scan(
                asked.clientId(),
                legible(asked.scan().seen()),
                asked.scan().measured().map(GateScanService::written).orElse(""),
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
