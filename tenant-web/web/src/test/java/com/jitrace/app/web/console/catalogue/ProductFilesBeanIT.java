package com.jitrace.app.web.console.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.console.input.UploadedFormFile;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.testing.SampleFiles;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestConsole;
import com.jitrace.app.web.testing.TestFacelet;
import com.jitrace.app.web.testing.TestFacesMessages;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.Unmanaged;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProductFilesBeanIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Filmed harvest");

    private final ProductFilesBean files = new Unmanaged<>(APPLICATION.the(BeanManager.class), ProductFilesBean.class)
            .newInstance()
            .produce()
            .inject()
            .get();

    @Test
    void aVideoWithoutATitleWaitsForOneAndIsThenAmongWhatBuyersRead() throws ReflectiveOperationException {
        Constructor<UploadedFormFile> upload =
                UploadedFormFile.class.getDeclaredConstructor(InputStream.class, String.class);
        upload.setAccessible(true);
        files.setFile(upload.newInstance(new ByteArrayInputStream(SampleFiles.video(2_000)), "harvest.mp4"));

        assertThat(faultsOfPublishing()).singleElement().asString().contains("title");
        files.setFile(null);
        assertThat(faultsOfPublishing()).singleElement().asString().contains("title");
        files.getRows().getFirst().setTitle("The harvest");
        assertThat(faultsOfPublishing()).isEmpty();

        assertThat(TestConsole.at(
                        BRAND,
                        "product.xhtml",
                        () -> TestFacelet.text(
                                "console/product.xhtml",
                                "[data-testid=read-files]",
                                Map.of("shell", APPLICATION.the(ConsolePageContext.class), "productFilesBean", files))))
                .contains("The harvest");
    }

    private List<String> faultsOfPublishing() {
        return TestConsole.at(BRAND, "product.xhtml", () -> TestFacesMessages.of(files::finish));
    }
}
