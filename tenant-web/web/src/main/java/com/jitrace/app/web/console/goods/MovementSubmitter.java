package com.jitrace.app.web.console.goods;

import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.MovementCommand;
import com.jitrace.app.goods.outcome.MovementRefusalReason;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.web.console.form.PackFieldInputs;
import com.jitrace.app.web.console.form.PlaceForm;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.HomePage;
import com.jitrace.app.web.console.layout.PageAddress;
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

    private final MovementService movementService;
    private final MovementResultMessages movementResultMessages;
    private final HomePage home;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;

    @Inject
    MovementSubmitter(
            MovementService movementService,
            MovementResultMessages movementResultMessages,
            HomePage home,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.movementService = movementService;
        this.movementResultMessages = movementResultMessages;
        this.home = home;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    @Nullable
    String submit(String act, PlaceForm place, Function<Optional<PlaceInput>, MovementCommand> command) {
        if (place.unread()) {
            return movementResultMessages.noPlace(place);
        }
        String step = STEPS_FOR_PARTNERS.getOrDefault(act, act);
        RecordingResult recorded = movementService.record(command.apply(place.where()), PackFieldInputs.sent(step));
        if (step.equals("ship") && isOnly(MovementRefusalReason.TORN, recorded)) {
            offered = SHIP_WHOLE;
        } else if (act.equals("pack") && home.isReleasing() && isOnly(MovementRefusalReason.NOT_RELEASED, recorded)) {
            offered = RELEASE_AND_PACK;
        }
        String next = movementResultMessages.tell(pageAddress.page(), act, recorded);
        if (home.isReleasing()
                && act.equals(step)
                && (isOnly(MovementRefusalReason.UNDER_WAY, recorded)
                        || isOnly(MovementRefusalReason.NOT_SENT, recorded))) {
            consolePageContext.refuse(consolePageContext.say("goods.dealer-steps"));
        }
        return next;
    }

    /**
     * Whether a follow-up step is offered. It is also offered while its own button press is processed, because Faces ignores buttons that are not
     * rendered.
     */
    public boolean isOffered(String step) {
        return offered.equals(step)
                || !consolePageContext.parameter("f:" + step).isEmpty();
    }

    private static boolean isOnly(MovementRefusalReason reason, RecordingResult recorded) {
        return switch (recorded) {
            case RecordingResult.Waiting waiting -> false;
            case RecordingResult.NotRecorded not ->
                not.refusals().stream().allMatch(refusal -> refusal.code().equals(reason.code()));
        };
    }
}
