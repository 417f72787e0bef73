package com.jitrace.chain.simulation.council;

import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.entry.ValidatorChangeStatement;
import com.jitrace.chain.ledger.World;
import com.jitrace.chain.signing.GovernanceOperatorSet;
import com.jitrace.chain.signing.SignedBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The operators. They add and remove validators one at a time, give them new keys, and replace validators that lost their disks. A set never gets
 * more Byzantine and lost validators than it tolerates.
 */
final class Governors {
    private static final int SIZE_MIN = 3;
    private static final int SIZE_MAX = 7;

    /** An approved change that is not on the chain yet; until it is, no other one is approved. */
    private record Signed(SignedBatch batch, ValidatorSet next, long seq) {}

    private final RandomGenerator chance;
    private final Genesis genesis;
    private final Record record;
    private final Customers customers;
    private final List<Member> members;
    private Optional<Signed> open = Optional.empty();

    Governors(Member.Shared shared, Customers customers, List<Member> members) {
        this.chance = shared.chance();
        this.genesis = shared.genesis();
        this.record = shared.record();
        this.customers = customers;
        this.members = members;
    }

    /** @param nodes running honest nodes */
    void act(List<Member> nodes) {
        open = open.filter(o -> o.seq() > record.changes());
        if (nodes.isEmpty()) {
            return;
        }
        if (open.isEmpty() && record.settled() && chance.nextInt(3) == 0) {
            decide();
        }
        open.ifPresent(o -> customers.submit(nodes.get(chance.nextInt(nodes.size())), o.batch()));
    }

    /** Whether no approved change is open and the last one is in force. */
    boolean quiet() {
        open = open.filter(o -> o.seq() > record.changes());
        return open.isEmpty() && record.settled();
    }

    private void decide() {
        List<VerificationKey> now = record.latest().validators();
        List<ValidatorChangeStatement> choices = new ArrayList<>();
        for (VerificationKey old : now) {
            List<VerificationKey> without =
                    now.stream().filter(v -> !v.equals(old)).toList();
            if (bearable(without)) {
                choices.add(change(Optional.empty(), Optional.of(old.name())));
            }
        }
        for (Member member : members) {
            Optional<VerificationKey> key = newKey(member);
            boolean named = now.stream().anyMatch(v -> v.name().equals(member.name));
            if (!named && member.liar.isEmpty() && !member.wiped() && key.isPresent() && now.size() < SIZE_MAX) {
                choices.add(change(key.map(VerificationKey::text), Optional.empty()));
            }
        }
        if (!choices.isEmpty()) {
            sign(choices.get(chance.nextInt(choices.size())));
        }
    }

    private ValidatorChangeStatement change(Optional<String> add, Optional<String> remove) {
        return new ValidatorChangeStatement(List.of(), add, remove, record.changes() + 1);
    }

    /** The next key with this name that no validator set has ever contained. */
    private Optional<VerificationKey> newKey(Member member) {
        return Member.voteKeys(member.name).stream()
                .map(k -> new VerificationKey(member.name, k.publicKey()))
                .filter(v -> !record.used(v))
                .findFirst();
    }

    private void sign(ValidatorChangeStatement change) {
        List<VerificationKey> next = new ArrayList<>(record.latest().validators());
        change.add().flatMap(VerificationKey::parse).ifPresent(next::add);
        change.remove().ifPresent(name -> next.removeIf(v -> v.name().equals(name)));
        SignedBatch batch =
                customers.signed(GovernanceOperatorSet.sign(change, genesis.chainId(), "op1", World.key("operator")));
        open = Optional.of(new Signed(batch, new ValidatorSet(next), change.seq()));
    }

    /** Whether a set tolerates the Byzantine and lost validators in it. */
    private boolean bearable(List<VerificationKey> set) {
        return set.size() >= SIZE_MIN && bad(set) <= (set.size() - 1) / 3;
    }

    private long bad(List<VerificationKey> set) {
        return members.stream()
                .filter(m -> m.liar.isPresent() || m.wiped())
                .filter(m -> set.stream().anyMatch(v -> v.name().equals(m.name)))
                .count();
    }

    /** Whether all sets that may be needed soon tolerate the permanent loss of this validator. */
    boolean canLose(Member member) {
        List<ValidatorSet> sets = new ArrayList<>(List.of(record.setAt(record.blocks() + 1), record.latest()));
        open.ifPresent(o -> sets.add(o.next()));
        return member.liar.isEmpty()
                && !member.wiped()
                && record.bearable(members, List.of(member))
                && sets.stream()
                        .allMatch(set ->
                                bad(set.validators()) + (set.named(member.name).isPresent() ? 1 : 0)
                                        <= (set.validators().size() - 1) / 3);
    }
}
