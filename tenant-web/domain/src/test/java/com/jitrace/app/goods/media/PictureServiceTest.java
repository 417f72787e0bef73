package com.jitrace.app.goods.media;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestSessions;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;

class PictureServiceTest {
    private final TestApplication application = TestApplication.running();
    private final TestOrganisation brand = TestOrganisation.brand(application, "Full Album");

    @Test
    void aFullSpaceTakesOnlyThePicturesThatItHasAlready() throws IOException {
        PictureService.Taking first = take(40);
        TestSessions.inTransaction(brand.id(), session -> {
            long stored = Sql.of("SELECT LENGTH(content) FROM picture JOIN stored_file_part USING (hash)")
                    .number(session);
            Sql.of("UPDATE media_space SET picture_bytes = picture_bytes + ?", PictureService.SPACE_BYTES_MAX - stored)
                    .execute(session);
            return true;
        });

        assertThat(take(20)).isEqualTo(new PictureService.NoSpace());
        assertThat(take(40)).isInstanceOf(PictureService.Taken.class).isEqualTo(first);
    }

    private PictureService.Taking take(int pixels) throws IOException {
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(pixels, pixels, BufferedImage.TYPE_INT_RGB), "png", png);
        return brand.as(
                Role.BRAND_USER, () -> application.the(PictureService.class).take(png.toByteArray()));
    }
}
