package com.jitrace.app.sync.document;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.hibernate.Session;

/** Creates salted commitments for the chain and stores what opens them, in the caller's transaction. */
@ApplicationScoped
public class Commitments {
    private final Clock clock;
    private final RandomGenerator random;

    @Inject
    Commitments(Clock clock, RandomGenerator random) {
        this.clock = clock;
        this.random = random;
    }

    /** Commits to a value: stores its salt and content, and returns the commitment for the chain. */
    public String createCommitment(Session session, CanonicalJson value) {
        Opening opening = commitTo(value);
        Opening.insertMissing(session, List.of(opening));
        return opening.commitment();
    }

    /** The same for a caller that stores many openings at once. A step with own values is committed as a {@link SealedStep}. */
    public Opening commitTo(CanonicalJson value) {
        byte[] salt = new byte[com.jitrace.chain.merkle.Opening.SALT_BYTES];
        random.nextBytes(salt);
        String commitment = StepDocument.of(value)
                .flatMap(step -> SealedStep.of(salt, step))
                .map(sealedStep -> Hash.over(sealedStep.list().canonical()))
                .orElseGet(() -> new com.jitrace.chain.merkle.Opening(salt, value.canonical()).commitment())
                .hex();
        return new Opening(commitment, salt, value.toString(), clock.millis());
    }

    /** Salt and content of a commitment, unless they were erased. */
    public Optional<Opening> opening(Session session, String commitment) {
        return Optional.ofNullable(session.find(Opening.class, commitment));
    }

    /** A text field of the committed value; "" when there is no commitment or its opening was erased. */
    public String openedText(Session session, String commitment, String field) {
        return commitment.isEmpty()
                ? ""
                : opening(session, commitment)
                        .map(opening -> opening.text(field))
                        .orElse("");
    }
}
