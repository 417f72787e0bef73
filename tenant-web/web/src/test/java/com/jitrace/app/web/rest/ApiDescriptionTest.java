package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.web.security.operation.RestOperation;
import com.jitrace.app.web.testing.ApiDescription;
import com.jitrace.app.web.testing.ApiDescription.Operation;
import com.jitrace.app.web.testing.DescribedAnswers;
import com.jitrace.app.web.testing.WebBeans;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonPointer;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApiDescriptionTest {
    private static final ApiDescription API = ApiDescription.BUILT;

    @Test
    void everyRestMethodIsDescribedUnderAnIdOfItsOwn() {
        List<String> built = WebBeans.resourcesAndProviders().stream()
                .flatMap(RestOperation::of)
                .map(operation -> operation.verb() + " " + operation.template().substring(RestOperation.ROOT.length()))
                .toList();

        assertThat(API.operations()).extracting(Operation::call).hasSameElementsAs(built);
        assertThat(API.operations())
                .extracting(operation -> operation.json().getString("operationId"))
                .doesNotHaveDuplicates();
    }

    @Test
    void everyOperationHasASummaryTypedBodiesAndItsProblems() {
        assertThat(API.operations()).isNotEmpty().allSatisfy(operation -> {
            assertThat(operation.json().getString("summary", ""))
                    .as(operation.call())
                    .hasSizeBetween(5, 60);
            assertThat(operation.json().getJsonObject("responses"))
                    .as(operation.call())
                    .containsKeys("400", "503", "default");
            assertThat(operation.successes()).as(operation.call()).isNotEmpty();
            Stream.concat(Stream.of(operation.bodies()), operation.successes().values().stream())
                    .flatMap(byType -> Stream.ofNullable(byType.get(ApiDescription.JSON)))
                    .forEach(schema -> assertTyped(schema, operation.call()));
        });
    }

    /** A field may hold free JSON, such as a proof, if its description says what that is. */
    private static void assertTyped(JsonObject reference, String where) {
        JsonObject schema = API.resolve(reference);
        if (schema.containsKey("properties")) {
            ApiDescription.objects(schema, "properties")
                    .forEach((name, field) -> assertTyped(field, where + " ." + name));
        } else if (schema.get("items") instanceof JsonObject row) {
            assertTyped(row, where);
        } else if (schema.get("additionalProperties") instanceof JsonObject value) {
            assertTyped(value, where);
        } else if (!schema.containsKey("description")) {
            assertThat(schema.getString("type", "none")).as(where).isIn("string", "integer", "number", "boolean");
        }
    }

    @Test
    void nothingBreaksAProgramThatWasWrittenAgainstTheReleasedDescription() {
        assertThat(BreakingChanges.between(ApiDescription.read("/released-openapi.json"), API))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /paths/~1api~1v1~1sales                                   |                  | POST /sales is gone
            /paths/~1api~1v1~1sales/post/x-roles                      | ["BRAND_ADMIN"]  | allows fewer callers
            /paths/~1api~1v1~1sales/post/x-scope                      | "ALL"            | has another x-scope
            /paths/~1api~1v1~1sales/post/x-body-bytes-max             | 1000             | takes smaller bodies
            /paths/~1api~1v1~1sales/post/responses/202                |                  | answer 202 is gone
            /paths/~1api~1v1~1batches/get/parameters                  | []               | is gone
            /components/schemas/SaleRequest/properties/city           |                  | .city is gone
            /components/schemas/SaleRequest/properties/first/type     | "string"         | .first has another type
            /components/schemas/ShipmentRequest/required              | ["to","region"]  | requires more fields
            /components/schemas/ExportRequest/properties/format/enum  | ["csv"]          | takes fewer values
            /components/schemas/Submitted/properties/items            |                  | .items is gone
            /components/schemas/BatchAnswer/required                  | ["ref"]          | may lack a field
            """)
    void aBreakingChangeIsFound(String where, @Nullable String replacement, String words) {
        JsonPointer pointer = Json.createPointer(where);
        JsonObject changed = replacement == null
                ? pointer.remove(API.json())
                : pointer.replace(
                        API.json(),
                        JsonFactory.read("{\"value\":" + replacement + "}").get("value"));

        assertThat(BreakingChanges.between(API, new ApiDescription(changed)))
                .isNotEmpty()
                .allSatisfy(change -> assertThat(change).contains(words));
    }

    @Test
    void everyExampleOfARequestFitsItsSchema() {
        List<Operation> withExample = API.operations().stream()
                .filter(operation -> jsonBody(operation).containsKey("example"))
                .toList();

        assertThat(withExample).extracting(Operation::call).contains("POST /batches", "POST /shipments", "POST /sales");
        assertThat(withExample).isNotEmpty().allSatisfy(operation -> {
            JsonObject body = jsonBody(operation);
            assertThat(DescribedAnswers.faults(body.getJsonObject("example"), body.getJsonObject("schema")))
                    .as(operation.call())
                    .isEmpty();
        });
    }

    private static JsonObject jsonBody(Operation operation) {
        JsonObject body = ApiDescription.object(operation.json(), "requestBody");
        return ApiDescription.object(ApiDescription.object(body, "content"), ApiDescription.JSON);
    }
}
