package com.jitrace.acceptance.container;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.jitrace.acceptance.ServerStarts;
import com.jitrace.app.extension.ConnectorDescription;
import com.jitrace.app.extension.IndustryPackRunner;
import com.jitrace.app.extension.InstalledConnectorRegistry;
import com.jitrace.app.extension.InstalledPackRegistry;
import com.jitrace.app.extension.PackDescription;
import com.jitrace.micro.PacksCheck;
import com.jitrace.spi.IndustryPack;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.io.File;
import java.nio.file.Path;
import java.time.Clock;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Readiness;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.EmptyAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** Inside an unmodified Payara Micro: the CDI extension of an industry pack registers its bean, and the readiness check names it. */
@ArquillianTest
class PacksInContainerIT {
    @Inject
    @Any
    private Instance<IndustryPack> packs;

    @Inject
    @Readiness
    private PacksCheck check;

    @Dependent
    static class SystemClock {
        @Produces
        Clock clock() {
            return Clock.systemUTC();
        }
    }

    @Deployment
    static WebArchive application() {
        // Arquillian starts a server for each deployment
        ServerStarts.count();
        Path root = Path.of(System.getProperty("jitrace.root", "../.."));
        return ShrinkWrap.create(WebArchive.class, "in-container.war")
                .addPackage(PacksCheck.class.getPackage())
                .addClasses(
                        InstalledPackRegistry.class,
                        InstalledConnectorRegistry.class,
                        ConnectorDescription.class,
                        IndustryPackRunner.class,
                        PackDescription.class,
                        SystemClock.class)
                .addClass("com.jitrace.app.extension.PackAnswerTooLargeException")
                .addAsWebInfResource(EmptyAsset.INSTANCE, "beans.xml")
                .addAsResource(file(root, "tenant-web/domain/src/main/resources/weld.properties"))
                .addAsLibraries(
                        file(root, "customization-plugins/customization-spi/target/customization-spi.jar"),
                        file(root, "customization-plugins/wine-pack/target/wine-pack.jar"));
    }

    private static File file(Path root, String path) {
        return root.resolve(path).toFile();
    }

    @Test
    void aPackThatRegistersItselfIsInjectedAndNamedByTheCheck() {
        assertEquals(1, packs.stream().count());
        assertEquals("wine", packs.get().id());
        HealthCheckResponse said = check.call();
        assertEquals(HealthCheckResponse.Status.UP, said.getStatus());
        assertTrue(said.getData().orElseThrow().containsKey("wine"), said::toString);
    }
}
