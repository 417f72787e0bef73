package com.jitrace.app.governance.customer;

import com.jitrace.app.governance.customer.LicenceWarningRepository.Shortage;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import com.jitrace.app.sync.projection.ProjectionProgress;
import com.jitrace.app.sync.readmodel.ReadModelCursorRepository;
import com.jitrace.app.text.MinuteFormat;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Warns a brand's administrators before its codes or its time run out, once for each step. */
@ApplicationScoped
class LicenceWarningTask implements ScheduledTask {

    private record Unsent(Shortage shortage, BrandContractNewsEvent news) {}

    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final ProjectionProgress progress;
    private final EventPublisher eventPublisher;
    private final Clock clock;
    private final LicenceUsageQueries licenceUsageQueries;
    private final LicenceWarningRepository licenceWarningRepository;
    private final ReadModelCursorRepository readModelCursorRepository;

    @Inject
    LicenceWarningTask(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            ProjectionProgress progress,
            EventPublisher eventPublisher,
            Clock clock,
            LicenceUsageQueries licenceUsageQueries,
            LicenceWarningRepository licenceWarningRepository,
            ReadModelCursorRepository readModelCursorRepository) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.progress = progress;
        this.eventPublisher = eventPublisher;
        this.clock = clock;
        this.licenceUsageQueries = licenceUsageQueries;
        this.licenceWarningRepository = licenceWarningRepository;
        this.readModelCursorRepository = readModelCursorRepository;
    }

    @Override
    public Schedule schedule(OrganisationId organisation) {
        if (organisationDirectory
                .find(organisation)
                .filter(one -> one.kind() == Organisation.Kind.BRAND)
                .isEmpty()) {
            return look -> NEVER;
        }
        return look -> {
            LicenceBalance balance = licenceUsageQueries.licenceBalance(look.now());
            return unsent(balance).isEmpty() ? balance.nextChange() : look.now();
        };
    }

    @Override
    public void run(OrganisationId brand) {
        long dueHeight = progress.of(brand).dueHeight();
        databases.inTransaction(brand, () -> {
            // a read model that is being rebuilt may lack the renewal
            if (readModelCursorRepository.height() >= dueHeight) {
                for (Unsent one : unsent(licenceUsageQueries.licenceBalance(clock.millis()))) {
                    licenceWarningRepository.storeWarning(
                            one.shortage(), one.news().key());
                    eventPublisher.publish(one.news());
                }
            }
            return true;
        });
    }

    private List<Unsent> unsent(LicenceBalance balance) {
        Optional<Unsent> time = balance.timeWarning()
                .map(warning -> new Unsent(
                        Shortage.TIME,
                        news(
                                warning,
                                balance.until() + " " + balance.timeWarningsDue(),
                                MinuteFormat.of(balance.until()))));
        Optional<Unsent> codes = balance.codesWarning()
                .map(warning -> new Unsent(
                        Shortage.CODES,
                        news(
                                warning,
                                String.valueOf(balance.licences().size()),
                                String.format(Locale.ROOT, "%,d", balance.left()))));
        return Stream.concat(time.stream(), codes.stream())
                .filter(one -> !licenceWarningRepository.isLastWarning(
                        one.shortage(), one.news().key()))
                .toList();
    }

    private static BrandContractNewsEvent news(
            LicenceBalance.LicenceWarning warning, String occasion, String argument) {
        return BrandContractNewsEvent.toBrand(
                warning + " " + occasion,
                "licence." + warning.name().toLowerCase(Locale.ROOT).replace('_', '-'),
                argument);
    }
}
