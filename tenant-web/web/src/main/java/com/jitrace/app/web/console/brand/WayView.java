package com.jitrace.app.web.console.brand;

import com.jitrace.app.geo.ImplausibleTravel;
import com.jitrace.app.sync.readmodel.ItemEvent;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Words the visible journey of an item, with a remark at each event that is implausible after the previous one. */
@RequestScoped
class WayView {
    private final TraceNames names;
    private final DecisionsView decisions;
    private final Shell shell;

    @Inject
    WayView(TraceNames names, DecisionsView decisions, Shell shell) {
        this.decisions = decisions;
        this.names = names;
        this.shell = shell;
    }

    String what(ItemEvent step) {
        return decisions.what(step);
    }

    /**
     * The remarks.
     *
     * @return a sentence by the index of its event in the journey, from 0
     */
    Map<Integer, String> jumps(List<ItemEvent> way) {
        Map<Integer, String> said = new HashMap<>();
        ImplausibleTravel.in(way.stream()
                        .map(event -> new ImplausibleTravel.Step(event.region(), event.happenedAt()))
                        .toList())
                .forEach(jump -> said.put(
                        jump.to(),
                        shell.say(
                                "way.jump",
                                names.place(way.get(jump.from()).region()),
                                jump.kilometres(),
                                jump.minutes())));
        return said;
    }
}
