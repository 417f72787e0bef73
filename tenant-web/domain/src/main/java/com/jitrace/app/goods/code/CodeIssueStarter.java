package com.jitrace.app.goods.code;

import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.job.Job;
import com.jitrace.app.organisation.job.JobRequest;
import com.jitrace.app.organisation.job.JobService;
import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;

/** Stores an order of codes with the key of its batch, and starts the job that issues them. */
@ApplicationScoped
class CodeIssueStarter {
    private final JobService jobService;
    private final Keyring keyring;
    private final Clock clock;
    private final CodeBatchRepository codeBatchRepository;

    @Inject
    CodeIssueStarter(JobService jobService, Keyring keyring, Clock clock, CodeBatchRepository codeBatchRepository) {
        this.jobService = jobService;
        this.keyring = keyring;
        this.clock = clock;
        this.codeBatchRepository = codeBatchRepository;
    }

    CodeOrderService.Ordered start(SignedInUser who, CodeBatch batch) {
        String ref = batch.ref();
        Job job = jobService.startFor(
                who, new JobRequest(CodeIssueJob.KIND, ref, CanonicalJson.EMPTY.with("batch", ref), batch.count()));
        return keep(who, batch, job.id());
    }

    CodeOrderService.Ordered keep(SignedInUser who, CodeBatch batch, String job) {
        String ref = batch.ref();
        byte[] wrapped = keyring.wrapBatchKey(
                who.organisation(), ref, keyring.derived(who.organisation()).batchKey(ref));
        codeBatchRepository.insert(batch.ordered(job, wrapped, who.accountId(), clock.millis()));
        return new CodeOrderService.Ordered(ref, job);
    }
}
