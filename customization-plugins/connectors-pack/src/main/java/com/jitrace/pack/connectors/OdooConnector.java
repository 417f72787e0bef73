package com.jitrace.pack.connectors;

import com.jitrace.spi.connector.ConnectorSetting;
import com.jitrace.spi.connector.Conversation;
import com.jitrace.spi.connector.PollConnector;
import com.jitrace.spi.connector.TradeDocument;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Reads Odoo's finished outgoing transfers by its JSON-2 API. A reference to another record is a pair of id and name, or false. */
final class OdooConnector extends BaseConnector implements PollConnector {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

    OdooConnector() {
        super("odoo", ConnectorSetting.text("database"), ConnectorSetting.password("api-key"));
    }

    @Override
    public Conversation<PollPage> poll(Instant since, int offset, Map<String, String> settings) {
        List<?> finished = List.of(
                List.of("state", "=", "done"),
                List.of("picking_type_code", "=", "outgoing"),
                List.of("write_date", ">=", TIME.format(since)));
        return search(
                        settings,
                        "stock.picking",
                        Map.of(
                                "domain",
                                finished,
                                "fields",
                                List.of("name", "origin", "partner_id", "write_date"),
                                "order",
                                "id",
                                "offset",
                                offset,
                                "limit",
                                PAGE_ROWS))
                .then(transfers -> withLines(settings, transfers));
    }

    private static Conversation<PollPage> withLines(Map<String, String> settings, List<ExternalJsonValue> transfers) {
        List<Integer> ids =
                transfers.stream().map(transfer -> transfer.whole("id")).toList();
        Conversation<List<ExternalJsonValue>> lines = ids.isEmpty()
                ? new Conversation.Done<>(List.of())
                : search(
                        settings,
                        "stock.move.line",
                        Map.of(
                                "domain",
                                List.of(List.of("picking_id", "in", ids), List.of("quantity", ">", 0)),
                                "fields",
                                List.of("picking_id", "lot_id", "result_package_id")));
        return lines.then(all -> customerReferences(settings, transfers)
                .map(references -> page(
                        transfers,
                        transfer -> TIME.parse(transfer.text("write_date"), Instant::from),
                        transfer -> delivery(transfer, all, references))));
    }

    /** The buyers' own order numbers, by the seller's. An Odoo without the Sales app has no such orders. */
    private static Conversation<Map<String, String>> customerReferences(
            Map<String, String> settings, List<ExternalJsonValue> transfers) {
        List<String> origins = transfers.stream()
                .map(transfer -> transfer.text("origin"))
                .filter(origin -> !origin.isEmpty())
                .toList();
        if (origins.isEmpty()) {
            return new Conversation.Done<>(Map.of());
        }
        return call(
                        settings,
                        "stock.picking/fields_get",
                        Map.of("allfields", List.of("sale_id"), "attributes", List.of("type")))
                .<List<ExternalJsonValue>>then(fields -> fields.has("sale_id")
                        ? search(
                                settings,
                                "sale.order",
                                Map.of(
                                        "domain",
                                        List.of(List.of("name", "in", origins)),
                                        "fields",
                                        List.of("name", "client_order_ref")))
                        : new Conversation.Done<>(List.of()))
                .map(orders -> orders.stream()
                        .collect(Collectors.toMap(
                                order -> order.text("name"),
                                order -> order.text("client_order_ref"),
                                // two companies in one database can use the same number
                                (one, other) -> "")));
    }

    private static Conversation<List<ExternalJsonValue>> search(
            Map<String, String> settings, String model, Map<String, ?> arguments) {
        return call(settings, model + "/search_read", arguments).map(ExternalJsonValue::list);
    }

    private static Conversation<ExternalJsonValue> call(
            Map<String, String> settings, String method, Map<String, ?> arguments) {
        return Conversation.call(
                        "/json/2/" + method,
                        Map.of(
                                "Authorization",
                                "bearer " + settings.get("api-key"),
                                "X-Odoo-Database",
                                settings.getOrDefault("database", "")),
                        ExternalJsonValue.write(arguments))
                .map(ExternalJsonValue::parse);
    }

    private static TradeDocument delivery(
            ExternalJsonValue transfer, List<ExternalJsonValue> lines, Map<String, String> references) {
        String reference = references.getOrDefault(transfer.text("origin"), "");
        String id = transfer.text("id");
        List<String> goods = lines.stream()
                .filter(line -> line.at("picking_id").at(0).text().equals(id))
                .map(OdooConnector::goods)
                .toList();
        // a delivery address is called "Company, Contact"
        String partner = transfer.at("partner_id").at(1).text();
        return new TradeDocument.Delivery(
                id,
                transfer.text("name"),
                reference.isEmpty() ? transfer.text("origin") : reference,
                List.of(partner, partner.replaceFirst(", [^,]*$", "")),
                goods,
                0);
    }

    private static String goods(ExternalJsonValue line) {
        String lot = line.at("lot_id").at(1).text();
        String unit = line.at("result_package_id").at(1).text();
        return unit.matches("(00)?[0-9]{18}") && !lot.matches("[0-9A-Za-z]{20}") ? unit : lot;
    }
}
