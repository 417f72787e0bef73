package com.jitrace.app.web.console.goods;

import com.jitrace.app.goods.movement.RecordingMovements;
import com.jitrace.app.goods.movement.command.MovementCommand;
import com.jitrace.app.goods.outcome.BlockReason;
import com.jitrace.app.goods.outcome.Recorded;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.web.console.form.PackInputs;
import com.jitrace.app.web.console.form.PlaceForm;
import com.jitrace.app.web.console.layout.Here;
import com.jitrace.app.web.console.layout.HomePage;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Records the command of a form for goods, shows the outcome, and offers a follow-up step where one removes the refusal. */
@Named
@RequestScoped
public class MovementSubmitter {
    private static final String SHIP_WHOLE = "ship-whole";
    private static final String RELEASE_AND_PACK = "release-pack";

    private static final Map<String, String> STEPS_FOR_PARTNERS =
            Map.of("partner-return", "receive", "partner-transfer", "ship", "partner-sale", "sell");

    private String offered = "";

    private final RecordingMovements movements;
    private final MovementOutcome outcome;
    private final HomePage home;
    private final Here here;
    private final Shell shell;

    @Inject
    MovementSubmitter(RecordingMovements movements, MovementOutcome outcome, HomePage home, Here here, Shell shell) {
        this.movements = movements;
        this.outcome = outcome;
        this.home = home;
        this.here = here;
        this.shell = shell;
    }

    @Nullable
    String submit(String act, PlaceForm place, Function<Optional<PlaceInput>, MovementCommand> command) {
        if (place.unread()) {
            return outcome.noPlace(place);
        }
        String step = STEPS_FOR_PARTNERS.getOrDefault(act, act);
        Recorded recorded = movements.record(command.apply(place.where()), PackInputs.sent(step));
        if (step.equals("ship") && isOnly(BlockReason.TORN, recorded)) {
            offered = SHIP_WHOLE;
        } else if (act.equals("pack") && home.isReleasing() && isOnly(BlockReason.NOT_RELEASED, recorded)) {
            offered = RELEASE_AND_PACK;
        }
        String next = outcome.tell(here.page(), act, recorded);
        if (home.isReleasing()
                && act.equals(step)
                && (isOnly(BlockReason.UNDER_WAY, recorded) || isOnly(BlockReason.NOT_SENT, recorded))) {
            shell.refuse(shell.say("goods.dealer-steps"));
        }
        return next;
    }

    /**
     * Whether a follow-up step is offered. It is also offered while its own button press is processed, because Faces ignores buttons that are not
     * rendered.
     */
    public boolean isOffered(String step) {
        return offered.equals(step) || !shell.parameter("f:" + step).isEmpty();
    }

    private static boolean isOnly(BlockReason reason, Recorded recorded) {
        return switch (recorded) {
            case Recorded.Waiting waiting -> false;
            case Recorded.NotRecorded not ->
                not.refusals().stream().allMatch(refusal -> refusal.code().equals(reason.code()));
        };
    }
}
