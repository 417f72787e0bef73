package com.jitrace.chain.node;

import com.jitrace.chain.block.BlockBody;
import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.node.peer.PeerMessage;
import com.jitrace.chain.node.peer.PeerStates;
import com.jitrace.chain.node.peer.Peers;
import com.jitrace.chain.validator.Vote;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/** Before a new leader proposes: asks the other validators for their height, and for a block that they may have voted for already. */
final class PeerVoteCollector {
    /** The state of the search for a block above this tip that others voted for. */
    enum Search {
        NOBODY_VOTED,
        ASKED,
        /** The last question is too recent for another one. */
        WAITING
    }

    private final BlockPipeline chain;
    private final PeerStates states;
    private final PeerQueryScheduler questions;
    private final LongConsumer askEverybody;
    private final Peers peers;
    private final InstantSource clock;
    private final String self;
    private volatile long roundAskedAt = Long.MIN_VALUE / 2;
    private Optional<byte[]> waitingElsewhere = Optional.empty();

    /** @param askEverybody sends this node's status to all peers and asks for theirs, in the round of this number */
    PeerVoteCollector(
            Node.Parts parts,
            BlockPipeline chain,
            PeerStates states,
            PeerQueryScheduler questions,
            LongConsumer askEverybody) {
        this.chain = chain;
        this.states = states;
        this.questions = questions;
        this.askEverybody = askEverybody;
        this.peers = parts.peers();
        this.clock = parts.clock();
        this.self = parts.identity().name();
    }

    /** Starts a new round of questions; only answers to this round count. */
    void beginRound() {
        states.newRound(clock.millis());
        found(Optional.empty()); // drop what an earlier search found
        askEverybody.accept(states.round());
        roundAskedAt = clock.millis();
    }

    /**
     * Whether a quorum has answered, and this node has every block that was certified by then. No answer may prove a higher block, and fewer than n
     * − q + 1 may claim one: among that many at least one is honest, even if its certificate is from validators that this node does not know yet.
     * Repeats the question while answers are missing.
     */
    boolean oriented() {
        ValidatorSet set = chain.setInForce();
        if (states.answered(set, self) + 1 >= set.quorum()) {
            int honest = set.validators().size() - set.quorum() + 1;
            return !states.provenAbove(set, chain.tip().log().size())
                    && states.saidAbove(chain.tip().height()) < honest;
        }
        long now = clock.millis();
        if (PeerQueryScheduler.isPast(now, roundAskedAt, PeerQueryScheduler.AGAIN_MILLIS)) {
            roundAskedAt = now;
            askEverybody.accept(states.round());
        }
        return false;
    }

    /**
     * Asks for the block with the most votes, from one of its voters after the other.
     *
     * @param patient whether to ask all nodes for their votes again first, while missing answers can still decide which block can get a quorum
     */
    synchronized Search search(boolean patient) {
        PeerStates.Choice choice =
                states.choice(chain.setInForce(), self, chain.tip().log().size());
        List<String> voters = choice.voters();
        if (voters.isEmpty()) {
            return Search.NOBODY_VOTED;
        } else if (!questions.mayAsk()) {
            return Search.WAITING;
        }
        questions.asked();
        if (patient && !choice.certain()) {
            askEverybody.accept(states.round());
            return Search.ASKED;
        }
        peers.send(questions.next(voters), new PeerMessage.Ask(chain.tip().height() + 1));
        return Search.ASKED;
    }

    /** Whether a validator says that it voted for another next block than the one that this node has. */
    boolean isContested() {
        Optional<String> own = chain.standing(0, 0)
                .vote()
                .flatMap(Vote::parse)
                .map(Vote::text)
                .or(() -> chain.comparison().held().map(LeaderBlockCrossCheck.Held::text))
                .map(CheckpointText::text);
        return states.votes(chain.setInForce().names(), chain.tip().log().size()).stream()
                .anyMatch(text -> !own.equals(Optional.of(text)));
    }

    /** Remembers the uncertified block that another node sent. */
    synchronized void found(Optional<byte[]> waiting) {
        waitingElsewhere = waiting;
    }

    /** Returns the block that was found, if it is still next, and forgets it. */
    synchronized Optional<byte[]> waitingElsewhere() {
        Optional<byte[]> found = waitingElsewhere.filter(
                body -> BlockBody.height(body) == chain.tip().height() + 1);
        waitingElsewhere = Optional.empty();
        return found;
    }
}
