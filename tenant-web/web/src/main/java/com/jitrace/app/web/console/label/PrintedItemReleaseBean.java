package com.jitrace.app.web.console.label;

import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.printing.PrintedItemReleaseService;
import com.jitrace.app.web.console.form.PlaceForm;
import com.jitrace.app.web.console.goods.MovementResultMessages;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Releases the good labels of the print order of {@code ?id=}. */
@Named
@RequestScoped
public class PrintedItemReleaseBean {
    private final PlaceForm place = new PlaceForm();
    private String first = "";
    private String last = "";
    private final PrintedItemReleaseService printedItemReleaseService;
    private final MovementResultMessages movementResultMessages;
    private final ConsolePageContext consolePageContext;

    @Inject
    PrintedItemReleaseBean(
            PrintedItemReleaseService printedItemReleaseService,
            MovementResultMessages movementResultMessages,
            ConsolePageContext consolePageContext) {
        this.printedItemReleaseService = printedItemReleaseService;
        this.movementResultMessages = movementResultMessages;
        this.consolePageContext = consolePageContext;
    }

    public @Nullable String release() {
        if (place.unread()) {
            return movementResultMessages.noPlace(place);
        }
        String id = consolePageContext.parameter("id");
        Optional<RecordingResult> recorded = printedItemReleaseService.release(
                id,
                FormNumberParser.index(first).orElse(0),
                FormNumberParser.index(last).orElse(Integer.MAX_VALUE),
                place.where());
        return recorded.isPresent()
                ? movementResultMessages.tell("printing?id=" + id, "release", recorded.get())
                : consolePageContext.refuse(consolePageContext.say("print.unknown"));
    }

    public PlaceForm getPlace() {
        return place;
    }

    public String getFirst() {
        return first;
    }

    public void setFirst(@Nullable String first) {
        this.first = first == null ? "" : first.strip();
    }

    public String getLast() {
        return last;
    }

    public void setLast(@Nullable String last) {
        this.last = last == null ? "" : last.strip();
    }
}
