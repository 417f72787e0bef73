package com.jitrace.app.supply.dossier;

import com.jitrace.app.supply.source.PartSource;
import com.jitrace.app.supply.source.PartSourceReader;
import com.jitrace.app.supply.trace.Trace;
import com.jitrace.app.supply.trace.TraceNode;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists for people the supplied parts of a dossier's item. */
final class DossierSummary {
    private static final int PARTS_PER_STOP_MAX = 200;

    private DossierSummary() {}

    /** One line for each part; "" without any. */
    static String of(Trace trace, PartSourceReader sources) {
        Texts texts = Texts.in(Language.ENGLISH);
        StringBuilder summary = new StringBuilder();
        for (TraceNode node : trace.nodes()) {
            if (node.content() instanceof TraceNode.Items stop) {
                int first = stop.items().first();
                for (PartSource part : sources.read(
                        stop.items().ref(),
                        new IndexSpan(first, Math.min(stop.items().last(), first + PARTS_PER_STOP_MAX - 1)))) {
                    String line = Stream.of(
                                    part.item(),
                                    stop.product(),
                                    part.shortLabel(),
                                    part.serial().equals(part.shortLabel()) ? "" : part.serial(),
                                    part.in(texts))
                            .filter(text -> !text.isEmpty())
                            .collect(Collectors.joining(" · ", "", node.together() ? "\n" : " · taken out\n"));
                    summary.append(line);
                }
            }
        }
        return summary.toString();
    }
}
