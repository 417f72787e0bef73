package com.jitrace.chain.simulation.council;

import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.checkpoint.NoteSignatureLine;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.epoch.EpochDocument;
import com.jitrace.chain.epoch.ValidatorEpochReport;
import com.jitrace.chain.ledger.World;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.node.EpochDocumentDrafter;
import com.jitrace.chain.node.EpochReportSigner;
import com.jitrace.chain.simulation.BrokenPromise;
import com.jitrace.chain.simulation.Promise;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * The operators during a settlement. They stop the validators one after the other and let them report, sign the epoch document and install it on
 * one after the other, while the remaining nodes run. Sometimes they do so although no height is blocked. Byzantine validators send false reports.
 */
final class Settlers {
    private static final int SIZE_MIN = 3;
    private static final int PAUSE_TURNS = 20;

    private final RandomGenerator chance;
    private final Member.Shared shared;
    private final Record record;
    private final List<Member> members;
    private final Tally tally;
    private final Set<Member> absent = new HashSet<>();
    private final List<Member> toReport = new ArrayList<>();
    private final List<Member> toInstall = new ArrayList<>();
    private final List<EpochReportSigner.Reported> reported = new ArrayList<>();
    private Optional<EpochDocument> document = Optional.empty();
    private long epoch;
    private boolean underWay;
    private int pause;

    Settlers(Member.Shared shared, List<Member> members, Tally tally) {
        this.shared = shared;
        this.chance = shared.chance();
        this.record = shared.record();
        this.members = members;
        this.tally = tally;
    }

    boolean underWay() {
        return underWay;
    }

    /** Number of signed epoch documents. */
    long epoch() {
        return epoch;
    }

    /** @param mayMiss whether to leave out honest validators that could report, as far as the set tolerates it */
    void begin(boolean mayMiss) {
        underWay = true;
        reported.clear();
        absent.clear();
        document = Optional.empty();
        List<Member> honest = new ArrayList<>(
                members.stream().filter(m -> m.liar.isEmpty() && !m.wiped()).toList());
        if (mayMiss) {
            // the worst case is that the validators with the most blocks are missing
            honest.sort(Comparator.comparingLong((Member m) -> -m.certified()).thenComparing(m -> m.name));
            if (chance.nextInt(4) == 0) {
                Collections.shuffle(honest, new Random(chance.nextLong()));
            }
            for (Member one : honest) {
                absent.add(one);
                if (!record.bearable(members, absent)) {
                    absent.remove(one);
                }
            }
        }
        honest.removeAll(absent);
        List<ValidatorSet> open = record.open(honest);
        toReport.clear();
        honest.stream()
                .filter(m -> open.stream().anyMatch(set -> set.named(m.name).isPresent()))
                .forEach(toReport::add);
        members.get(0).tell("and the operators settle, without " + names(absent));
    }

    private static List<String> names(Set<Member> some) {
        return some.stream().map(m -> m.name).sorted().toList();
    }

    /** Does the next step. */
    void act() throws IOException {
        if (!underWay) {
            return;
        } else if (pause > 0) {
            pause--;
        } else if (!toReport.isEmpty()) {
            Member one = toReport.get(chance.nextInt(toReport.size()));
            Optional<EpochReportSigner.Reported> report = one.report();
            report.ifPresent(r -> {
                reported.add(r);
                toReport.remove(one);
            });
            // it failed, or the node must run and catch up first
            pause = report.isPresent() ? 0 : PAUSE_TURNS;
            if (one.outside() && one.certified() >= highest().certified()) {
                // This member is no validator of the blocked height, so it need not report. A member with fewer
                // blocks may still turn out to be one after it has caught up.
                toReport.remove(one);
            }
        } else if (document.isEmpty()) {
            if (!record.bearable(members, absent)) {
                // A power cut took a certificate that nobody had seen, so the set of an earlier height must report.
                absent.clear();
            }
            toReport.addAll(missing());
            if (toReport.isEmpty()) {
                sign();
            }
        } else {
            Member one = toInstall.remove(0);
            one.install(document.get());
            underWay = !toInstall.isEmpty();
        }
    }

    /**
     * The validators of the blocked height that have not reported, according to the member with the most blocks. This can change while members
     * catch up.
     */
    private List<Member> missing() {
        ValidatorSet open = record.setAt(highest().certified() + 1);
        return members.stream()
                .filter(m -> m.liar.isEmpty() && !m.wiped() && !absent.contains(m))
                .filter(m -> open.named(m.name).isPresent())
                .filter(m -> reported.stream()
                        .noneMatch(r -> r.report().voter().name().equals(m.name)))
                .toList();
    }

    /** The member with the most certified blocks; the operators draft the document with its folder. */
    private Member highest() {
        return members.stream()
                .filter(m -> m.liar.isEmpty() && !m.wiped() && !absent.contains(m))
                .max(Comparator.comparingLong(Member::certified))
                .orElseThrow();
    }

