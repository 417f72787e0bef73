package com.jitrace.app.goods.adoption;

import com.jitrace.app.goods.serial.SerialAdoption;
import com.jitrace.app.goods.serial.SerialRow;
import com.jitrace.app.goods.serial.store.SerialAdoptionRepository;
import com.jitrace.app.goods.serial.store.SerialIndexRepository;
import com.jitrace.app.goods.serial.store.SerialTextReader;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import com.jitrace.app.sync.outbox.SubmissionRefusedEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;

/** Frees the serials of a batch that the chain refused or whose upload broke off, and deletes such lists bit by bit. */
@ApplicationScoped
class FailedSerialAdoptionListener implements DomainEventListener, ScheduledTask {
    private static final Duration UPLOAD_TIME_MAX = Duration.ofDays(1);
    private static final int BLOCKS_PER_RUN_MAX = 400;

    private final Databases databases;
    private final SerialTextReader serialTextReader;
    private final Clock clock;
    private final SerialAdoptionRepository serialAdoptionRepository;
    private final SerialIndexRepository serialIndexRepository;

    @Inject
    FailedSerialAdoptionListener(
            Databases databases,
            SerialTextReader serialTextReader,
            Clock clock,
            SerialAdoptionRepository serialAdoptionRepository,
            SerialIndexRepository serialIndexRepository) {
        this.databases = databases;
        this.serialTextReader = serialTextReader;
        this.clock = clock;
        this.serialAdoptionRepository = serialAdoptionRepository;
        this.serialIndexRepository = serialIndexRepository;
    }

    @Override
    public String name() {
        return "refused-adoptions";
    }

    @Override
    public Set<String> types() {
        return Set.of(SubmissionRefusedEvent.TYPE);
    }

    @Override
    public Result handle(OrganisationId brand, StoredEvent event) {
        SubmissionRefusedEvent refused = event.as(SubmissionRefusedEvent.class);
        if (refused.subject().equals("issue")) {
            databases.inTransaction(brand, () -> serialAdoptionRepository.giveUpOfSubmission(refused.submission()));
        }
        return Result.DONE;
    }

    @Override
    public Schedule schedule(OrganisationId brand) {
        return look -> serialAdoptionRepository
                .nextToForget()
                .map(FailedSerialAdoptionListener::dueAt)
                .orElse(NEVER);
    }

    private static long dueAt(SerialAdoption adoption) {
        return adoption.state() == SerialAdoption.Stage.GIVEN_UP
                ? 0
                : adoption.createdAt() + UPLOAD_TIME_MAX.toMillis();
    }

    @Override
    public void run(OrganisationId brand) {
        databases.inTransaction(brand, () -> {
            serialAdoptionRepository
                    .nextToForget()
                    .filter(one -> dueAt(one) <= clock.millis())
                    .ifPresent(one -> deleteSome(brand, one));
            return true;
        });
    }

    private void deleteSome(OrganisationId brand, SerialAdoption adoption) {

        serialAdoptionRepository.giveUp(adoption.ref());
        NavigableMap<Integer, List<SerialRow>> blocks = serialTextReader.blocks(brand, adoption, 0, BLOCKS_PER_RUN_MAX);
        if (!blocks.isEmpty()) {
            serialIndexRepository.delete(
                    adoption.ref(),
                    blocks.values().stream()
                            .flatMap(List::stream)
                            .map(SerialRow::text)
                            .map(serialTextReader.secret(brand).orElseThrow().hasher())
                            .toList());
            serialAdoptionRepository.deleteBlocks(adoption.ref(), blocks.lastKey());
        }
        if (blocks.size() < BLOCKS_PER_RUN_MAX) {
            serialAdoptionRepository.delete(adoption.ref());
        }
    }
}
