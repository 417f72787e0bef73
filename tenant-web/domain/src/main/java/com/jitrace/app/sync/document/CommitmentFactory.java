package com.jitrace.app.sync.document;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.random.RandomGenerator;

/** Creates salted commitments for the chain and stores what opens them, in the caller's transaction. */
@ApplicationScoped
public class CommitmentFactory {
    private final Clock clock;
    private final RandomGenerator random;
    private final CommitmentOpeningRepository commitmentOpeningRepository;

    @Inject
    CommitmentFactory(Clock clock, RandomGenerator random, CommitmentOpeningRepository commitmentOpeningRepository) {
        this.clock = clock;
        this.random = random;
        this.commitmentOpeningRepository = commitmentOpeningRepository;
    }

    /** Commits to a value: stores its salt and content, and returns the commitment for the chain. */
    public String createCommitment(CanonicalJson value) {
        CommitmentOpening opening = commitTo(value);
        commitmentOpeningRepository.insertMissing(List.of(opening));
        return opening.commitment();
    }

    /** The same for a caller that stores many openings at once. A step with own values is committed as a {@link StepValueCommitments}. */
    public CommitmentOpening commitTo(CanonicalJson value) {
        byte[] salt = new byte[com.jitrace.chain.merkle.SaltedOpening.SALT_BYTES];
        random.nextBytes(salt);
        String commitment = StepPackValuesDocument.of(value)
                .flatMap(step -> StepValueCommitments.of(salt, step))
                .map(sealedStep -> Hash.over(sealedStep.list().canonical()))
                .orElseGet(() -> new com.jitrace.chain.merkle.SaltedOpening(salt, value.canonical()).commitment())
                .hex();
        return new CommitmentOpening(commitment, salt, value.toString(), clock.millis());
    }

    /** A text field of the committed value; "" when there is no commitment or its opening was erased. */
    public String openedText(String commitment, String field) {
        return commitment.isEmpty()
                ? ""
                : commitmentOpeningRepository
                        .find(commitment)
                        .map(opening -> opening.text(field))
                        .orElse("");
    }
}
