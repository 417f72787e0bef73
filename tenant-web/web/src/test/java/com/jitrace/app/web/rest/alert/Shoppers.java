package com.jitrace.app.web.rest.alert;

import com.jitrace.app.consumer.scananalysis.CheckVisitorData;
import com.jitrace.app.consumer.verification.VerdictService;
import com.jitrace.app.consumer.verification.VerdictWording;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.testing.Batch;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** Consumers who each scan once, from a network of their own. */
final class Shoppers {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final AtomicInteger SUBNETS = new AtomicInteger();

    private Shoppers() {}

    /** Scans items first…last without typing a place. */
    static void scan(Batch batch, int first, int last, String guessed) {
        for (int index = first; index <= last; index++) {
            CheckVisitorData phone = new CheckVisitorData(
                    "2001:db8:" + Integer.toHexString(0xf000 + SUBNETS.incrementAndGet()) + "::1",
                    "Mozilla/5.0 (phone)",
                    true);
            APPLICATION
                    .the(VerdictService.class)
                    .check(Optional.empty(), batch.code(index), CheckLocation.NONE, phone.withGuess(guessed));
        }
    }

    /** What the next consumer would read, who types this place or "". */
    static VerdictWording read(Batch batch, int index, String place) {
        APPLICATION.deliverEvents();
        return new VerdictWording(
                APPLICATION
                        .the(VerdictService.class)
                        .verifyToProve(Optional.empty(), batch.code(index), CheckLocation.named(place))
                        .verdict(),
                Texts.in(Language.ENGLISH));
    }
}
