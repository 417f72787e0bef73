package com.jitrace.app.web.monitoring;

import com.jitrace.app.governance.customer.ExpiringLicenceFinder;
import com.jitrace.app.organisation.background.BackgroundExecutor;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;

/** How many brands need a further licence. */
@ApplicationScoped
class LicenceGauges implements MetricSource {
    private static final Logger LOG = Logger.getLogger(LicenceGauges.class.getName());
    private static final long READ_EACH_MILLIS = 60_000;

    private volatile Optional<List<ExpiringLicenceFinder.LicenceEnd>> known = Optional.empty();
    private volatile long readAt;
    private final ExpiringLicenceFinder expiringLicenceFinder;
    private final BackgroundExecutor background;
    private final Clock clock;

    @Inject
    LicenceGauges(ExpiringLicenceFinder expiringLicenceFinder, BackgroundExecutor background, Clock clock) {
        this.expiringLicenceFinder = expiringLicenceFinder;
        this.background = background;
        this.clock = clock;
    }

    @Override
    public void register(PrometheusRegistry registry) {
        gauge(registry, "jitrace_licences_ending", "Brands whose last licence ends within 30 days", false);
        gauge(registry, "jitrace_licences_ended", "Brands whose last licence has ended and that have not left", true);
    }

    private void gauge(PrometheusRegistry registry, String name, String help, boolean past) {
        GaugeWithCallback.builder()
                .name(name)
                .help(help)
                .callback(gauge -> latest().ifPresent(ends -> gauge.call(
                        (double) ends.stream().filter(end -> end.past() == past).count())))
                .register(registry);
    }

    /** Read in the background, because the other metrics must be answered while the database is away. */
    private Optional<List<ExpiringLicenceFinder.LicenceEnd>> latest() {
        if (Math.abs(clock.millis() - readAt) >= READ_EACH_MILLIS) {
            readAt = clock.millis();
            background.execute(this::read);
        }
        return known;
    }

    private void read() {
        try {
            known = Optional.of(expiringLicenceFinder.all());
        } catch (RuntimeException e) {
            known = Optional.empty();
            LOG.log(Level.WARNING, "the ending licences could not be counted", e);
        }
    }
}
