package com.jitrace.app.supply.receiving;

import static com.jitrace.app.testing.TestWorks.GOOD;
import static com.jitrace.app.testing.TestWorks.PLACE;
import static com.jitrace.app.testing.TestWorks.THICK;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.decision.GateRefusalReason;
import com.jitrace.app.supply.decision.GateScanInput;
import com.jitrace.app.supply.decision.GateVerdictKind;
import com.jitrace.app.supply.gate.SamplingPlan;
import com.jitrace.app.supply.hold.PartHold;
import com.jitrace.app.supply.hold.StandardHoldReasons;
import com.jitrace.app.supply.purchasing.PartReturnService;
import com.jitrace.app.supply.purchasing.SupplierRatingFigures;
import com.jitrace.app.supply.purchasing.SupplierRatingQueries;
import com.jitrace.app.supply.recall.AssemblyRecallService;
import com.jitrace.app.supply.recall.RecallNotice;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestWorks;
import com.jitrace.rules.TestSeed;
import com.jitrace.rules.TestSize;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hibernate.Session;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Seeded lives of parts at two gates, with the real use cases, database and chain. The test keeps its own account of what speaks against each part.
 * {@code -Dseed} and {@code -Dlives.parts} (a multiple of 50) choose others.
 */
@Tag("deep-databases")
@Tag("always")
class GateLivesIT {
    private static final long SEED = TestSeed.or(22);
    private static final int PARTS = TestSize.of("lives.parts", 1_000, 500);
    private static final int LOOSE = PARTS / 5 * 4;
    private static final int IN_A_CASE = 5;
    private static final int ROUNDS = 3;

    private final Random chance = new Random(SEED);
    private final TestWorks works = new TestWorks(PARTS);
    private final List<String> gates =
            List.of(works.gate(SamplingPlan.NOTHING), works.gate(new SamplingPlan(SamplingPlan.Plan.EVERY, 4)));
    private final BitSet bad = new BitSet();
    private final BitSet recalled = new BitSet();
    private final BitSet in = new BitSet();
    private final BitSet scannedWhenIn = new BitSet();
    private final BitSet sentBack = new BitSet();
    private final BitSet packed = new BitSet();
    private final Map<Integer, String> holds = new HashMap<>();
    private final Map<Integer, GateScan> lastScan = new HashMap<>();
    private final Map<String, Integer> met = new TreeMap<>();
    private List<String> cases = List.of();

    @Test
    void noPartIsInWithoutAnAcceptingDecisionAndStockDecisionsAndChainAgree() {
        make();
        IntStream.range(0, PARTS / 50).forEach(early -> scan(chance.nextInt(LOOSE), "", GateScanInput.Offline.NOTHING));
        assertThat(in.isEmpty()).as("nothing is shipped yet").isTrue();
        works.ship(0, PARTS - 1);
        letInCaseWithBadPart();
        for (int round = 0; round < ROUNDS; round++) {
            recall(chance.nextInt(PARTS - IN_A_CASE));
            List<Integer> order = IntStream.range(0, PARTS).boxed().collect(Collectors.toList());
            Collections.shuffle(order, chance);
            for (int index : order) {
                while (chance.nextInt(10) < (in.get(index) ? 1 : 5)) {
                    live(index);
                }
                if (chance.nextInt(150) == 0) {
                    works.settle();
                }
            }
        }
        everyGoodPartComesIn();
        compare();
        System.out.println("gate lives: seed " + SEED + ", " + PARTS + " parts, " + in.cardinality() + " in, "
                + sentBack.cardinality() + " sent back; " + met);
        assertThat(met)
                .containsKeys(
                        "let in",
                        "case let in",
                        "opened",
                        "two clerks",
                        "OUT_OF_TOLERANCE",
                        "ON_HOLD",
                        "RECALLED",
                        "TO_FETCH",
                        "ACCEPTED_OFFLINE",
                        "ALREADY_RECEIVED",
                        "NOT_ADDRESSED");
    }

    private void make() {
        for (int first = 0; first < PARTS; first += 25) {
            works.register(first, first + 22, "", GOOD);
            works.register(first + 23, first + 24, "", THICK);
            bad.set(first + 23, first + 25);
        }
        cases = works.pack(LOOSE, PARTS - 1, IN_A_CASE);
        packed.set(LOOSE, PARTS);
    }

    /** Chance seldom does this, and on which runs it does depends on the races of two clerks. */
    private void letInCaseWithBadPart() {
        int index = bad.nextSetBit(LOOSE);
        note(index, answer(Role.CLERK, gates.getFirst(), GateScanInput.of(label(index))));
        letIn(index);
    }

