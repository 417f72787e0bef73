package com.jitrace.app.goods.media;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.testing.FullSlots;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import java.io.ByteArrayInputStream;
import org.junit.jupiter.api.Test;

class MediaUploadServiceTest {
    private final TestApplication application = TestApplication.running();
    private final MediaUploadService mediaUploadService = application.the(MediaUploadService.class);

    @Test
    void anUploadWaitsForASlotAndIsToldWhenThereIsNone() throws Exception {
        TestOrganisation supplier = TestOrganisation.partner(application, "Files");
        assertThat(FullSlots.holdUp(MediaUploadService.SLOTS, () -> take(supplier)))
                .isInstanceOfSatisfying(
                        MediaUploadService.NotTaken.class,
                        not -> assertThat(not.reason()).isNotEqualTo(MediaUploadService.BUSY));
        try (FullSlots full = FullSlots.of(MediaUploadService.SLOTS)) {
            assertThat(full).isNotNull();
            assertThat(take(supplier)).isEqualTo(new MediaUploadService.NotTaken(MediaUploadService.BUSY, 0));
        }
    }

    private MediaUploadService.Taking take(TestOrganisation supplier) {
        return supplier.as(Role.SUPPLIER, () -> mediaUploadService.take(new ByteArrayInputStream(new byte[100])));
    }
}
