package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.extension.BrandOwnRulePack;
import com.jitrace.app.extension.EnabledPackCache;
import com.jitrace.app.extension.PackField;
import com.jitrace.app.goods.media.MediaFileFinder;
import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRule;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.text.BilingualText;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Refuses a step that names a file which its author has not uploaded. A value that is no hash is refused by its field. */
@ApplicationScoped
class StepFileRule implements MovementRule {
    private final EnabledPackCache enabledPackCache;
    private final MediaFileFinder mediaFileFinder;

    @Inject
    StepFileRule(EnabledPackCache enabledPackCache, MediaFileFinder mediaFileFinder) {
        this.enabledPackCache = enabledPackCache;
        this.mediaFileFinder = mediaFileFinder;
    }

    /** Only this stage is told the values. */
    @Override
    public Stage stage() {
        return Stage.PACKS;
    }

    @Override
    public boolean seesEachRequestAlone(Set<OrganisationId> brands) {
        return false;
    }

    @Override
    public boolean appliesTo(Movement.Procedure procedure, AuthorisableAct act) {
        return procedure == Movement.Procedure.PLAIN;
    }

    @Override
    public List<MovementRefusal> refusals(OrganisationId self, Movement movement) {
        List<MovementRefusal> refusals = new ArrayList<>();
        new TreeMap<>(movement.input().values())
                .forEach((name, value) -> fileField(movement, name)
                        .filter(field -> Hash.isHex(value.strip()) && !isUploaded(self, value.strip()))
                        .ifPresent(field -> refusals.add(new MovementRefusal("", "packs.file-missing")
                                .withArguments(BilingualText.by(language -> field.label(language.locale()))))));
        return refusals;
    }

    private Optional<PackField> fileField(Movement movement, String name) {
        return movement.shares().stream()
                .map(share -> share.party().tenant())
                .distinct()
                .flatMap(brand -> enabledPackCache.of(brand).field(BrandOwnRulePack.untagged(name, brand)).stream())
                .filter(PackField::isFile)
                .findFirst();
    }

    private boolean isUploaded(OrganisationId self, String hash) {
        return mediaFileFinder
                .find(self, hash)
                .filter(file -> !file.kind().isVideo())
                .isPresent();
    }
}
