package com.jitrace.app.goods.code;

import com.jitrace.app.organisation.job.JobHandler;
import com.jitrace.app.organisation.job.JobResult;
import com.jitrace.app.organisation.job.JobRun;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Finds the item of a hidden code by deriving those of all the brand's items, because none is stored. Its outcome is the item, like 7F3KQ/12. */
@ApplicationScoped
public class ItemByHiddenCodeJob implements JobHandler {

    public static final String KIND = "codes.find-hidden";

    static final String DIGEST = "digest";

    private static final int ITEMS_PER_STEP = 10_000;

    private final Databases databases;
    private final CodeBatchRepository batches;
    private final ItemCodeAccessService itemCodeAccessService;

    @Inject
    ItemByHiddenCodeJob(Databases databases, CodeBatchRepository batches, ItemCodeAccessService itemCodeAccessService) {
        this.databases = databases;
        this.batches = batches;
        this.itemCodeAccessService = itemCodeAccessService;
    }

    /** Stands for a hidden code in the job's row, which is in each backup. */
    static String digest(String hiddenCode) {
        return Hash.over(hiddenCode.getBytes(StandardCharsets.US_ASCII)).hex();
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public JobResult run(JobRun run) {
        String digest = run.parameters().text(DIGEST);
        List<CodeBatchRepository.BatchSize> all = databases.readOnly(run.organisation(), batches::issuedNewestFirst);
        long total =
                all.stream().mapToLong(CodeBatchRepository.BatchSize::count).sum();
        long done = 0;
        for (CodeBatchRepository.BatchSize batch : all) {
            Optional<ItemCodeAccessService.RevealedCodes> codes = itemCodeAccessService.open(
                    run.organisation(), ItemCodeAccessService.CodePurpose.HIDDEN_CODE_SEARCH, batch.ref(), 0);
            for (int first = 0; codes.isPresent() && first < batch.count(); first += ITEMS_PER_STEP) {
                run.progress(done + first, total);
                OptionalInt found =
                        codes.get().indexOfHidden(digest, first, Math.min(batch.count(), first + ITEMS_PER_STEP));
                if (found.isPresent()) {
                    return new JobResult.Finished(Optional.empty(), batch.ref() + "/" + found.getAsInt());
                }
            }
            done += batch.count();
        }
        return new JobResult.NotDone("search.hidden.none", "");
    }
}
