package com.jitrace.chain.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.entry.CancelStatement;
import com.jitrace.chain.entry.DisputeStatement;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventPlace;
import com.jitrace.chain.entry.ItemReference;
import com.jitrace.chain.entry.OwnerClaimStatement;
import com.jitrace.chain.entry.OwnerKeyRecoveryNoticeStatement;
import com.jitrace.chain.entry.OwnerRecoveryStatement;
import com.jitrace.chain.entry.OwnerSignedStatement;
import com.jitrace.chain.entry.OwnerTransferStatement;
import com.jitrace.chain.entry.ReturnStatement;
import com.jitrace.chain.entry.SellStatement;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.signing.SecretKey;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Seeded lives of one item, in which owners, thieves, a shop and a hostile brand try anything that they can sign. */
@Tag("always")
@Tag("computing")
class OwnersLivesIT {
    private static final int LIVES = Integer.getInteger("owners.lives", 120);
    private static final int STEPS = 80;
    private static final long FOURTEEN_DAYS = Duration.ofDays(14).toMillis();
    private static final long NEVER = Long.MAX_VALUE;
    private static final ItemReference ITEM = new ItemReference(World.REF, 3);
    private static final List<SecretKey> KEYS =
            Stream.of("buyer", "thief", "assistant").map(World::key).toList();

    @Test
    void anOwnerWhomASaleBacksLosesTheItemOnlyByTheirKeyOrFourteenDaysOfSilence() {
        Map<String, Integer> losses = new TreeMap<>();
        for (int seed = 0; seed < LIVES; seed++) {
            Life life = new Life(seed);
            for (int step = 0; step < STEPS; step++) {
                life.step().ifPresent(loss -> losses.merge(loss, 1, Integer::sum));
            }
        }
        System.out.println("owners: " + LIVES + " lives; ownerships ended by " + losses);
        assertThat(losses)
                .containsOnlyKeys("sale: own key", "sale: silence", "word: own key", "word: silence", "word: void");
    }

    /** Keeps its own account of sales and notices, from the entries that were accepted. */
    private static final class Life {
        private final World world = new World().started();
        private final int seed;
        private final SplittableRandom random;
        private boolean sold;
        private long silentSince = NEVER;
        private long disputedSince = NEVER;

        Life(int seed) {
            this.seed = seed;
            this.random = new SplittableRandom(seed);
        }

        /** How an ownership ended in this step, if one did. */
        Optional<String> step() {
            world.time += Duration.ofDays(random.nextInt(4)).toMillis();
            SigningOwner person = anybody();
            Statement statement = attempt(person);
            Optional<String> before = owner();
            if (!world.accepts(random.nextInt(8) == 0 ? "shop" : "brand", statement)) {
                return Optional.empty();
            }
            boolean ownKey = before.equals(Optional.of(person.key()))
                    && (statement instanceof OwnerSignedStatement || statement instanceof OwnerTransferStatement);
            Optional<String> loss = before.filter(key -> !before.equals(owner()))
                    .map(key -> (sold ? "sale: " : "word: ") + (ownKey ? "own key" : justify(statement)));
            note(statement, ownKey);
            return loss;
        }

        private String justify(Statement statement) {
            boolean recovery = statement instanceof OwnerRecoveryStatement;
            assertThat(recovery || !sold)
                    .as("seed %d: %s ended a backed ownership", seed, statement.type())
                    .isTrue();
            assertThat(world.time - (recovery ? silentSince : disputedSince))
                    .as("seed %d: notice before %s", seed, statement.type())
                    .isGreaterThanOrEqualTo(FOURTEEN_DAYS);
            return recovery ? "silence" : statement.type();
        }

        private void note(Statement statement, boolean ownKey) {
            if (ownKey || statement instanceof OwnerClaimStatement || statement instanceof OwnerRecoveryStatement) {
                silentSince = NEVER;
            }
            switch (statement.type()) {
                case "sell", "return" -> sold = statement instanceof SellStatement;
                case "recover-notice" -> silentSince = world.time;
                case "dispute" -> disputedSince = world.time;
                case "uphold", "claim" -> disputedSince = NEVER;
                default -> {}
            }
        }

        private Statement attempt(SigningOwner person) {
            EventDetails here = EventDetails.none().withPlace(EventPlace.of("FR-IDF"));
            return switch (random.nextInt(12)) {
                case 0 -> new SellStatement(World.items(3, 3), here);
                case 1 -> new ReturnStatement(World.items(3, 3), here);
                case 2 -> person.claim();
                case 3 -> person.say(anyOf(List.of(OwnerSignedStatement.Kind.values())));
                case 4 -> person.handTo(anybody());
                case 5 -> new OwnerKeyRecoveryNoticeStatement(ITEM, person.key(), Optional.empty());
                case 6, 7 -> person.recover();
                case 8 -> owner().isPresent() ? new CancelStatement(World.items(3, 3), here) : person.claim();
                default -> new DisputeStatement(anyOf(List.of(DisputeStatement.Kind.values())), ITEM);
            };
        }

        private <T> T anyOf(List<T> choices) {
            return choices.get(random.nextInt(choices.size()));
        }

        private SigningOwner anybody() {
            return new SigningOwner(world, ITEM, anyOf(KEYS));
        }

        private Optional<String> owner() {
            return world.item(3)
                    .optionalText("k")
                    .filter(key -> world.item(3).text("s").equals("owned"));
        }
    }
}
