package com.jitrace.demo;

import com.jitrace.app.start.DemoSettings;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import java.nio.file.Path;

/** Gives the demo's beans their settings. The seeder is off, because each test makes its own part of the demo. */
@Dependent
class TestDemoSettings {
    @Produces
    DemoSettings settings() {
        return new DemoSettings(false, Path.of("target/demo.json"), false, true, true);
    }
}
