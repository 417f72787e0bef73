package com.jitrace.chain.simulation.council;

import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.gateway.BatchOutcome;
import com.jitrace.chain.simulation.BrokenPromise;
import com.jitrace.chain.simulation.Promise;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** One run in which machines and network are sound and one validator keeps lying. Nobody helps: the others must put it out themselves. */
final class LyingLeaderLife {
    private static final int TURNS_TO_FINAL_MAX = 100;
    /** Raft's followers wait one to two seconds for a heartbeat, and an election may fail once. */
    private static final int ELECTION_TURNS_MIN = 10;

    private static final int ELECTION_TURNS_MAX = 30;
    private static final int HONEST_TURNS = 12;

    private final Tally tally;
    private final RandomGenerator chance;
    private final Member.Shared shared;
    private final Log log;
    private final Customers customers;
    private final List<Member> members;
    private final Member liar;
    private final List<Member> honest;
    private final Deceit.Kind kind;
    private int turnsToElection;

    LyingLeaderLife(long seed, Tally tally) {
        this.tally = tally;
        this.chance = new SplittableRandom(seed);
        this.kind = Deceit.Kind.values()[(int) (seed % Deceit.Kind.values().length)];
        Genesis genesis = Life.genesis(Life.SIZES[chance.nextInt(Life.SIZES.length)]);
        List<String> names =
                genesis.validators().stream().map(VerificationKey::name).toList();
        this.shared = new Member.Shared(
                genesis, names, chance, new Logs(), new Wires(chance), new Record(genesis), new Member.Now());
        this.log = shared.logs().of(0);
        this.customers = new Customers(chance, genesis, shared.now());
        this.members =
                names.stream().map(name -> new Member(name, shared, false)).toList();
        this.liar = oneOf(members);
        this.honest = members.stream().filter(m -> m != liar).toList();
    }

    private Member oneOf(List<Member> some) {
        return some.get(chance.nextInt(some.size()));
    }

    /** Throws {@link BrokenPromise} if a guarantee does not hold. */
    void live() throws IOException {
        shared.wires().calm();
        for (Member member : members) {
            member.behave();
            member.skew = chance.nextLong(-500, 500);
            member.boot();
        }
        log.elect(Optional.of(kind == Deceit.Kind.SLANDER ? oneOf(honest).name : liar.name));
        for (int turn = 0; turn < HONEST_TURNS; turn++) {
            turn();
        }
        liar.deceit = Optional.of(new Deceit(liar, kind));
        String good = customers.sendOnlyTheGood(oneOf(honest));
        int turns = 0;
        while (!honest.stream().allMatch(m -> m.gateway().outcome(good) instanceof BatchOutcome.Final)) {
            BrokenPromise.unless(
                    ++turns <= TURNS_TO_FINAL_MAX, Promise.C9, kind + " by " + liar.name + " stops an honest batch");
            if (turns % HONEST_TURNS == 0) {
                customers.act(List.of(liar));
            }
            turn();
        }
        for (int turn = 0; turn < HONEST_TURNS; turn++) {
            turn();
        }
        honest.forEach(this::checkWhoIsShunned);
        new Replay(shared.genesis(), shared.record(), customers).audit(honest);
        tally.deceits++;
        tally.turnsAfterDeceitMax = Math.max(tally.turnsAfterDeceitMax, turns);
    }

    private void checkWhoIsShunned(Member member) {
        List<String> told = member.gateway().network().shunned().stream()
                .map(out -> out.validator() + " " + out.fault())
                .toList();
        List<String> expected = kind == Deceit.Kind.SLANDER ? List.of() : List.of(liar.name + " " + kind.fault);
        // If a quorum got the same block, too few have seen the lie, and it did no harm.
        boolean harmless = kind == Deceit.Kind.DIFFERENT_BLOCKS && told.isEmpty() && liar.leads();
        BrokenPromise.unless(
                harmless || told.equals(expected),
                Promise.C7,
                "after " + kind + " by " + liar.name + ", " + member.name + " reports " + told);
    }

    private void turn() {
        shared.now().millis += Life.TURN_MILLIS;
        if (log.leader().filter(name -> !hasMajority(name)).isPresent()) {
            log.elect(Optional.empty());
            turnsToElection = chance.nextInt(ELECTION_TURNS_MIN, ELECTION_TURNS_MAX);
        } else if (log.leader().isEmpty() && --turnsToElection <= 0) {
            log.elect(Optional.of(hasMajority(liar.name) ? liar.name : oneOf(honest).name));
        }
        for (Member member : members) {
            member.step();
            member.receive();
            member.apply();
        }
        for (Wires.Letter letter : shared.wires().arriving()) {
            members.get(shared.names().indexOf(letter.to())).hear(letter.from(), letter.message());
        }
    }

    private boolean hasMajority(String name) {
        return members.stream()
                        .filter(m -> m.name.equals(name) || !m.shunned.contains(name))
                        .count()
                > members.size() / 2;
    }
}