    private void sign() throws IOException {
        Member highest = highest();
        // A validator that was removed by a block which it did not have yet may have reported; drop its report.
        ValidatorSet old = record.setAt(highest.certified() + 1);
        List<ValidatorEpochReport> reports = new ArrayList<>(reported.stream()
                .map(EpochReportSigner.Reported::report)
                .filter(r -> old.validators().contains(r.voter()))
                .toList());
        List<byte[]> bodies =
                reported.stream().flatMap(r -> r.waiting().stream()).toList();
        List<VerificationKey> set = next();
        highest.crash(false);
        for (Member liar : members) {
            if (liar.liar.isPresent()
                    && record.setAt(record.blocks() + 1).named(liar.name).isPresent()) {
                for (ValidatorEpochReport lie : lies(liar, reports)) {
                    List<ValidatorEpochReport> more = new ArrayList<>(reports);
                    more.add(lie);
                    if (EpochDocumentDrafter.draft(highest.archive(), more, bodies, set)
                            instanceof EpochDocumentDrafter.Drafted) {
                        reports.add(lie);
                    }
                }
            }
        }
        EpochDocumentDrafter.Result result = EpochDocumentDrafter.draft(highest.archive(), reports, bodies, set);
        if (result instanceof EpochDocumentDrafter.Refused refused) {
            throw new BrokenPromise(Promise.C9, "the operators cannot settle: " + refused.why());
        }
        EpochDocument drafted = ((EpochDocumentDrafter.Drafted) result).document();
        document = Optional.of(drafted.signedBy("op1", World.key("operator")));
        epoch++;
        record.settled(drafted);
        if (members.stream().filter(m -> m.liar.isEmpty()).allMatch(m -> m.certified() < drafted.height())) {
            // If a node had shown that block, Customers would miss its batches.
            drafted.block().ifPresent(body -> record.lostBeforeFinal(drafted.height(), body));
        }
        tally.settlements++;
        tally.adopted += drafted.block().isPresent() ? 1 : 0;
        members.get(0)
                .tell("and the operators sign epoch " + drafted.epoch() + " of height " + drafted.height()
                        + ", adopting "
                        + drafted.block().map(b -> Hash.over(b).hex().substring(0, 6)));
        toInstall.addAll(members.stream().filter(m -> !m.wiped()).toList());
        Collections.shuffle(toInstall, new Random(chance.nextLong()));
        if (chance.nextBoolean()) {
            toInstall.sort(Comparator.comparing(absent::contains));
        }
    }

    /** The same validators with new keys. Lost, missing or Byzantine ones may be left out if the rest tolerates the remaining ones. */
    private List<VerificationKey> next() {
        List<String> names = new ArrayList<>(
                record.latest().validators().stream().map(VerificationKey::name).toList());
        if (chance.nextInt(3) == 0 && record.changes() == 0 && absent.isEmpty()) {
            names.removeIf(name -> bad(name) && chance.nextBoolean() && names.size() > SIZE_MIN);
        }
        long bad = names.stream().filter(this::bad).count();
        if (bad > (names.size() - 1) / 3) {
            names.removeIf(this::bad);
        }
        Collections.shuffle(names, new Random(chance.nextLong()));
        return names.stream()
                .map(name -> new VerificationKey(
                        name, Member.epochKey(name, epoch + 1).publicKey()))
                .toList();
    }

    private boolean bad(String name) {
        return members.stream().anyMatch(m -> m.name.equals(name) && (m.liar.isPresent() || m.wiped()));
    }

    /** False reports of a Byzantine validator: none, a wrong height, an invented vote, the vote of another one, or two reports. */
    private List<ValidatorEpochReport> lies(Member liar, List<ValidatorEpochReport> honest) {
        ValidatorEpochReport one = honest.get(chance.nextInt(honest.size()));
        Optional<CheckpointText> voted = one.voted();
        long size = voted.map(CheckpointText::size).orElse(40L);
        CheckpointText invented = new CheckpointText(
                shared.genesis().origin(), size + chance.nextInt(3), Hash.hex(World.hash("root " + chance.nextInt(3))));
        return switch (chance.nextInt(7)) {
            case 0 -> List.of();
            case 1 -> List.of(lie(liar, one, 1, Optional.empty(), voted));
            case 2 -> List.of(lie(liar, one, one.height(), one.certificate(), Optional.of(invented)));
            case 3 ->
                List.of(
                        lie(liar, one, one.height(), one.certificate(), voted),
                        lie(liar, one, one.height(), one.certificate(), Optional.of(invented)));
            case 4 -> List.of(lie(liar, one, one.height() + 7, one.certificate(), voted));
            case 5 -> List.of(lie(liar, one, one.height(), own(liar), Optional.empty()));
            default -> List.of(lie(liar, one, one.height(), one.certificate(), voted));
        };
    }

    /** The certificate of its last block, which may be missing on all other members. */
    private Optional<String> own(Member liar) {
        long height = liar.certified();
        try {
            return height == 0
                    ? Optional.empty()
                    : Optional.of(liar.disk.blocks(shared.genesis().chainId()).certificate(height));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static ValidatorEpochReport lie(
            Member liar,
            ValidatorEpochReport like,
            long height,
            Optional<String> certificate,
            Optional<CheckpointText> vote) {
        Liar its = liar.liar.orElseThrow();
        return ValidatorEpochReport.sign(
                new ValidatorEpochReport(
                        like.chain(),
                        like.epoch(),
                        height,
                        new VerificationKey(liar.name, its.voteKey().publicKey()),
                        new VerificationKey(
                                liar.name,
                                Member.epochKey(liar.name, like.epoch() + 1).publicKey()),
                        certificate,
                        vote.map(text -> ValidatorEpochReport.note(
                                text, NoteSignatureLine.sign(text.text(), liar.name, its.voteKey()))),
                        ""),
                its.voteKey());
    }
}
