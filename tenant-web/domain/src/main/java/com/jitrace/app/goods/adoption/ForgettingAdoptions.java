package com.jitrace.app.goods.adoption;

import com.jitrace.app.goods.serial.Adoption;
import com.jitrace.app.goods.serial.SerialRow;
import com.jitrace.app.goods.serial.store.SerialAdoptionRepository;
import com.jitrace.app.goods.serial.store.SerialIndexRepository;
import com.jitrace.app.goods.serial.store.SerialTexts;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.upkeep.Chore;
import com.jitrace.app.sync.outbox.SubmissionRefused;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import org.hibernate.Session;

/** Frees the serials of a batch that the chain refused or whose upload broke off, and deletes such lists bit by bit. */
@ApplicationScoped
class ForgettingAdoptions implements Subscriber, Chore {
    private static final Duration UPLOAD_TIME_MAX = Duration.ofDays(1);
    private static final int BLOCKS_PER_RUN_MAX = 400;

    private final Databases databases;
    private final SerialTexts texts;
    private final Clock clock;

    @Inject
    ForgettingAdoptions(Databases databases, SerialTexts texts, Clock clock) {
        this.databases = databases;
        this.texts = texts;
        this.clock = clock;
    }

    @Override
    public String name() {
        return "refused-adoptions";
    }

    @Override
    public Set<String> types() {
        return Set.of(SubmissionRefused.TYPE);
    }

    @Override
    public Result handle(OrganisationId brand, StoredEvent event) {
        SubmissionRefused refused = event.as(SubmissionRefused.class);
        if (refused.subject().equals("issue")) {
            databases.of(
                    brand, session -> new SerialAdoptionRepository(session).giveUp(Sql.of("outbox_id = ?", refused.submission())));
        }
        return Result.DONE;
    }

    @Override
    public Schedule schedule(OrganisationId brand) {
        return (session, look) -> next(session).map(ForgettingAdoptions::dueAt).orElse(NEVER);
    }

    private static Optional<Adoption> next(Session session) {
        return new SerialAdoptionRepository(session)
                .where(Sql.of("state IN ('GIVEN_UP', 'UPLOADING') ORDER BY state, created_at LIMIT 1")).stream()
                        .findFirst();
    }

    private static long dueAt(Adoption adoption) {
        return adoption.state() == Adoption.Stage.GIVEN_UP ? 0 : adoption.createdAt() + UPLOAD_TIME_MAX.toMillis();
    }

    @Override
    public void run(OrganisationId brand) {
        databases.of(brand, session -> {
            next(session).filter(one -> dueAt(one) <= clock.millis()).ifPresent(one -> deleteSome(session, brand, one));
            return true;
        });
    }

    private void deleteSome(Session session, OrganisationId brand, Adoption adoption) {
        SerialAdoptionRepository rows = new SerialAdoptionRepository(session);
        rows.giveUp(Sql.of("ref = ?", adoption.ref()));
        NavigableMap<Integer, List<SerialRow>> blocks = texts.blocks(session, brand, adoption, 0, BLOCKS_PER_RUN_MAX);
        if (!blocks.isEmpty()) {
            new SerialIndexRepository(session)
                    .delete(
                            adoption.ref(),
                            blocks.values().stream()
                                    .flatMap(List::stream)
                                    .map(SerialRow::text)
                                    .map(texts.secret(session, brand)
                                            .orElseThrow()
                                            .hasher())
                                    .toList());
            rows.deleteBlocks(adoption.ref(), blocks.lastKey());
        }
        if (blocks.size() < BLOCKS_PER_RUN_MAX) {
            rows.delete(adoption.ref());
        }
    }
}
