package com.jitrace.app.web.console.goods;

import com.jitrace.app.goods.code.CodeBatch;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.insight.stock.GoodsNameQueries;
import com.jitrace.app.insight.stock.ProductListQueries;
import com.jitrace.app.organisation.job.Job;
import com.jitrace.app.organisation.job.JobService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.SubmissionList;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Puts orders of codes into words: their product, their state, and what to do about a failure. */
@RequestScoped
public class CodeOrderWording {
    private final ProductListQueries productListQueries;
    private final GoodsNameQueries goodsNameQueries;
    private final SubmissionList submissionList;
    private final JobService jobService;
    private final ConsolePageContext consolePageContext;

    @Inject
    CodeOrderWording(
            ProductListQueries productListQueries,
            GoodsNameQueries goodsNameQueries,
            SubmissionList submissionList,
            JobService jobService,
            ConsolePageContext consolePageContext) {
        this.productListQueries = productListQueries;
        this.goodsNameQueries = goodsNameQueries;
        this.submissionList = submissionList;
        this.jobService = jobService;
        this.consolePageContext = consolePageContext;
    }

    /**
     * A batch with the state of its order.
     *
     * @param state running (the job), waiting (for the chain or, with advice, for the brand's own key), final, refused, cancelled or failed
     * @param advice what to do about a refusal or failure, or ""
     * @param done codes hashed so far, while the job runs
     */
    public record Row(
            String ref, String product, int count, long at, String state, String stateName, String advice, long done) {
        public boolean isThere() {
            return state.equals("final");
        }

        public boolean isRunning() {
            return state.equals("running");
        }

        public long percent() {
            return done * 100 / count;
        }
    }

    List<Row> of(List<CodeBatch> batches) {
        List<BatchRef> refs = batches.stream().map(CodeBatch::ref).toList();
        Map<String, GoodsNameQueries.BatchProduct> products = goodsNameQueries.products(refs);
        List<BatchRef> certified = productListQueries.certified(refs);
        return batches.stream()
                .map(batch -> row(
                        batch,
                        Objects.requireNonNull(products.get(batch.ref().value()))
                                .name(),
                        certified.contains(batch.ref())))
                .toList();
    }

    private Row row(CodeBatch batch, String name, boolean certified) {
        Job job = certified ? null : jobService.find(batch.jobId()).orElse(null);
        String state;
        String advice = "";
        if (certified) {
            state = "final";
        } else if (batch.state() == CodeBatch.State.SENT) {
            SubmissionList.Row sent = submissionList.of(batch.outboxId());
            state = sent.state();
            advice = sent.advice();
        } else if (batch.state() == CodeBatch.State.ORDERED) {
            state = "running";
        } else {
            state = job != null && job.state() == Job.State.FAILED ? "failed" : "cancelled";
            advice = job == null || job.reason().isEmpty() ? "" : consolePageContext.say(job.reason(), job.argument());
        }
        return new Row(
                batch.ref().value(),
                name,
                batch.count(),
                batch.orderedAt(),
                state,
                consolePageContext.say(
                        state.equals("waiting") && !advice.isEmpty() ? "codes.state.held" : "codes.state." + state),
                advice,
                job == null ? 0 : job.done());
    }
}
