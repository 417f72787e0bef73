package com.jitrace.app.goods.code;

import com.jitrace.app.sync.readmodel.CertifiedLicence;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * How many codes a brand may still order: the codes granted by valid licences, less the issued codes, less those reserved by orders that are not on
 * the chain yet. The validators decide.
 */
@ApplicationScoped
public class CodeQuotaCalculator {

    private final ReadModelQueries readModelQueries;
    private final Clock clock;
    private final CodeBatchRepository codeBatchRepository;

    @Inject
    CodeQuotaCalculator(ReadModelQueries readModelQueries, Clock clock, CodeBatchRepository codeBatchRepository) {
        this.readModelQueries = readModelQueries;
        this.clock = clock;
        this.codeBatchRepository = codeBatchRepository;
    }

    /** The licence that ends first among those with enough codes left. */
    Optional<CertifiedLicence> licenceFor(int count) {
        return inForce().stream()
                .filter(licence -> left(licence) >= count)
                .min(Comparator.comparingLong(CertifiedLicence::until));
    }

    /** Codes left in all valid licences. */
    public long left() {
        return inForce().stream().mapToLong(licence -> left(licence)).sum();
    }

    /** Most codes left in a single licence, which is the largest possible order. */
    long leftInOne() {
        return inForce().stream().mapToLong(licence -> left(licence)).max().orElse(0);
    }

    private List<CertifiedLicence> inForce() {
        long now = clock.millis();
        return readModelQueries.licences().stream()
                .filter(licence -> licence.until() > now)
                .toList();
    }

    private long left(CertifiedLicence licence) {
        return Math.max(0, licence.left() - codeBatchRepository.reserved(licence.id()));
    }
}
