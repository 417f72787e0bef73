package com.jitrace.app.goods.code;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.job.Job;
import com.jitrace.app.organisation.job.JobRequest;
import com.jitrace.app.organisation.job.JobService;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Lets a brand's staff find the item of a hidden code, such as a bottle whose outer code was scraped off. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class ItemByHiddenCodeService {

    /** Enough to tell searches apart in the list of jobs, and too few to help a guess. */
    private static final int SHOWN_SYMBOLS = 2;

    private final JobService jobService;

    @Inject
    ItemByHiddenCodeService(JobService jobService) {

        this.jobService = jobService;
    }

    /** Starts a {@link ItemByHiddenCodeJob}; empty for a text that cannot be a hidden code. */
    public Optional<Job> start(String typed) {
        if (!CodeLookup.looksLikeHiddenCode(typed)) {
            return Optional.empty();
        }
        String hiddenCode = CrockfordBase32.tidy(typed);
        return Optional.of(jobService.startInOwnTransaction(new JobRequest(
                ItemByHiddenCodeJob.KIND,
                "…" + hiddenCode.substring(hiddenCode.length() - SHOWN_SYMBOLS),
                CanonicalJson.EMPTY.with(ItemByHiddenCodeJob.DIGEST, ItemByHiddenCodeJob.digest(hiddenCode)),
                1)));
    }
}
