package com.jitrace.pack.battery;

import com.jitrace.spi.DocumentValue;
import com.jitrace.spi.PassportField;
import com.jitrace.spi.PassportView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** The JSON forms of a battery passport beside those of EN 18223. */
final class BatteryPassportFormats {
    private static final Map<String, Consumer<PassportValueWriter>> BY_ID = Map.of(
            "openepcis", BatteryPassportFormats::openEpcis,
            "batterypass-1.3", BatteryPassLongListWriter::write,
            "batterypass-1.2-general", BatteryPassAspectWriter::general,
            "batterypass-1.2-labels", BatteryPassAspectWriter::labels,
            "batterypass-1.2-carbon", BatteryPassAspectWriter::carbon,
            "batterypass-1.2-materials", BatteryPassAspectWriter::materials,
            "batterypass-1.2-circularity", BatteryPassAspectWriter::circularity,
            "batterypass-1.2-due-diligence", out -> out.copy("supplyChainDueDiligenceReport", "sourcing"),
            "batterypass-1.2-performance", BatteryPerformanceWriter::write);

    private BatteryPassportFormats() {}

    static List<String> ids() {
        return BY_ID.keySet().stream().sorted().toList();
    }

    static List<DocumentValue> write(String form, PassportView passport) {
        PassportValueWriter out = new PassportValueWriter(passport, "", new ArrayList<>());
        Objects.requireNonNull(BY_ID.get(form), form).accept(out);
        return out.written();
    }

    /** The content of EN 18223's compressed form, with the envelope of OpenEPCIS's battery schema. */
    private static void openEpcis(PassportValueWriter out) {
        out.text("schemaVersion", "1.3");
        out.text("batteryPassportIdentifier", out.passport().id());
        out.text("dppStatus", BatteryPassLongListWriter.status(out.passport()));
        out.text("granularity", BatteryPassLongListWriter.granularity(out.passport()));
        out.text("lastUpdate", out.passport().updated().toString());
        out.copy("operatorIdentifier", "operator-id");
        out.copy("facilityIdentifier", "plant-id");
        for (PassportField field : BatteryPassport.TYPE.fields()) {
            if (field.path().contains("[]")) {
                out.list(field.path(), field.id());
            } else if (field.path().endsWith(".value")) {
                out.quantity(field.path().replaceFirst("\\.value$", ""), field.id());
            } else {
                out.copy(field.path(), field.id());
            }
        }
    }
}