    private void live(int index) {
        switch (chance.nextInt(13)) {
            case 0, 1 -> scan(index, THICK, GateScanInput.Offline.NOTHING);
            case 2 -> scan(index, GOOD, GateScanInput.Offline.NOTHING);
            case 3 -> scan(index, "", GateScanInput.Offline.LET_IN);
            case 4 -> scan(index, "", GateScanInput.Offline.PUT_ASIDE);
            case 5 -> byTwoClerks(index);
            case 6 -> holdOrLift(index);
            case 7, 8 -> letIn(index);
            case 9 -> sendBack(index);
            case 10 -> open(index);
            default -> scan(index, "", GateScanInput.Offline.NOTHING);
        }
    }

    private String label(int index) {
        return packed.get(index) ? cases.get((index - LOOSE) / IN_A_CASE) : works.code(index);
    }

    private IntStream together(int index) {
        int first = index - index % IN_A_CASE;
        return packed.get(index) ? IntStream.range(first, first + IN_A_CASE) : IntStream.of(index);
    }

    private boolean isGood(int index) {
        return !bad.get(index) && !recalled.get(index) && !holds.containsKey(index) && !sentBack.get(index);
    }

    private void scan(int index, String thickness, GateScanInput.Offline offline) {
        if (thickness.equals(THICK)) {
            bad.set(index);
        }
        note(
                index,
                answer(
                        Role.CLERK,
                        gates.get(chance.nextInt(2)),
                        TestWorks.request(thickness.isEmpty() ? label(index) : works.code(index), thickness, offline)));
    }

    private GateScanService.Answer answer(Role role, String gate, GateScanInput scan) {
        return works.as(role, GateScanService.class, gateScanService -> gateScanService.scan(gate, List.of(scan)))
                .getFirst();
    }

    private void byTwoClerks(int index) {
        GateScanInput scan = GateScanInput.of(label(index));
        CompletableFuture<GateScanService.Answer> other =
                CompletableFuture.supplyAsync(() -> answer(Role.BRAND_USER, gates.getLast(), scan));
        note(index, answer(Role.CLERK, gates.getFirst(), scan));
        note(index, other.join());
        meet("two clerks");
    }

    private void note(int index, GateScanService.Answer answer) {
        meet("scans");
        if (answer instanceof GateScanService.Decided decided) {
            lastScan.put(index, decided.scan());
            if (decided.scan().reasons().contains(GateRefusalReason.ALREADY_RECEIVED)) {
                scannedWhenIn.set(index);
            }
            decided.scan().reasons().forEach(reason -> meet(reason.name()));
            if (decided.scan().decision() == GateVerdictKind.ACCEPT) {
                together(index).forEach(part -> cameIn(part, isGood(part)));
            }
        }
    }

    private void cameIn(int index, boolean allowed) {
        assertThat(allowed).as("seed %d: part %d may come in", SEED, index).isTrue();
        assertThat(in.get(index))
                .as("seed %d: part %d was in already", SEED, index)
                .isFalse();
        in.set(index);
    }

    private void holdOrLift(int index) {
        String hold = holds.remove(index);
        if (hold == null) {
            holds.put(
                    index,
                    ((PartHoldService.Placed) works.clerk(
                                    PartHoldService.class,
                                    partHoldService -> partHoldService.hold(
                                            PartHold.Target.ofItems(works.ref, index, index), "suspect")))
                            .id());
        } else {
            works.admin(PartHoldService.class, partHoldService -> partHoldService.lift(hold, "cleared"));
        }
    }

    /** A second person overrules the last decision about a loose part, or about the whole case of a packed one. */
    private void letIn(int index) {
        Optional<GateScan> scan = Optional.ofNullable(lastScan.get(index));
        if (works.clerk(
                                GateOverrideService.class,
                                gateOverrideService -> gateOverrideService.ask(
                                        scan.map(GateScan::id).orElse(""), "needed"))
                        instanceof GateOverrideService.Asked asked
                && works.admin(
                                ApprovalService.class,
                                approvalService -> approvalService.decide(asked.approvalId(), true))
                        instanceof ApprovalService.Decided) {
            assertThat(scan.flatMap(GateScan::unit).isPresent())
                    .as("seed %d: part %d is let in with its case exactly if it is packed", SEED, index)
                    .isEqualTo(packed.get(index));
            together(index).forEach(part -> cameIn(part, !recalled.get(part) && !sentBack.get(part)));
            meet(packed.get(index) ? "case let in" : "let in");
        }
    }

