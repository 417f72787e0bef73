package com.jitrace.app.web.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.governance.customer.ExpiringLicenceFinder;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class LicenceGaugesIT {
    private final TestApplication application = TestApplication.running();
    private final PrometheusRegistry registry = new PrometheusRegistry();

    private double gauge(String name) {
        return ((GaugeSnapshot) registry.scrape(name::equals).get(0))
                .getDataPoints()
                .getFirst()
                .getValue();
    }

    @Test
    void aBrandCountsAsEndingAndThenAsEnded() {
        new LicenceGauges(application.the(ExpiringLicenceFinder.class), Runnable::run, application.clock())
                .register(registry);
        double ending = gauge("jitrace_licences_ending");
        double ended = gauge("jitrace_licences_ended");
        TestOrganisation.brand(application, "Brief", 1, Duration.ofMinutes(2));

        application.clock().move(Duration.ofMinutes(1));
        assertThat(gauge("jitrace_licences_ending")).isEqualTo(ending + 1);
        application.clock().move(Duration.ofMinutes(2));
        assertThat(gauge("jitrace_licences_ending")).isEqualTo(ending);
        assertThat(gauge("jitrace_licences_ended")).isEqualTo(ended + 1);
    }
}
