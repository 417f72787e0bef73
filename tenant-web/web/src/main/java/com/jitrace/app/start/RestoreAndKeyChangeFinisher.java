package com.jitrace.app.start;

import com.jitrace.app.consumer.availability.ScanVerdictService;
import com.jitrace.app.organisation.key.MasterKeyRotation;
import com.jitrace.app.restore.RestoreFinisher;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Does what the commands {@code replace-key} and {@code restore} leave to the next start, which has the newest tables. */
@ApplicationScoped
class RestoreAndKeyChangeFinisher {
    private final ApplicationSettings settings;
    private final MasterKeyRotation masterKeyRotation;
    private final RestoreFinisher restoreFinisher;
    private final ScanVerdictService scanVerdictService;

    @Inject
    RestoreAndKeyChangeFinisher(
            ApplicationSettings settings,
            MasterKeyRotation masterKeyRotation,
            RestoreFinisher restoreFinisher,
            ScanVerdictService scanVerdictService) {
        this.scanVerdictService = scanVerdictService;
        this.settings = settings;
        this.masterKeyRotation = masterKeyRotation;
        this.restoreFinisher = restoreFinisher;
    }

    void finish() {
        masterKeyRotation.finish(settings.kekFile());
        restoreFinisher.finish();
        scanVerdictService.readRestores();
    }
}
