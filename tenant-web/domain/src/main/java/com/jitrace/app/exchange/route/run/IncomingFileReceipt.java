package com.jitrace.app.exchange.route.run;

import com.jitrace.app.exchange.route.IntegrationRouteFault;
import com.jitrace.app.exchange.route.RouteDocumentResult;
import com.jitrace.app.exchange.route.RouteReceipt;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.table.CsvLineWriter;
import jakarta.json.JsonArrayBuilder;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The answer to one incoming file, as the files that are put beside it. */
record IncomingFileReceipt(String name, String sha256, List<RouteReceipt> documents) {
    boolean isOpen() {
        return documents.stream().anyMatch(receipt -> receipt.outcome().isOpen());
    }

    boolean hasFailed() {
        return documents.stream().anyMatch(receipt -> receipt.outcome().state() == RouteDocumentResult.State.FAILED);
    }

    boolean hasFaults() {
        return documents.stream()
                .anyMatch(receipt -> !receipt.outcome().faults().isEmpty());
    }

    byte[] json() {
        JsonArrayBuilder all = JsonFactory.array();
        documents.forEach(receipt -> all.add(JsonFactory.object()
                .add("id", receipt.document().id())
                .add("name", receipt.document().name())
                .add("state", receipt.outcome().state().name())
                .add("count", receipt.outcome().count())
                .add("submissions", JsonFactory.array(receipt.outcome().submissions()))));
        return JsonFactory.object()
                .add("file", name)
                .add("sha256", sha256)
                .add("documents", all)
                .build()
                .toString()
                .getBytes(StandardCharsets.UTF_8);
    }

    byte[] faults() {
        StringBuilder csv = new StringBuilder(
                CsvLineWriter.of(List.of("document", "line", "column", "value", "code", "problem", "suggestion")));
        for (RouteReceipt receipt : documents) {
            for (IntegrationRouteFault fault : receipt.outcome().faults()) {
                csv.append(CsvLineWriter.of(List.of(
                        receipt.document().name(),
                        fault.line() == 0 ? "" : String.valueOf(fault.line()),
                        fault.column(),
                        fault.value(),
                        fault.code(),
                        fault.sentence().english(),
                        fault.suggestion())));
            }
        }
        return csv.toString().getBytes(StandardCharsets.UTF_8);
    }
}
