package com.jitrace.app.start;

import com.jitrace.app.organisation.background.BackgroundWorker;
import com.jitrace.app.start.demo.DemoDataSeeder;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Lets the first people into an installation: creates the demo data, or else writes the links for operators and waits for the first brand. */
@ApplicationScoped
class InitialAccountSetupWorker implements BackgroundWorker {
    private final Settings settings;
    private final DemoDataSeeder demoDataSeeder;
    private final OperatorInvitationFile operatorInvitationFile;
    private final FirstBrandRequests firstBrand;

    @Inject
    InitialAccountSetupWorker(
            Settings settings,
            DemoDataSeeder demoDataSeeder,
            OperatorInvitationFile operatorInvitationFile,
            FirstBrandRequests firstBrand) {
        this.firstBrand = firstBrand;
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
                firstBrand.serve();
            });
        }
    }
}
