package com.jitrace.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.extension.PackDescription;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.web.testing.ApiClient;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DemoPacksIT {
    private static final TestApplication APPLICATION = TestApplication.running();

    private static <T> T the(Class<T> type) {
        return APPLICATION.the(type);
    }

    @Test
    void eachExampleIsReleasedListedAndMadeOnce(@TempDir Path folder) {
        TestOrganisation brand = TestOrganisation.brand(APPLICATION, "Examples");
        Path file = folder.resolve("demo.json");
        DemoPacks packs = the(DemoPacks.class);
        for (int start = 0; start < 2; start++) {
            brand.as(Role.BRAND_ADMIN, () -> {
                packs.make(
                        new DemoFile(file, "test"),
                        the(OrganisationDirectory.class).named(brand.name()).orElseThrow(),
                        packs.missing(new DemoFile(file, "test")),
                        new Settling());
                return true;
            });
        }

        DemoFile demo = new DemoFile(file, "test");
        assertThat(packs.missing(demo)).extracting(PackDescription::id).isEmpty();
        assertThat(demo.keys).hasSize(2);
        assertThat(demo.packs)
                .isNotEmpty()
                .allSatisfy(item -> assertThat(page(item)).contains("pack-section"));
        assertThat(demo.packs)
                .filteredOn(item -> item.pack().equals("parts"))
                .hasSize(3)
                .allSatisfy(item -> assertThat(page(item)).contains("BPS-2040", "H-77120", "24.6"));
        assertThat(demo.packs)
                .filteredOn(item -> item.pack().equals("battery"))
                .hasSize(3)
                .allSatisfy(item -> assertThat(page(item))
                        .as("a value of its passport")
                        .contains("https://cells.example/collection"));
    }

    private static String page(DemoFile.ExampleItem item) {
        return ApiClient.VISITOR
                .get("/01/" + item.gtin() + "/21/" + item.serial())
                .expect(200)
                .text();
    }
}
