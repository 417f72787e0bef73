package com.jitrace.app.extension;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemEventRepository;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.spi.packfile.PackFile;
import com.jitrace.spi.packfile.StepDefinition;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;
import org.hibernate.Session;

/** The last of a brand's final steps that its packs have seen. */
@Dependent
public class PackStepCursorRepository {

    private final Session session;
    private final BrandPackSettingsRepository brandPackSettingsRepository;
    private final ItemEventRepository itemEventRepository;

    @Inject
    PackStepCursorRepository(
            Session session,
            BrandPackSettingsRepository brandPackSettingsRepository,
            ItemEventRepository itemEventRepository) {
        this.session = session;
        this.brandPackSettingsRepository = brandPackSettingsRepository;
        this.itemEventRepository = itemEventRepository;
    }

    /** Empty while no pack is on and the brand has no rules or limits. */
    public Optional<ItemJourneyStep.Id> position() {
        return read("");
    }

    /** False when another thread or web node has moved it meanwhile. */
    public boolean move(ItemJourneyStep.Id from, ItemJourneyStep.Id to) {
        if (!read(" FOR UPDATE").equals(Optional.of(from))) {
            return false;
        }
        Sql.of("UPDATE pack_cursor SET leaf_index = ?, part = ? WHERE id = 1", to.leafIndex(), to.part())
                .execute(session);
        return true;
    }

    private Optional<ItemJourneyStep.Id> read(String lock) {
        return Sql.of("SELECT leaf_index, part FROM pack_cursor WHERE id = 1" + lock)
                .list(session, ItemJourneyStep.Id.class)
                .stream()
                .findFirst();
    }

    /** The first pack begins with the next step: it has nothing to say about those from before its time. */
    void followChoices(PackFile own) {
        follow(own, itemEventRepository.lastLeaf());
    }

    /** The same for a new version of the own rules, which begins after its note. */
    public void follow(PackFile own, long leafIndex) {
        if (!own.rules().isEmpty()
                || own.steps().stream().anyMatch(StepDefinition::hasLimits)
                || brandPackSettingsRepository.all().stream().anyMatch(BrandPackSettings::enabled)) {
            Sql.of(
                            "INSERT INTO pack_cursor (id, leaf_index, part) VALUES (1, ?, ?) ON DUPLICATE KEY UPDATE id = id",
                            leafIndex,
                            Integer.MAX_VALUE)
                    .execute(session);
        } else {
            Sql.of("DELETE FROM pack_cursor").execute(session);
        }
    }
}
