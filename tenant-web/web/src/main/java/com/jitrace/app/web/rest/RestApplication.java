package com.jitrace.app.web.rest;

import com.jitrace.app.web.security.operation.RestOperation;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.Components;
import org.eclipse.microprofile.openapi.annotations.OpenAPIDefinition;
import org.eclipse.microprofile.openapi.annotations.info.Info;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The REST interface; resources and providers are found by the container. */
@ApplicationPath(RestOperation.ROOT)
@OpenAPIDefinition(
        info =
                @Info(
                        title = "JiTrace",
                        version = "1",
                        description =
                                "Items are counted from 0, and times are milliseconds since 1970. A write that goes to the chain answers 202 with its"
                                        + " submissions: wait until they are FINAL before the next step. Ignore fields and values of answers that you do not know."
                                        + " The [manual](/manual/docs/integrate/rest-api.md) has a worked example, and explains keys, errors and retries."),
        tags = {
            @Tag(name = "Movements", description = """
            A movement names its goods by `codes`, by `batch` with `first` and `last`, or by `unit` (id or \
            SSCC). Its place is a `region` (ISO 3166-2, or a name) and a `city`. The region is required if your \
            authorisation is limited to regions. `attributes` has the values of industry packs.

            A movement is recorded completely or not at all. If the state of some items prevents it, `errors` \
            lists up to 100 ranges of them, each with the `codes` as you sent them. Remove those and send the \
            rest again.\
            """),
            @Tag(
                    name = "Consumers and owners",
                    description = "For a code without a GTIN, use fourteen zeros as `{gtin}`."),
            @Tag(name = "Parts", description = "Decimal numbers are JSON strings, so that they stay exact."),
            @Tag(name = "Assembly and tracing", description = """
            The parameter `of` names an item (by code, link or a number like `7F3KQ/12`), a batch or a lot.\
            """),
            @Tag(name = "Cases", description = "A case has the same id as its alert.")
        },
        components = @Components(schemas = @Schema(name = "Problem", implementation = ProblemResponse.class)))
public class RestApplication extends Application {
    /** The API is described by OpenAPI, so Jersey need not prepare a description of its own. */
    @Override
    public Map<String, Object> getProperties() {
        return Map.of("jersey.config.server.wadl.disableWadl", true);
    }
}
