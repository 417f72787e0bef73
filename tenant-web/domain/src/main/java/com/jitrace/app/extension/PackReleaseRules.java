package com.jitrace.app.extension;

import com.jitrace.spi.Act;
import com.jitrace.spi.ProcessStep;
import com.jitrace.spi.Values;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Items that a supplier registers or the bench builds are commissioned, and never released. A pack's rules for a release are asked about them when
 * the brand takes them in or builds them in, and when they first go to market. A brand's own rules name each step themselves.
 */
public final class PackReleaseRules {

    private static final String RELEASE = Act.RELEASE.id();

    private PackReleaseRules() {}

    /** Only a real release has values, so a pack that requires some is not asked without one. */
    public static boolean needValues(PackDescription pack) {
        return !pack.stepFields(RELEASE).problems(Map.of()).isEmpty();
    }

    /** The step, and the release that it stands for, if any. */
    static List<ProcessStep> withImpliedRelease(PackItemView item, ProcessStep step) {
        List<ProcessStep> past = item.context().steps();
        boolean takenIn =
                step.by().isBrand() && (step.is(Act.RECEIVE) || step.name().equals("build-in"));
        boolean implied = !item.pack().isOwn()
                && item.context().last("commission").isPresent()
                && (takenIn || goesToMarket(step, past))
                && IntStream.range(0, past.size()).noneMatch(at -> goesToMarket(past.get(at), past.subList(0, at)))
                && !needValues(item.pack());
        return implied
                ? List.of(
                        step,
                        new ProcessStep(
                                RELEASE,
                                step.at(),
                                step.region(),
                                step.city(),
                                step.by(),
                                Optional.empty(),
                                Values.NONE))
                : List.of(step);
    }

    /** Goods can always go back to a party that had them. */
    private static boolean goesToMarket(ProcessStep step, List<ProcessStep> before) {
        return step.is(Act.SELL)
                || (step.by().isBrand()
                        && step.to()
                                .filter(to -> !to.isBrand()
                                        && before.stream()
                                                .noneMatch(earlier ->
                                                        earlier.by().id().equals(to.id())))
                                .isPresent());
    }
}
