package com.jitrace.app.testing;

import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Tells {@link TestApplication} when no test class runs; JUnit finds it as a service. */
public final class FinishedClasses implements TestExecutionListener {
    private int running;

    @Override
    public synchronized void executionStarted(TestIdentifier test) {
        if (isClass(test)) {
            running++;
        }
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (isClass(test) && --running == 0) {
            TestApplication.ifRunning().ifPresent(TestApplication::leaveOrganisations);
        }
    }

    private static boolean isClass(TestIdentifier test) {
        return test.getSource().filter(ClassSource.class::isInstance).isPresent();
    }
}
