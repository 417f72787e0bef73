package com.jitrace.app.sync.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.goods.catalogue.ProductForm;
import com.jitrace.app.goods.catalogue.ProductService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.background.HeartbeatWorker;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.tenancy.WebNode;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.chain.gateway.BatchSubmissionResult;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.signing.SignedBatch;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.hibernate.Session;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An accepted statement becomes final, whatever comes between. */
class OutboxSenderTest {
    private static final Duration A_LONG_STOP = Duration.ofMinutes(6);

    private final TestApplication application = TestApplication.running();

    private final Databases databases = application.the(Databases.class);
    private final ChainGateway chain = application.the(ChainGateway.class);
    private final TestOrganisation brand = TestOrganisation.brand(application, "Patient");

    @BeforeEach
    void aProductIsAccepted() {
        acceptProduct(99);
    }

    private void acceptProduct(int number) {
        ProductForm form = new ProductForm(brand.gtin(number), "Tea", "", Map.of(), List.of(), List.of(), List.of());
        brand.as(Role.BRAND_ADMIN, () -> application.the(ProductService.class).take(form));
    }

    @Test
    void theLagGrowsUntilTheStatementIsFinal() {
        // the shared sender also counts what other test classes left pending
        OutboxSender fresh = new OutboxSender(
                databases,
                application.the(OutboxSigner.class),
                application.the(BatchSubmitter.class),
                application.the(PreSubmitDataDeliverer.class),
                application.the(WebNode.class),
                application.clock(),
                application.the(OutboxRepository.class),
                application.the(HeartbeatWorker.class));
        fresh.round(brand.id());
        application.clock().move(Duration.ofSeconds(3));
        assertThat(fresh.lagMillis()).isEqualTo(3_000);

        application.settle();
        fresh.round(brand.id());
        assertThat(fresh.lagMillis()).isZero();
    }

    @Test
    void noQueryOrCommitComesBetweenTheBatchesOfARound() {
        acceptProduct(98);
        acceptProduct(97);
        List<Long> statements = new ArrayList<>();

        roundWith(batch -> {
            statements.add(application.workSoFar().statements());
            return chain.submit(batch);
        });

        long ofCounting = application.count(() -> {}).statements();
        assertThat(statements).hasSize(3);
        assertThat(statements.getLast() - statements.getFirst()).isEqualTo(2 * ofCounting);
        assertThat(state()).isEqualTo(OutboxMessage.State.SUBMITTED);
        application.settle();
    }

    @Test
    void aBatchThatWasSettledDuringASlowRoundIsNotSubmitted() {
        acceptProduct(98);
        List<SignedBatch> submitted = new ArrayList<>();

        roundWith(batch -> {
            submitted.add(batch);
            application.clock().move(Duration.ofSeconds(2));
            changeNewest("state = 'REFUSED'");
            return chain.submit(batch);
        });

        assertThat(submitted).hasSize(1);
        application.settle();
    }

    @Test
    void batchesThatTheChainTookBeforeACrashAreNotSignedAgain() {
        acceptProduct(98);
        List<String> taken = new ArrayList<>();
        assertThatThrownBy(() -> roundWith(batch -> {
                    BatchSubmissionResult answer = chain.submit(batch);
                    taken.add(batch.batchId());
                    if (taken.size() == 2) {
                        throw new IllegalStateException("the node is gone");
                    }
                    return answer;
                }))
                .hasMessage("the node is gone");

        application.settle();

        assertThat(application.the(Outbox.class).newest(brand.id(), 2))
                .allMatch(row -> row.state() == OutboxMessage.State.FINAL)
                .map(OutboxMessage::batchId)
                .isEqualTo(taken.reversed());
    }

    @Test
    void aDamagedBatchDoesNotHoldUpTheOneBeforeIt() {
        acceptProduct(98);
        roundWith(batch -> new BatchSubmissionResult.Busy(1_000, "stopping"));
        changeNewest("signed_batch = x'00'");
        List<SignedBatch> submitted = new ArrayList<>();

        assertThatThrownBy(() -> roundWith(batch -> {
                    submitted.add(batch);
                    return chain.submit(batch);
                }))
                .isInstanceOf(RuntimeException.class);
        changeNewest("state = 'REFUSED'");
        application.settle();

        assertThat(submitted).hasSize(1);
    }

    @Test
    void whatWasSignedBeforeALongStopIsSignedAgain() {
        roundWith(batch -> new BatchSubmissionResult.Busy(1_000, "stopping"));
        application.clock().move(A_LONG_STOP);
        application.settle();
        assertThat(state()).isEqualTo(OutboxMessage.State.FINAL);
    }

    @Test
    void aRowThatBecomesFinalWhileItIsSubmittedStaysFinal() {
        CompletableFuture<Boolean> written = new CompletableFuture<>();
        CompletableFuture<Boolean> roundOver = new CompletableFuture<>();
        roundWith(batch -> {
            Thread.ofPlatform()
                    .start(() -> TestSessions.inTransaction(brand.id(), session -> {
                        application
                                .the(OutboxRepository.class)
                                .madeFinal(
                                        List.of(Objects.requireNonNull(
                                                newest(session).batchId())),
                                        1,
                                        0);
                        written.complete(true);
                        // the sender waits for this transaction, so only the time ends it
                        return roundOver
                                .completeOnTimeout(false, 1, TimeUnit.SECONDS)
                                .join();
                    }));
            written.orTimeout(1, TimeUnit.MINUTES).join();
            return chain.submit(batch);
        });
        roundOver.complete(true);
        assertThat(state()).isEqualTo(OutboxMessage.State.FINAL);
        brand.product("Another, so that nothing waits for the next test");
    }

    @Test
    void anOpenRowThatTheProjectionHasPassedIsFinished() {
        application.settle();
        changeNewest("state = 'SUBMITTED'");
        application.clock().move(A_LONG_STOP);
        application.settle();
        assertThat(state()).isEqualTo(OutboxMessage.State.FINAL);
    }

    /** One round on the test's chain, in which this happens in place of a submission. */
    private void roundWith(Function<SignedBatch, BatchSubmissionResult> submit) {
        ChainGateway disturbed = (ChainGateway) Proxy.newProxyInstance(
                ChainGateway.class.getClassLoader(),
                new Class<?>[] {ChainGateway.class},
                (proxy, method, arguments) -> method.getName().equals("submit")
                        ? submit.apply((SignedBatch) arguments[0])
                        : method.invoke(chain, arguments));
        TestSenders.on(disturbed, application.clock(), application.the(WebNode.class))
                .round(brand.id());
    }

    private void changeNewest(String assignment) {
        TestSessions.inTransaction(
                brand.id(),
                session -> Sql.of(
                                "UPDATE outbox SET " + assignment + " WHERE id = ?",
                                newest(session).id())
                        .update(session));
    }

    private OutboxMessage.State state() {
        return TestSessions.inTransaction(brand.id(), OutboxSenderTest::newest).state();
    }

    private static OutboxMessage newest(Session session) {
        return session.createQuery("from OutboxMessage r order by r.id desc", OutboxMessage.class)
                .setMaxResults(1)
                .getSingleResult();
    }
}
