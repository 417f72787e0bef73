package com.jitrace.acceptance.browser;

import com.jitrace.acceptance.FreshBrand;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The time of a failed sign-in does not tell whether the name exists. */
@Tag("benchmark")
class SignInTimesIT {
    @RegisterExtension
    static final FreshBrand site = new FreshBrand();

    @Test
    void aKnownAndAnUnknownNameTakeTheSameTime() throws IOException {
        new WrongPasswords(site).compareTimes();
    }
}
