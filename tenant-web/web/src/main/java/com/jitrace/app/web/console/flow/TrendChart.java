package com.jitrace.app.web.console.flow;

import com.jitrace.app.channel.flow.DailyCheckTotals;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.text.Texts;
import jakarta.json.JsonObjectBuilder;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.function.Function;

/** The data of the chart of checks by day, as Chart.js takes them. {@code flows.js} adds the options and the theme's colours. */
final class TrendChart {
    private TrendChart() {}

    static String data(List<DailyCheckTotals> days, Texts texts) {
        DateTimeFormatter format = DateTimeFormatter.ofPattern(
                texts.say("flows.trend.day"), texts.language().locale());
        List<String> labels = days.stream().map(sum -> format.format(sum.day())).toList();
        return JsonFactory.object()
                .add("labels", JsonFactory.array(labels))
                .add(
                        "datasets",
                        JsonFactory.array()
                                .add(series(
                                        "outside", days, sum -> sum.outside().items(), texts))
                                .add(series("named", days, sum -> sum.checks().named(), texts))
                                .add(series("guessed", days, sum -> sum.checks().guessed(), texts))
                                .add(series(
                                        "no-place", days, sum -> sum.checks().withoutPlace(), texts)))
                .build()
                .toString();
    }

    private static JsonObjectBuilder series(
            String id, List<DailyCheckTotals> days, Function<DailyCheckTotals, Long> value, Texts texts) {
        return JsonFactory.object()
                .add("id", id)
                .add("label", texts.say("flows.column." + id))
                .add("data", JsonFactory.array(days.stream().map(value).toList()));
    }
}
