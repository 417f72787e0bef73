package com.jitrace.app.start;

import com.jitrace.app.organisation.background.BackgroundWorker;
import com.jitrace.app.start.demo.DemoDataSeeder;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Lets the first people into an installation: creates the demo data, or else writes the links for operators and waits for the first brand. */
@ApplicationScoped
class InitialAccountSetupWorker implements BackgroundWorker {
    private final ApplicationSettings settings;
    private final DemoDataSeeder demoDataSeeder;
    private final OperatorInvitationFile operatorInvitationFile;
    private final FirstBrandRequestFileReader firstBrandRequestFileReader;

    @Inject
    InitialAccountSetupWorker(
            ApplicationSettings settings,
            DemoDataSeeder demoDataSeeder,
            OperatorInvitationFile operatorInvitationFile,
            FirstBrandRequestFileReader firstBrandRequestFileReader) {
        this.firstBrandRequestFileReader = firstBrandRequestFileReader;
        this.settings = settings;
        this.demoDataSeeder = demoDataSeeder;
        this.operatorInvitationFile = operatorInvitationFile;
    }

    @Override
    public void start(Threads threads) {
        if (settings.demo()) {
            demoDataSeeder.start(threads);
        } else {
            threads.start("operators", () -> {
                operatorInvitationFile.write();
                firstBrandRequestFileReader.serve();
            });
        }
    }
}
