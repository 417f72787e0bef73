package com.jitrace.app.start;

import com.jitrace.app.consumer.availability.AnsweringScans;
import com.jitrace.app.organisation.key.ReplacingKey;
import com.jitrace.app.restore.FinishingRestore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Does what the commands {@code replace-key} and {@code restore} leave to the next start, which has the newest tables. */
@ApplicationScoped
class FinishingCommands {
    private final Settings settings;
    private final ReplacingKey key;
    private final FinishingRestore restore;
    private final AnsweringScans scans;

    @Inject
    FinishingCommands(Settings settings, ReplacingKey key, FinishingRestore restore, AnsweringScans scans) {
        this.scans = scans;
        this.settings = settings;
        this.key = key;
        this.restore = restore;
    }

    void finish() {
        key.finish(settings.kekFile());
        restore.finish();
        scans.readRestores();
    }
}
