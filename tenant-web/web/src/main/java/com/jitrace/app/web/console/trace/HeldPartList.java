package com.jitrace.app.web.console.trace;

import com.jitrace.app.supply.source.PartSource;
import com.jitrace.app.supply.trace.HeldPartService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.list.DatabasePagedListSource;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;

/** The held parts, one by one. */
@Named
@RequestScoped
public class HeldPartList {
    private final HeldPartService heldParts;
    private final PartSourceView sources;
    private final ItemStateWording itemStateWording;
    private final ConsolePageContext consolePageContext;

    @Inject
    HeldPartList(
            HeldPartService heldParts,
            PartSourceView sources,
            ItemStateWording itemStateWording,
            ConsolePageContext consolePageContext) {
        this.heldParts = heldParts;
        this.sources = sources;
        this.itemStateWording = itemStateWording;
        this.consolePageContext = consolePageContext;
    }

    public DatabasePagedListSource<HeldPartService.HeldPart> rows() {
        return heldParts::page;
    }

    public String label(HeldPartService.HeldPart part) {
        return part.source().map(PartSource::label).orElseGet(() -> consolePageContext.items(part.item()));
    }

    public String source(HeldPartService.HeldPart part) {
        return part.source().map(sources::describe).orElse("");
    }

    public String where(HeldPartService.HeldPart part) {
        return part.builtInto().isEmpty()
                ? itemStateWording.withHolder(part.standing())
                : consolePageContext.say("source.built-into", sources.name(part.builtInto()));
    }
}
