package com.jitrace.chain.cli;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;

/** Verifies a folder like {@code chain.jar verify}, and reports the speed. */
public final class VerifySpeed {
    private VerifySpeed() {}

    /**
     * @param perSecond events per second of elapsed time
     * @param cpuMicros processor time of this process per event, which other processes on the machine hardly influence
     */
    public record Speed(double perSecond, double cpuMicros) {}

    /** @param folder of a stopped node whose batches have one entry each */
    public static Speed ofOnes(Path folder) throws Exception {
        try (FolderChainSource source = new FolderChainSource(folder);
                VerificationWorkFolder workplace = VerificationWorkFolder.temporary()) {
            long cpu = cpuNanos();
            long begun = System.nanoTime();
            ChainVerification.Sound sound = (ChainVerification.Sound)
                    new ChainVerification(source, workplace, VerificationProgress.onStandardError()).run();
            double seconds = (System.nanoTime() - begun) / 1e9;
            // a batch leaf and an entry for each event, and one leaf for each block
            double events = (sound.size() - sound.height()) / 2.0;
            return new Speed(events / seconds, (cpuNanos() - cpu) / 1e3 / events);
        }
    }

    /** Processor time of this process so far. */
    public static long cpuNanos() {
        return ((com.sun.management.OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
                .getProcessCpuTime();
    }
}
