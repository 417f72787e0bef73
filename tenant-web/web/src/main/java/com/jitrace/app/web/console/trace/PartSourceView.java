package com.jitrace.app.web.console.trace;

import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.supply.source.PartSource;
import com.jitrace.app.supply.source.PartSourceReader;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Names supplied parts by their labels, and says who made and supplied them. Each part is read once in a request. */
@Named
@RequestScoped
public class PartSourceView {
    private static final int PARTS_SHOWN_MAX = 100;

    private final PartSourceReader reader;
    private final ConsolePageContext consolePageContext;
    private final Map<String, Optional<PartSource>> byItem = new HashMap<>();
    private final Map<List<String>, List<PartSource>> byList = new HashMap<>();

    @Inject
    PartSourceView(PartSourceReader reader, ConsolePageContext consolePageContext) {
        this.reader = reader;
        this.consolePageContext = consolePageContext;
    }

    public Optional<PartSource> find(String ref, int index) {
        return byItem.computeIfAbsent(
                ref + "/" + index,
                first -> reader.read(new BatchRef(ref), new IndexSpan(index, index)).stream()
                        .findFirst());
    }

    /** The label of one supplied part; else the numbers of the items. They are named like 7F3KQ/12 or 7F3KQ/12-19. */
    public String name(String items) {
        return ItemNumberRange.read(items)
                .filter(ItemNumberRange::isOne)
                .flatMap(one -> find(one.ref().value(), one.first()))
                .map(PartSource::label)
                .orElseGet(() -> consolePageContext.items(items));
    }

    /** The first supplied parts with labels among these items. */
    public List<PartSource> among(List<String> items) {
        return byList.computeIfAbsent(items, this::read);
    }

    private List<PartSource> read(List<String> items) {
        List<PartSource> parts = new ArrayList<>();
        ItemSet named = ItemSet.of(items.stream()
                .flatMap(name -> ItemNumberRange.read(name).stream())
                .toList());
        reader.withLabels(named).stretches().stream()
                .takeWhile(any -> parts.size() < PARTS_SHOWN_MAX)
                .forEach(some -> parts.addAll(reader.read(
                        some.ref(),
                        new IndexSpan(
                                some.first(),
                                Math.min(some.last(), some.first() + PARTS_SHOWN_MAX - parts.size() - 1)))));
        return parts;
    }

    /** Like "S/N 17 · Made by A, supplied by B". */
    public String describe(PartSource part) {
        return (part.serial().isEmpty() || part.serial().equals(part.label())
                        ? ""
                        : consolePageContext.say("source.serial", part.serial()) + " · ")
                + part.in(consolePageContext.text());
    }
}