    private void sendBack(int index) {
        if (works.clerk(
                        GateReturnService.class,
                        gateReturnService -> gateReturnService.sendBack(
                                packed.get(index) ? label(index) : works.ref + "/" + index, "not wanted"))
                instanceof GateReturnService.Cleared) {
            together(index).forEach(sentBack::set);
        }
    }

    private void open(int index) {
        if (packed.get(index)
                && works.clerk(GateReturnService.class, gateReturnService -> gateReturnService.open(label(index)))
                        instanceof GateReturnService.Cleared opened) {
            int[] good = together(index).filter(this::isGood).toArray();
            assertThat(opened.in()).isIn(0, good.length);
            Arrays.stream(good).limit(opened.in()).forEach(part -> cameIn(part, true));
            together(index).forEach(packed::clear);
            meet("opened");
        }
    }

    private void recall(int first) {
        works.settle();
        AccountService accountService = works.application.the(AccountService.class);
        String login = "second" + first + "@" + works.maker.id();
        accountService.open(works.maker.id(), login, "Second", "a password of a test", Set.of(Role.BRAND_ADMIN));
        for (int index = first; index < first + IN_A_CASE; index++) {
            String code = works.code(index);
            AssemblyRecallService.Asked asked = (AssemblyRecallService.Asked) works.admin(
                    AssemblyRecallService.class,
                    assemblyRecallService ->
                            assemblyRecallService.ask(code, new RecallNotice("brittle", "send it back")));
            asked.approvalIds()
                    .forEach(id -> works.application.as(
                            accountService.byLogin(login).orElseThrow(),
                            () -> works.application.the(ApprovalService.class).decide(id, true)));
            recalled.set(index);
        }
        works.settle();
    }

    private void everyGoodPartComesIn() {
        for (int index = 0; index < PARTS; index++) {
            if (packed.get(index) && isGood(index) && !in.get(index)) {
                note(index, answer(Role.CLERK, gates.getFirst(), GateScanInput.of(label(index))));
                open(index);
            }
            if (!in.get(index)) {
                scan(index, GOOD, GateScanInput.Offline.NOTHING);
            }
            assertThat(in.get(index) || !isGood(index))
                    .as("seed %d: good part %d is in", SEED, index)
                    .isTrue();
        }
        works.settle();
        for (PartReturnService.Parcel parcel : works.supplier(PartReturnService.class, PartReturnService::coming)) {
            works.supplier(PartReturnService.class, partReturnService -> partReturnService.arrived(parcel.id(), PLACE));
        }
        works.settle();
    }

    private void compare() {
        for (int index = 0; index < PARTS; index++) {
            assertThat(works.holder(index))
                    .as("seed %d: holder of %d on the chain", SEED, index)
                    .isEqualTo(
                            in.get(index)
                                    ? works.makerParty
                                    : sentBack.get(index) ? works.supplierParty : PartyId.NONE);
        }
        List<Integer> accepted = works.read(() -> Sql.of(
                        "SELECT p.item_index FROM receiving_part p JOIN receiving_scan s ON s.id = p.scan_id JOIN outbox o ON o.id = s.outbox_id"
                                + " WHERE p.state = 'IN' AND s.decision = 'ACCEPT' AND o.state = 'FINAL' ORDER BY 1")
                .list(TestApplication.running().the(Session.class), row -> row.getInt(1)));
        assertThat(accepted).isEqualTo(in.stream().boxed().toList());
        List<Integer> cameTwice = works.clerk(PartHoldService.class, PartHoldService::inForce).stream()
                .filter(hold -> hold.reason().equals(StandardHoldReasons.CAME_TWICE.stored()))
                .map(hold -> hold.target().first())
                .toList();
        assertThat(cameTwice).isNotEmpty().doesNotHaveDuplicates().allMatch(scannedWhenIn::get);
        long blocked = in.stream()
                .filter(index -> holds.containsKey(index) || recalled.get(index) || cameTwice.contains(index))
                .count();
        assertThat(works.admin(SupplierRatingQueries.class, SupplierRatingQueries::all)
                        .getFirst()
                        .pieces())
                .isEqualTo(new SupplierRatingFigures.Whereabouts(
                        0,
                        PARTS - in.cardinality() - sentBack.cardinality(),
                        in.cardinality() - blocked,
                        blocked,
                        0,
                        0,
                        sentBack.cardinality()));
    }

    private void meet(String what) {
        met.merge(what, 1, Integer::sum);
    }
}
