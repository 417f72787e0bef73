package com.jitrace.app.web.console.goods;

import com.jitrace.app.goods.code.CodeBatch;
import com.jitrace.app.goods.code.OrderingCodes;
import com.jitrace.app.insight.stock.KnownNames;
import com.jitrace.app.insight.stock.ListPage;
import com.jitrace.app.insight.stock.ListingProducts;
import com.jitrace.app.organisation.job.Job;
import com.jitrace.app.organisation.job.Jobs;
import com.jitrace.app.web.console.layout.Here;
import com.jitrace.app.web.console.layout.Shell;
import com.jitrace.app.web.console.layout.Submissions;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Orders codes and shows the state of the orders. */
@Named
@RequestScoped
public class CodesPage {

    private final OrderingCodes ordering;
    private final ListingProducts listing;
    private final Submissions submissions;
    private final Jobs jobs;
    private final Shell shell;

    @Inject
    private KnownNames names;

    @Inject
    private Here here;

    private String product = "";
    private int count = 1000;
    private @Nullable ListPage<Row> page;
    private @Nullable List<Row> opened;
    private @Nullable Map<String, Long> items;
    private long left = -1;

    @Inject
    @SuppressWarnings("NullAway.Init")
    CodesPage(OrderingCodes ordering, ListingProducts listing, Submissions submissions, Jobs jobs, Shell shell) {
        this.ordering = ordering;
        this.listing = listing;
        this.submissions = submissions;
        this.jobs = jobs;
        this.shell = shell;
    }

    /**
     * A batch with the state of its order.
     *
     * @param state running (the job), waiting (for the chain), final, refused, cancelled or failed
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

    @PostConstruct
    void begin() {
        product = here.text("product");
    }

    public @Nullable String order() {
        OrderingCodes.Order outcome = ordering.order(product, count);
        if (outcome instanceof OrderingCodes.NotOrdered not) {
            return shell.refuseAt(product.isEmpty() ? "product" : "count", shell.say(not.code(), not.argument()));
        }
        return shell.go("codes", "codes.ordered", count, ((OrderingCodes.Ordered) outcome).ref());
    }

    /** Codes that can still be ordered. */
    public long left() {
        if (left < 0) {
            left = ordering.left();
        }
        return left;
    }

    public int most() {
        return OrderingCodes.CODES_MAX;
    }

    public ListPage<Row> page() {
        if (page == null) {
            page = rows(listing.orders(here.text("q"), here.text("product"), here.pageNumber()));
        }
        return page;
    }

    /** The order that the address names, if it is on the chain. */
    public List<Row> opened() {
        if (opened == null) {
            opened = ordering.find(here.text("batch")).stream()
                    .flatMap(one -> rows(ListPage.of(List.of(one), 1)).rows().stream())
                    .filter(Row::isThere)
                    .toList();
        }
        return opened;
    }

    /** How many items of the opened order have this status. */
    public long items(String status) {
        if (items == null) {
            items = listing.itemsOf(here.text("batch"));
        }
        return items.getOrDefault(status, 0L);
    }

    private ListPage<Row> rows(ListPage<CodeBatch> batches) {
        List<String> refs = batches.map(CodeBatch::ref).rows();
        Map<String, KnownNames.BatchProduct> products = names.products(refs);
        List<String> certified = listing.certified(refs);
        return batches.map(batch ->
                row(batch, Objects.requireNonNull(products.get(batch.ref())).name(), certified.contains(batch.ref())));
    }

    private Row row(CodeBatch batch, String name, boolean certified) {
        Job job = certified ? null : jobs.find(batch.jobId()).orElse(null);
        String state;
        String advice = "";
        if (certified) {
            state = "final";
        } else if (batch.state() == CodeBatch.State.SENT) {
            Submissions.Row sent = submissions.of(batch.outboxId());
            state = sent.state();
            advice = sent.advice();
        } else if (batch.state() == CodeBatch.State.ORDERED) {
            state = "running";
        } else {
            state = job != null && job.state() == Job.State.FAILED ? "failed" : "cancelled";
            advice = job == null || job.reason().isEmpty() ? "" : shell.say(job.reason(), job.argument());
        }
        return new Row(
                batch.ref(),
                name,
                batch.count(),
                batch.orderedAt(),
                state,
                shell.say("codes.state." + state),
                advice,
                job == null ? 0 : job.done());
    }

    public String getProduct() {
        return product;
    }

    public void setProduct(@Nullable String product) {
        this.product = product == null ? "" : product;
    }

    public int getCount() {
        return count;
    }

    public void setCount(int count) {
        this.count = count;
    }
}
