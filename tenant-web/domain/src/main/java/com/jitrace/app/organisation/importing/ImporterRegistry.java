package com.jitrace.app.organisation.importing;

import com.jitrace.app.organisation.account.AccessDeniedException;
import com.jitrace.app.organisation.account.CurrentUser;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.Optional;

/** Finds the importer of a kind of file, for the signed-in user. */
@ApplicationScoped
class ImporterRegistry {
    private final Instance<Importer> all;
    private final CurrentUser user;

    @Inject
    ImporterRegistry(@Any Instance<Importer> all, CurrentUser user) {
        this.all = all;
        this.user = user;
    }

    Optional<Importer> find(String kind) {
        return all.stream().filter(importer -> importer.kind().equals(kind)).findFirst();
    }

    /** Throws {@link AccessDeniedException} unless the user has one of its roles. */
    Importer of(String kind) {
        return find(kind)
                .filter(this::isAllowed)
                .orElseThrow(() -> new AccessDeniedException("no role for files of the kind " + kind));
    }

    /** Colleagues share lists of events, since each is recorded once for all of them. Any other file is seen only by the person who uploaded it. */
    boolean isVisible(StagedFile file) {
        return find(file.kind())
                .filter(this::isAllowed)
                .filter(importer -> importer.allows(file.options()))
                .filter(importer -> file.commitKey(importer).isPresent()
                        || file.createdBy().equals(user.required().accountId()))
                .isPresent();
    }

    private boolean isAllowed(Importer importer) {
        return importer.roles().stream().anyMatch(user.required()::has);
    }
}
