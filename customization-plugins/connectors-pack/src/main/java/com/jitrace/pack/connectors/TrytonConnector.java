package com.jitrace.pack.connectors;

import com.jitrace.spi.connector.ConnectorFault;
import com.jitrace.spi.connector.ConnectorSetting;
import com.jitrace.spi.connector.Conversation;
import com.jitrace.spi.connector.PollConnector;
import com.jitrace.spi.connector.TradeDocument;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads Tryton's finished customer shipments by JSON-RPC. The number of a lot is an item's code or a unit's SSCC. */
final class TrytonConnector extends BaseConnector implements PollConnector {
    private static final List<String> FIELDS = List.of(
            "number",
            "reference",
            "write_date",
            "customer.code",
            "customer.name",
            "customer.identifiers.code",
            "outgoing_moves.state",
            "outgoing_moves.quantity",
            "outgoing_moves.lot.number");

    TrytonConnector() {
        super("tryton", ConnectorSetting.text("login"), ConnectorSetting.password("password"));
    }

    @Override
    public Conversation<PollPage> poll(Instant since, int offset, Map<String, String> settings) {
        List<?> finished = List.of(List.of("state", "=", "done"), List.of("write_date", ">=", written(since)));
        // without the user's companies in the context, Tryton's rules hide every shipment
        return call(settings, "model.res.user.get_preferences", true, Map.of())
                .then(context -> call(
                        settings,
                        "model.stock.shipment.out.search_read",
                        finished,
                        offset,
                        PAGE_ROWS,
                        List.of(List.of("id", "ASC")),
                        FIELDS,
                        withCompany(context).value()))
                .map(rows -> page(rows.list(), row -> time(row.required("write_date")), TrytonConnector::delivery));
    }

    private static ExternalJsonValue withCompany(ExternalJsonValue context) {
        if (!context.has("company")) {
            throw new ConnectorFault("fault.no-company");
        }
        return context;
    }

    private static Conversation<ExternalJsonValue> call(
            Map<String, String> settings, String method, Object... parameters) {
        byte[] login = (settings.get("login") + ":" + settings.get("password")).getBytes(StandardCharsets.UTF_8);
        return Conversation.call(
                        "/",
                        Map.of("Authorization", "Basic " + Base64.getEncoder().encodeToString(login)),
                        ExternalJsonValue.write(Map.of("id", 1, "method", method, "params", List.of(parameters))))
                .map(ExternalJsonValue::parse)
                .map(TrytonConnector::result);
    }

    private static ExternalJsonValue result(ExternalJsonValue answer) {
        if (answer.has("error")) {
            ExternalJsonValue error = answer.at("error");
            throw new ConnectorFault(
                    "fault.refused",
                    error.at(0).text() + " " + error.at(1).at(0).text());
        }
        return answer.required("result");
    }

    private static TradeDocument delivery(ExternalJsonValue shipment) {
        ExternalJsonValue customer = shipment.required("customer.");
        List<String> names = Stream.concat(
                        customer.required("identifiers.").list().stream().map(one -> one.text("code")),
                        Stream.of(customer.text("code"), customer.text("name")))
                .toList();
        List<String> lots = shipment.required("outgoing_moves.").list().stream()
                .filter(move -> move.text("state").equals("done") && move.whole("quantity") > 0)
                .map(move -> move.at("lot.").text("number"))
                .toList();
        return new TradeDocument.Delivery(
                shipment.required("id").text(), shipment.text("number"), shipment.text("reference"), names, lots, 0);
    }

    private static Map<String, Object> written(Instant time) {
        OffsetDateTime utc = time.atOffset(ZoneOffset.UTC);
        return Map.of(
                "__class__",
                "datetime",
                "year",
                utc.getYear(),
                "month",
                utc.getMonthValue(),
                "day",
                utc.getDayOfMonth(),
                "hour",
                utc.getHour(),
                "minute",
                utc.getMinute(),
                "second",
                0,
                "microsecond",
                0);
    }

    private static Instant time(ExternalJsonValue utc) {
        return LocalDateTime.of(
                        utc.whole("year"), utc.whole("month"), utc.whole("day"), utc.whole("hour"), utc.whole("minute"))
                .toInstant(ZoneOffset.UTC);
    }
}
