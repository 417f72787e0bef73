package com.jitrace.app.goods.code;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.goods.serial.SerialAdoption;
import com.jitrace.app.goods.serial.store.SerialAdoptionRepository;
import com.jitrace.app.goods.serial.store.SerialTextReader;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.function.Function;

/** Caches what never changes of the batches that are used most: product, size and key. */
@ApplicationScoped
class BatchCache {
    private static final int BATCHES_MAX = 5_000;
    private static final int SPARE_CIPHERS_MAX = 2;

    /** Bounds how long an unwrapped key stays in memory after its last use. */
    private static final Duration KEPT_UNUSED = Duration.ofMinutes(10);

    /** A batch that is on the chain. */
    final class Batch {
        private final Optional<SerialAdoption> adoption;
        private final IssuedBatch facts;
        private final long orderedAt;
        private final byte[] key;

        /** Deriving the keys costs more than finding an item, so the last user leaves them to the next. */
        private final Queue<BatchCodeGenerator> spare = new ArrayBlockingQueue<>(SPARE_CIPHERS_MAX);

        private Batch(OrganisationId brand, CodeBatch row, byte[] key, Optional<SerialAdoption> adoption) {
            this.adoption = adoption;
            this.facts = new IssuedBatch(row.ref(), brand, row.productId(), row.gtin(), row.count());
            this.orderedAt = row.orderedAt();
            this.key = key;
        }

        IssuedBatch facts() {
            return facts;
        }

        long orderedAt() {
            return orderedAt;
        }

        boolean isAdopted() {
            return adoption.isPresent();
        }

        boolean isGuessable() {
            return adoption.filter(SerialAdoption::guessable).isPresent();
        }

        /** Call it outside transactions. */
        Optional<PrintedSerial> serial(Code code) {
            return adoption.flatMap(any -> withCodes(codes -> codes.index(code)).stream()
                            .boxed()
                            .findFirst())
                    .flatMap(index -> databases.readOnly(facts.brand(), () -> serial(index)));
        }

        Optional<PrintedSerial> serial(int index) {
            return adoption.map(one -> one.serial(
                    serialTextReader.ofItem(facts.brand(), one, index).text()));
        }

        BatchCodeGenerator newCodes() {
            return new BatchCodeGenerator(facts.ref(), facts.gtin(), facts.batchCount(), key);
        }

        byte[] tagSecret() {
            return BatchCodeGenerator.derive(key, facts.ref(), "tag");
        }

        /** The work must not keep the codes, because they serve one thread at a time. */
        <T> T withCodes(Function<BatchCodeGenerator, T> work) {
            BatchCodeGenerator codes = Objects.requireNonNullElseGet(spare.poll(), this::newCodes);
            T result = work.apply(codes);
            spare.offer(codes);
            return result;
        }
    }

    /** The brand is part of the key, so that a batch is found only for the organisation from whose database it was read. */
    private record Whose(OrganisationId brand, BatchRef ref) {}

    private final Databases databases;
    private final Keyring keyring;
    private final Cache<Whose, Batch> known = Caffeine.newBuilder()
            .maximumSize(BATCHES_MAX)
            .expireAfterAccess(KEPT_UNUSED)
            .build();
    private final SerialTextReader serialTextReader;
    private final CodeBatchRepository codeBatchRepository;
    private final SerialAdoptionRepository serialAdoptionRepository;

    @Inject
    BatchCache(
            Databases databases,
            Keyring keyring,
            SerialTextReader serialTextReader,
            CodeBatchRepository codeBatchRepository,
            SerialAdoptionRepository serialAdoptionRepository) {
        this.serialTextReader = serialTextReader;
        this.databases = databases;
        this.keyring = keyring;
        this.codeBatchRepository = codeBatchRepository;
        this.serialAdoptionRepository = serialAdoptionRepository;
    }

    /** Call it outside transactions. */
    Optional<Batch> read(OrganisationId brand, BatchRef ref) {
        return Optional.ofNullable(known.getIfPresent(new Whose(brand, ref)))
                .or(() -> databases.inTransaction(brand, () -> of(brand, ref)));
    }

    /** Call it in a session on the brand's database. */
    Optional<Batch> of(OrganisationId brand, BatchRef ref) {
        Whose whose = new Whose(brand, ref);
        return Optional.ofNullable(known.getIfPresent(whose))
                .or(() -> codeBatchRepository.find(ref).map(row -> {
                    Batch batch = new Batch(
                            brand,
                            row,
                            keyring.unwrapBatchKey(brand, ref, row.wrappedKey()),
                            serialAdoptionRepository.find(ref).filter(one -> one.state() == SerialAdoption.Stage.SENT));
                    // an order that is not sent may still be rolled back
                    if (row.state() == CodeBatch.State.SENT) {
                        known.put(whose, batch);
                    }
                    return batch;
                }));
    }
}
