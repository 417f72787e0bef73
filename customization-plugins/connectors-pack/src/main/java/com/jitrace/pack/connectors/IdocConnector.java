package com.jitrace.pack.connectors;

import com.jitrace.spi.connector.ConnectorFault;
import com.jitrace.spi.connector.ConnectorSetting;
import com.jitrace.spi.connector.FileConnector;
import com.jitrace.spi.connector.TradeDocument;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads SAP's delivery IDoc (DELVRY03 to DELVRY07). Goods are named by SSCC, because SAP's serial number is too short for a code. */
final class IdocConnector extends BaseConnector implements FileConnector {
    // the values of E1EDL44/VELIN
    private static final String MATERIAL = "1";
    private static final String INNER_UNIT = "3";

    IdocConnector() {
        super("sap-idoc", ConnectorSetting.optionalText("code-field"), ConnectorSetting.optionalText("piece-unit"));
    }

    @Override
    public List<TradeDocument> read(byte[] file, Map<String, String> settings) {
        List<TradeDocument> deliveries = IdocSegment.parse(file)
                .all("IDOC")
                .flatMap(idoc -> idoc.all("E1EDL20").map(header -> delivery(sender(idoc), header, settings)))
                .toList();
        if (deliveries.isEmpty()) {
            throw new ConnectorFault("fault.missing", "IDOC/E1EDL20");
        }
        return deliveries;
    }

    private static String sender(IdocSegment idoc) {
        IdocSegment control =
                idoc.all("EDI_DC40").findFirst().orElseThrow(() -> new ConnectorFault("fault.missing", "EDI_DC40"));
        if (control.field("TEST").equals("X")) {
            throw new ConnectorFault("fault.test-idoc");
        }
        return control.field("SNDPRN");
    }

    private static TradeDocument delivery(String sender, IdocSegment header, Map<String, String> settings) {
        String number = withoutZeros(header.field("VBELN"));
        if (number.isEmpty()) {
            throw new ConnectorFault("fault.missing", "E1EDL20/VBELN");
        }
        if (header.all("E1EDL18").anyMatch(control -> control.field("QUALF").equals("DEL"))) {
            throw new ConnectorFault("fault.deleted", number);
        }
        List<String> customer = header.all("E1ADRM1")
                .filter(address -> address.field("PARTNER_Q").equals("WE"))
                .flatMap(address -> Stream.concat(
                        address.all("EXTEND_D").map(IdocSegment::text),
                        Stream.of(
                                address.field("PARTNER_ID"),
                                withoutZeros(address.field("PARTNER_ID")),
                                address.field("NAME1"))))
                .toList();
        List<String> codes = header.all(settings.getOrDefault("code-field", ""))
                .map(IdocSegment::text)
                .toList();
        String order = header.all("E1EDL41")
                .map(one -> one.field("BSTNR"))
                .filter(one -> !one.isEmpty())
                .findFirst()
                .orElse("");
        String pieceUnit = settings.getOrDefault("piece-unit", "");
        List<TradeDocument.HandlingUnit> units = codes.isEmpty() ? units(header, pieceUnit) : List.of();
        // SAP gives each repetition a new DOCNUM, so the delivery's own number is the id
        return new TradeDocument.Delivery(
                sender + "/" + number,
                number,
                order,
                customer,
                codes.isEmpty() ? outermost(units) : codes,
                pieces(header.all("E1EDL24"), "LFIMG", "VRKME", pieceUnit),
                Map.of(),
                units);
    }

    private static List<TradeDocument.HandlingUnit> units(IdocSegment header, String pieceUnit) {
        Map<String, List<String>> byPosition = header.all("E1EDL24")
                .collect(Collectors.groupingBy(
                        item -> withoutZeros(item.field("POSNR")),
                        Collectors.flatMapping(IdocConnector::productNumbers, Collectors.toList())));
        return header.all("E1EDL37")
                .map(unit -> new TradeDocument.HandlingUnit(
                        unitNumber(unit),
                        contents(unit, INNER_UNIT)
                                .map(IdocConnector::unitNumber)
                                .toList(),
                        contents(unit, MATERIAL)
                                .flatMap(content -> Stream.concat(
                                        productNumbers(content),
                                        byPosition
                                                .getOrDefault(withoutZeros(content.field("POSNR")), List.of())
                                                .stream()))
                                .distinct()
                                .toList(),
                        pieces(contents(unit, MATERIAL), "VEMNG", "VEMEH", pieceUnit)))
                .toList();
    }

    private static Stream<IdocSegment> contents(IdocSegment unit, String kind) {
        return unit.all("E1EDL44").filter(content -> content.field("VELIN").equals(kind));
    }

    private static Stream<String> productNumbers(IdocSegment segment) {
        return Stream.of(segment.field("EAN11"), withoutZeros(segment.field("MATNR")))
                .filter(number -> !number.isEmpty());
    }

    private static String unitNumber(IdocSegment segment) {
        return segment.field("EXIDV").replaceFirst("^00(?=[0-9]{18}$)", "");
    }

    private static List<String> outermost(List<TradeDocument.HandlingUnit> units) {
        Set<String> inner =
                units.stream().flatMap(unit -> unit.inner().stream()).collect(Collectors.toSet());
        return units.stream()
                .map(TradeDocument.HandlingUnit::number)
                .filter(number -> !inner.contains(number))
                .toList();
    }

    private static int pieces(Stream<IdocSegment> items, String quantityField, String unitField, String unit) {
        return items.filter(item -> !unit.isEmpty() && item.field(unitField).equalsIgnoreCase(unit))
                .mapToInt(item -> whole(item.field(quantityField)))
                .sum();
    }

    private static int whole(String quantity) {
        if (!quantity.matches("0*[0-9]{1,7}(\\.0*)?")) {
            throw new ConnectorFault("fault.quantity", quantity);
        }
        return new BigDecimal(quantity).intValue();
    }

    private static String withoutZeros(String number) {
        return number.replaceFirst("^0+", "");
    }
}
