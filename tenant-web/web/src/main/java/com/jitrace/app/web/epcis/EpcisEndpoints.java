package com.jitrace.app.web.epcis;

import com.jitrace.app.exchange.epcis.format.EpcisException;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The methods of each path below /epcis; a star stands for one segment. */
final class EpcisEndpoints {
    @FunctionalInterface
    interface Answer {
        void to(EpcisCall call) throws IOException;
    }

    private final Map<String, Map<String, Answer>> byPath = new HashMap<>();

    void add(String method, String path, Answer answer) {
        byPath.computeIfAbsent(path, first -> new TreeMap<>()).put(method, answer);
    }

    void answer(EpcisCall call) throws IOException {
        List<String> path = call.path();
        // in all paths of EPCIS, names and values take turns
        Map<String, Answer> methods = byPath.get(IntStream.range(0, path.size())
                .mapToObj(at -> at % 2 == 0 ? EpcisCall.encoded(path.get(at)) : "*")
                .collect(Collectors.joining("/")));
        if (methods == null) {
            throw EpcisException.notFound("address");
        }
        String method = call.request().getMethod();
        Answer answer = methods.get(method.equals("HEAD") ? "GET" : method);
        call.response().setHeader("Allow", "OPTIONS, " + String.join(", ", methods.keySet()));
        if (method.equals("OPTIONS")) {
            call.noContent();
        } else if (answer == null) {
            throw new EpcisException(
                    EpcisException.Kind.METHOD, "See the Allow header for the methods of this address.");
        } else {
            answer.to(call);
        }
    }
}
