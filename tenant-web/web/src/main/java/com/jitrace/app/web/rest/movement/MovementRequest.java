package com.jitrace.app.web.rest.movement;

import com.jitrace.app.web.rest.GoodsFields;
import com.jitrace.app.web.rest.PlaceFields;
import com.jitrace.app.web.rest.RequestWithAlternatives;
import jakarta.json.JsonValue;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The bodies of movements. Each names its goods and its place. */
public sealed interface MovementRequest extends GoodsFields, PlaceFields, RequestWithAlternatives {
    record ReleaseRequest(
            Optional<List<String>> codes,
            Optional<String> unit,
            Optional<String> batch,
            Optional<Integer> first,
            Optional<Integer> last,
            Optional<String> region,
            Optional<String> city,

            @Schema(description = "The production lot that the items belong to")
            Optional<String> lot,

            Optional<Map<String, String>> attributes)
            implements MovementRequest, PackValues {}

    record ShipmentRequest(
            Optional<List<String>> codes,
            Optional<String> unit,
            Optional<String> batch,
            Optional<Integer> first,
            Optional<Integer> last,
            Optional<String> region,
            Optional<String> city,

            @Schema(description = "The addressee's party, from /partners or /work")
            String to,

            Optional<DespatchAdviceFields> advice,

            Optional<Map<String, String>> attributes)
            implements MovementRequest, PackValues {}

    record ReceiptRequest(
            Optional<List<String>> codes,
            Optional<String> unit,
            Optional<String> batch,
            Optional<Integer> first,
            Optional<Integer> last,
            Optional<String> region,
            Optional<String> city,

            @Schema(
                    type = SchemaType.BOOLEAN,
                    implementation = Boolean.class,
                    description =
                            "If sent, the codes are a count of the delivery: expected pieces are received, differences are stored")
            Optional<JsonValue> count,

            @Schema(
                    description =
                            "With count: damaged pieces to report to the sender; codes, units, or items like 7F3KQ 4-9")
            Optional<List<String>> damaged,

            @Schema(description = "With count: missing pieces to report to the sender")
            Optional<List<String>> missing,

            @Schema(description = "With count: also record surplus items on the chain")
            Optional<Boolean> observe,

            @Schema(description = "With count: the despatch or order number to compare with")
            Optional<String> despatch,

            Optional<Map<String, String>> attributes)
            implements MovementRequest, PackValues {
        @Override
        public Set<String> unused(Set<String> sent) {
            Set<String> unused = new HashSet<>(MovementRequest.super.unused(sent));
            unused.addAll(
                    sent.contains("count")
                            ? List.of("attributes")
                            : List.of("damaged", "missing", "observe", "despatch"));
            return unused;
        }
    }

    record SaleRequest(
            Optional<List<String>> codes,
            Optional<String> unit,
            Optional<String> batch,
            Optional<Integer> first,
            Optional<Integer> last,
            Optional<String> region,
            Optional<String> city,

            @Schema(
                    oneOf = {Long.class, String.class},
                    implementation = Object.class,
                    description = "When it was sold, within the last 90 days: milliseconds since 1970, or ISO 8601")
            Optional<JsonValue> at,

            @Schema(description = "The id or GLN of the shop, in place of region and city")
            Optional<String> site,

            Optional<Map<String, String>> attributes)
            implements MovementRequest, PackValues {}

    record PartnerSaleRequest(
            Optional<List<String>> codes,
            Optional<String> unit,
            Optional<String> batch,
            Optional<Integer> first,
            Optional<Integer> last,
            Optional<String> region,
            Optional<String> city,

            @Schema(
                    oneOf = {Long.class, String.class},
                    implementation = Object.class,
                    description = "When it was sold, also long ago: milliseconds since 1970, or ISO 8601")
            Optional<JsonValue> at,

            Optional<Map<String, String>> attributes)
            implements MovementRequest, PackValues {}

    record TransferRequest(
            Optional<List<String>> codes,
            Optional<String> unit,
            Optional<String> batch,
            Optional<Integer> first,
            Optional<Integer> last,
            Optional<String> region,
            Optional<String> city,

            @Schema(description = "The id or GLN of the site to which they go, in place of region and city")
            Optional<String> site)
            implements MovementRequest {}

    record ReturnRequest(
            Optional<List<String>> codes,
            Optional<String> unit,
            Optional<String> batch,
            Optional<Integer> first,
            Optional<Integer> last,
            Optional<String> region,
            Optional<String> city,
            Optional<Map<String, String>> attributes)
            implements MovementRequest, PackValues {}

    record BusinessStepRequest(
            @Schema(description = "pack.step, from GET /steps")
            String step,

            Optional<List<String>> codes,
            Optional<String> unit,
            Optional<String> batch,
            Optional<Integer> first,
            Optional<Integer> last,
            Optional<String> region,
            Optional<String> city,

            @Schema(
                    oneOf = {Long.class, String.class},
                    implementation = Object.class,
                    description = "When it was made, within the last 20 years: milliseconds since 1970, or ISO 8601")
            Optional<JsonValue> at,

            Optional<Map<String, String>> attributes)
            implements MovementRequest, PackValues {}

    record PackingRequest(
            Optional<List<String>> codes,
            Optional<String> unit,
            Optional<String> batch,
            Optional<Integer> first,
            Optional<Integer> last,
            Optional<String> region,
            Optional<String> city,

            @Schema(description = "An existing unit; without it a new one is made")
            Optional<String> into,

            @Schema(description = "The SSCC on the new unit's label, or the brand's own number")
            Optional<String> sscc)
            implements MovementRequest {}

    record UnpackingRequest(
            Optional<List<String>> codes,
            Optional<String> unit,
            Optional<String> batch,
            Optional<Integer> first,
            Optional<Integer> last,
            Optional<String> region,
            Optional<String> city,

            @Schema(description = "The unit that directly contains the items or the inner unit")
            String from)
            implements MovementRequest {}

    @Override
    default Set<String> unused(Set<String> sent) {
        Set<String> unused = new HashSet<>();
        if (sent.contains("codes")) {
            unused.add("unit");
        }
        if (sent.contains("codes") || sent.contains("unit")) {
            unused.addAll(List.of("batch", "first", "last"));
        }
        if (!sent.contains("region")) {
            unused.add("city");
        }
        return unused;
    }
}
