package com.jitrace.chain.gateway;

import static com.jitrace.chain.ledger.World.BRAND;
import static com.jitrace.chain.ledger.World.LICENCE;
import static com.jitrace.chain.ledger.World.REF;
import static com.jitrace.chain.ledger.World.SHOP;
import static com.jitrace.chain.ledger.World.id;
import static com.jitrace.chain.ledger.World.items;
import static com.jitrace.chain.ledger.World.key;
import static com.jitrace.chain.ledger.World.party;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.BatchRefusal;
import com.jitrace.chain.entry.CodeLicenceStatement;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventPlace;
import com.jitrace.chain.entry.GovernanceStatement;
import com.jitrace.chain.entry.ReceiveStatement;
import com.jitrace.chain.entry.ReleaseStatement;
import com.jitrace.chain.entry.ShipStatement;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.ledger.World;
import com.jitrace.chain.signing.BatchSigner;
import com.jitrace.chain.signing.GovernanceOperatorSet;
import com.jitrace.chain.signing.SecretKey;
import com.jitrace.chain.signing.SignedBatch;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A gateway under test, and the batches that the tests send. */
public abstract class GatewayTrial {
    protected static final long WAIT_MILLIS_MAX = 60_000;
    protected static final EventDetails AT_SHOP =
            EventDetails.none().withAuth(World.AUTH_SHOP).withPlace(EventPlace.of("FR-IDF"));

    protected ChainGateway gateway;
    private int nonces;

    protected abstract ChainGateway open() throws Exception;

    protected abstract SecretKey operator() throws Exception;

    protected abstract void close() throws Exception;

    @BeforeEach
    void start() throws Exception {
        gateway = open();
        assertThat(gateway.awaitBlockAfter(0, WAIT_MILLIS_MAX)).isTrue();
    }

    @AfterEach
    void stop() throws Exception {
        close();
    }

    protected final Statement approved(GovernanceStatement statement) throws Exception {
        return GovernanceOperatorSet.sign(statement, gateway.genesis().chainId(), "op1", operator());
    }

    protected final String nextNonce() {
        return id("nonce " + nonces++);
    }

    protected final SignedBatch batch(String author, SecretKey secret, Statement... statements) {
        return new BatchSigner(gateway.genesis().chainId(), id(author), id(author + " key"), secret)
                .sign(nextNonce(), System.currentTimeMillis() + 300_000, List.of(statements));
    }

    protected final SignedBatch batch(String author, Statement... statements) {
        return batch(author, key(author), statements);
    }

    protected final BatchReceipt accepted(SignedBatch batch) {
        BatchSubmissionResult submission = gateway.submit(batch);
        assertThat(submission).isInstanceOf(BatchSubmissionResult.Accepted.class);
        return ((BatchSubmissionResult.Accepted) submission).receipt();
    }

    protected final BatchOutcome settled(String batchId) throws InterruptedException {
        long end = System.nanoTime() + WAIT_MILLIS_MAX * 1_000_000;
        while (System.nanoTime() < end) {
            BatchOutcome outcome = gateway.outcome(batchId);
            if (!(outcome instanceof BatchOutcome.Waiting)) {
                return outcome;
            }
            gateway.awaitBlockAfter(gateway.head().height(), 50);
        }
        throw new AssertionError("not settled");
    }

    protected final BatchOutcome.Final allowed(String author, Statement... statements) throws InterruptedException {
        SignedBatch batch = batch(author, statements);
        accepted(batch);
        BatchOutcome outcome = settled(batch.batchId());
        assertThat(outcome).isInstanceOf(BatchOutcome.Final.class);
        return (BatchOutcome.Final) outcome;
    }

    /** The refusal of a batch, either on submission or by a block. */
    protected final BatchRefusal refused(SignedBatch batch) throws InterruptedException {
        BatchSubmissionResult submission = gateway.submit(batch);
        if (submission instanceof BatchSubmissionResult.Refused refused) {
            return refused.refusal();
        }
        return ((BatchOutcome.Refused) settled(batch.batchId())).refusal();
    }

    /** Registers the parties and releases 100 of 120 licensed codes; ten of them are at the shop. Sends everything without waiting. */
    protected final void begin() throws Exception {
        CodeLicenceStatement licence =
                new CodeLicenceStatement(List.of(), LICENCE, BRAND, 120, System.currentTimeMillis() + 9_000_000_000L);
        List<SignedBatch> batches = List.of(
                batch("brand", approved(party("brand"))),
                batch("shop", approved(party("shop"))),
                batch("brand", approved(licence), World.product(), World.issue(REF, 100)),
                batch("brand", new ReleaseStatement(items(0, 99), Optional.empty(), EventDetails.none())),
                batch("brand", World.auth(World.AUTH_SHOP, SHOP, AuthorisableAct.RECEIVE, AuthorisableAct.SELL)),
                batch("brand", new ShipStatement(items(0, 9), SHOP, EventDetails.none())),
                batch("shop", new ReceiveStatement(items(0, 9), AT_SHOP)));
        batches.forEach(this::accepted);
        for (SignedBatch batch : batches) {
            assertThat(settled(batch.batchId())).isInstanceOf(BatchOutcome.Final.class);
        }
    }
}
