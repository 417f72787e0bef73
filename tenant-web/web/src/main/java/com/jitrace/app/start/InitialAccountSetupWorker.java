package com.jitrace.app.start;

import com.jitrace.app.organisation.background.BackgroundWorker;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Lets the first people into an installation: writes the links for operators and waits for the first brand. A demo brings its own accounts. */
@ApplicationScoped
class InitialAccountSetupWorker implements BackgroundWorker {
    private final ApplicationSettings settings;

    private final OperatorInvitationFile operatorInvitationFile;
    private final FirstBrandRequestFileReader firstBrandRequestFileReader;

    @Inject
    InitialAccountSetupWorker(
            ApplicationSettings settings,
            OperatorInvitationFile operatorInvitationFile,
            FirstBrandRequestFileReader firstBrandRequestFileReader) {
        this.firstBrandRequestFileReader = firstBrandRequestFileReader;
        this.settings = settings;

        this.operatorInvitationFile = operatorInvitationFile;
    }

    @Override
    public void start(Threads threads) {
        if (!settings.demo()) {
            threads.start("operators", () -> {
                operatorInvitationFile.write();
                firstBrandRequestFileReader.serve();
            });
        }
    }
}
