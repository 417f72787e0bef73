package com.jitrace.chain.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.rules.TestSize;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Validators are added, removed, replaced and get new keys under load; each is a process. */
@Tag("deep-chain")
class MembersIT {
    @TempDir
    Path folder;

    @Test
    void validatorsComeGoRotateTheirKeysAndAreReplacedUnderLoad() throws Exception {
        try (Four four = new Four(folder, 4, 200)) {
            Electorate operators = new Electorate(four);
            four.startAll();
            four.nextFinal();
            Four.Member clerk = four.members.get(0);

            // adds a fifth validator with an empty folder
            Four.Member fifth = four.join(folder.resolve("v5"));
            fifth.start();
            Four.await("the fifth is up", () -> fifth.up);
            VerificationKey newcomer = fifth.joined.orElseThrow().vkey();
            operators.follows(fifth);
            operators.add(clerk, newcomer);
            operators.votes(newcomer, fifth);

            // changes the key of the second validator: removes it and adds it again
            Four.Member second = four.members.get(1);
            VerificationKey next = MemberFolderCreator.nextKey(second.home);
            second.stop();
            second.start();
            Four.await("the second is up", () -> second.up);
            operators.remove(clerk, next.name());
            operators.add(clerk, next);
            operators.votes(next, second);

            // removes the third validator; it logs that and follows the chain
            Four.Member third = four.members.get(2);
            VerificationKey former = four.genesis.validators().get(2);
            operators.remove(clerk, former.name());
            long left = Electorate.heightOf(clerk);
            four.nextFinal();
            operators.follows(third);
            Four.await("the third says it", () -> third.log().contains(former.name() + " is no validator from block"));

            // the fourth validator loses its disk and is replaced by one with another name and key
            Four.Member fourth = four.members.get(3);
            fourth.kill();
            four.members.remove(fourth);
            Electorate.wipe(fourth.home);
            Four.Member sixth = four.join(folder.resolve("v6"));
            sixth.start();
            Four.await("the sixth is up", () -> sixth.up);
            VerificationKey replacement = sixth.joined.orElseThrow().vkey();
            assertThat(replacement.name()).isNotEqualTo(newcomer.name());
            operators.remove(clerk, four.genesis.validators().get(3).name());
            operators.add(clerk, replacement);
            operators.votes(replacement, sixth);
            four.nextFinal();

            four.endLevel();
            assertThat(operators.signedAbove(former, left)).isFalse();
            long[] read = four.stopAndCheck();
            assertThat(read[0]).isPositive();
            operators.assertBitIdentical();
            Electorate.assertSound(four.members);
            assertThat(Files.exists(fourth.home)).isFalse();
            System.out.println("members under load: " + operators.changes() + " changes of the validators, "
                    + four.finals.size() + " acknowledged, all there once, of " + read[2] + " in " + read[1]
                    + " blocks equal on all " + four.members.size());
        }
    }

    /** With one of four down, the first block of the five needs the newcomer. */
    @Test
    void anAdmissionDoesNotPauseAChainThatNeedsTheNewcomerAtOnce() throws Exception {
        try (Four four = new Four(folder, 4, 200)) {
            Electorate operators = new Electorate(four);
            four.startAll();
            Four.Member clerk = four.members.getFirst();
            clerk.awaitHeight(150);
            Four.Member fifth = four.join(folder.resolve("v5"));
            fifth.quiet = true;
            fifth.start();
            VerificationKey newcomer = fifth.joined.orElseThrow().vkey();
            Four.Member down = four.members.remove(3);
            try {
                down.kill();
                Four.await("the fifth is up", () -> fifth.up);
                operators.follows(fifth);
                Four.await(
                        "the fifth listens",
                        () -> four.members.stream()
                                .anyMatch(member -> member.log().contains("[" + newcomer.name() + "] listen")));
                four.nextFinal();

                long begun = System.currentTimeMillis();
                operators.add(clerk, newcomer);
                clerk.awaitHeight(clerk.head().height() + 20);
                four.nextFinal();
                long[] lags = four.lags(begun, System.currentTimeMillis());
                System.out.println(
                        "admission with one validator down: final after at most " + lags[lags.length - 1] + " ms");
                assertThat(lags[lags.length - 1]).isLessThan(TestSize.isFull() ? 2_000 : 20_000);
            } finally {
                four.members.add(down);
            }
            down.start();
            four.endLevel();
            four.stopAndCheck();
        }
    }

    /** Raft needs both for an election, and the second is no founder of its group. */
    @Test
    void twoValidatorsComeBackAfterTheirRaftFoldersWereMovedAside() throws Exception {
        try (Four four = new Four(folder, 1, 200)) {
            Four.Member second = four.join(folder.resolve("v2"));
            four.startAll();
            four.nextFinal();
            new Electorate(four).add(second, second.joined.orElseThrow().vkey());
            four.nextFinal();
            for (Four.Member member : four.members) {
                member.stop();
                Files.move(member.home.resolve("chain/ratis"), member.home.resolve("aside"));
            }
            four.startAll();
            four.nextFinal();
            four.endLevel();
            four.stopAndCheck();
        }
    }

    @Test
    void theSuccessorOfTheOnlyValidatorStartsAloneAndGetsASuccessorWhileItRuns() throws Exception {
        try (Four four = new Four(folder, 1, 100)) {
            Electorate operators = new Electorate(four);
            Four.Member first = four.members.getFirst();
            Four.Member second = four.join(folder.resolve("v2"));
            first.quiet = true;
            four.startAll();
            four.nextFinal();
            String former = four.genesis.validators().getFirst().name();
            operators.add(second, second.joined.orElseThrow().vkey());
            operators.remove(second, former);
            four.nextFinal();
            first.stop();
            four.members.remove(first);
            second.kill();
            MemberFolderCreator.forget(second.home, former);
            second.start();
            four.nextFinal();
            Four.Member third = four.join(folder.resolve("v3"));
            third.start();
            Four.await("the third is up", () -> third.up);
            operators.add(second, third.joined.orElseThrow().vkey());
            four.nextFinal();
            operators.remove(third, second.joined.orElseThrow().vkey().name());
            four.nextFinal();
            four.endLevel();
            four.stopAndCheck();
        }
    }
}
