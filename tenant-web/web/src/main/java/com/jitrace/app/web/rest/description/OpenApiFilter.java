package com.jitrace.app.web.rest.description;

import com.jitrace.app.consumer.verification.ItemOwnerResponse;
import com.jitrace.app.consumer.verification.VerdictResponse;
import com.jitrace.app.goods.outcome.IndustryPackFindingResponse;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.web.security.operation.RestOperation;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.Path;
import java.io.InputStream;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.OASFilter;
import org.eclipse.microprofile.openapi.models.Components;
import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.eclipse.microprofile.openapi.models.Operation;
import org.eclipse.microprofile.openapi.models.PathItem;
import org.eclipse.microprofile.openapi.models.media.Content;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.media.Schema.SchemaType;
import org.eclipse.microprofile.openapi.models.parameters.Parameter;
import org.eclipse.microprofile.openapi.models.responses.APIResponse;
import org.eclipse.microprofile.openapi.models.security.SecurityScheme;
import org.eclipse.microprofile.openapi.models.tags.Tag;

/** Adds what SmallRye cannot see: roles, scopes, limits, problem answers, and what the filters of every request do. */
public final class OpenApiFilter implements OASFilter {
    private static final String KEY = "apiKey";
    private static final String IDEMPOTENCY = "IdempotencyKey";
    /** Resources take these parameters as texts, so that a wrong one is answered with its name. */
    private static final Set<String> WHOLE_NUMBERS = Set.of("limit", "offset", "page", "days", "after");
    /** These records are in the domain module, because reports and certificates keep the verdict too. */
    private static final List<Class<?>> DOMAIN_BODIES =
            List.of(VerdictResponse.class, ItemOwnerResponse.class, IndustryPackFindingResponse.class);

    /** In the order of the description. */
    private static final List<Area> AREAS = List.of(
            new Area("catalogue", "Products", "guide/console.md#products"),
            new Area("code", "Codes", "guide/console.md#codes"),
            new Area("label", "Labels and printing", "protect/labels.md"),
            new Area("movement", "Movements", "trace/movements.md"),
            new Area("line", "Packing line and NFC tags", "trace/packing.md"),
            new Area("partner", "Partners", "trace/trade.md"),
            new Area("route", "Routes and shop orders", "integrate/connectors.md"),
            new Area("site", "Sites", "trace/trade.md#sites"),
            new Area("transport", "Transports", "trace/transports.md"),
            new Area("dryrun", "Dry runs of files", "integrate/imports.md"),
            new Area("alert", "Alerts", "protect/alerts.md"),
            new Area("attachment", "Files", "customise/files.md"),
            new Area("industry", "Industry packs", "customise/industry-packs.md"),
            new Area("insight", "Numbers and search", "guide/console.md#goods-and-numbers"),
            new Area("part", "Parts", "trace/parts.md"),
            new Area("passport", "Passports", "trace/passports.md"),
            new Area("purchasing", "Orders and returns of parts", "trace/parts.md#orders-and-suppliers"),
            new Area("gate", "Receiving gate", "trace/gate.md"),
            new Area("assembly", "Assembly and tracing", "trace/assembly.md"),
            new Area("quality", "Quality and recalls", "trace/recalls.md"),
            new Area("consumer", "Consumers and owners", "protect/consumer-page.md"),
            new Area("care", "After sales", "protect/after-sales.md"),
            new Area("cases", "Cases", "protect/cases.md"),
            new Area("market", "Deliveries, lost goods and visits", "protect/market.md"),
            new Area("work", "Work", "integrate/rest-api.md#events"),
            new Area("webhook", "Webhooks", "integrate/webhooks.md"),
            new Area("ownkey", "Own key", "protect/own-key.md"),
            new Area("customer", "Licences, customers and domains", "operate/licences.md"),
            new Area("people", "People", "operate/security.md#people"),
            new Area("operator", "Operators", "guide/operator.md"));

    /** The resources of one package, with the page of the manual that explains them. */
    private record Area(String packageName, String title, String page) {
        /** Begins with the words that {@code RestApplication} declares for this title, if there are any. */
        Tag describe(List<Tag> declared) {
            String words = declared.stream()
                    .filter(tag -> tag.getName().equals(title))
                    .map(tag -> tag.getDescription() + " ")
                    .findFirst()
                    .orElse("");
            return OASFactory.createTag().name(title).description(words + "[Manual](/manual/docs/" + page + ")");
        }
    }

    @Override
    public Parameter filterParameter(Parameter parameter) {
        if (parameter.getName() != null && WHOLE_NUMBERS.contains(parameter.getName())) {
            Object standard = parameter.getSchema().getDefaultValue();
            parameter.setSchema(OASFactory.createSchema()
                    .addType(SchemaType.INTEGER)
                    .format("int64")
                    .defaultValue(standard == null ? null : Long.valueOf(standard.toString())));
        }
        return parameter;
    }

    @Override
    public void filterOpenAPI(OpenAPI api) {
        List<Class<?>> classes = CompiledClasses.all();
        Components components = api.getComponents();
        List<Class<?>> bodies = Stream.concat(
                        classes.stream(), DOMAIN_BODIES.stream().flatMap(body -> Stream.of(body.getNestMembers())))
                .toList();
        components.setSchemas(new OpenApiRecordSchemaAdjuster(components.getSchemas(), bodies).completed());
        ProblemResponses.define(components);
        defineCommonParts(components);
        List<Tag> declared = api.getTags();
        api.setTags(AREAS.stream().map(area -> area.describe(declared)).toList());
        classes.stream()
                .filter(type -> type.isAnnotationPresent(Path.class))
                .flatMap(RestOperation::of)
                .forEach(operation -> {
                    Operation described = Objects.requireNonNull(api.getPaths()
                            .getPathItem(operation.template())
                            .getOperations()
                            .get(PathItem.HttpMethod.valueOf(operation.verb())));
                    describeFiles(described, operation);
                    if (!operation
                            .method()
                            .getAnnotation(org.eclipse.microprofile.openapi.annotations.Operation.class)
                            .hidden()) {
                        describe(described, operation, components);
                    }
                });
    }

    private static void defineCommonParts(Components components) {
        components.addSecurityScheme(
                KEY,
                OASFactory.createSecurityScheme()
                        .type(SecurityScheme.Type.HTTP)
                        .scheme("bearer")
                        .description(
                                "An API key, which begins with jtk_. People create keys in the console, under Your account."));
        components.addParameter(
                IDEMPOTENCY,
                OASFactory.createParameter()
                        .name("Idempotency-Key")
                        .in(Parameter.In.HEADER)
                        .description("For seven days, the same key and body get the first answer again")
                        .schema(text().maxLength(100)));
    }

    private static void describe(Operation described, RestOperation operation, Components components) {
        described.setTags(List.of(area(operation)));
        List<String> roles = operation.roles().stream().sorted().map(Role::name).toList();
        described.addExtension("x-roles", roles);
        described.addExtension("x-scope", operation.scope().name());
        String access = roles.isEmpty()
                ? "Anybody may call this, without sign-in."
                : "Roles: " + String.join(", ", roles) + ". Scope: " + operation.scope() + ".";
        described.setDescription(
                described.getDescription() == null ? access : described.getDescription() + "\n\n" + access);
        described.setSecurity(
                roles.isEmpty()
                        ? List.of()
                        : List.of(OASFactory.createSecurityRequirement().addScheme(KEY)));
        if (!roles.isEmpty() && operation.verb().equals("POST")) {
            described.addParameter(OASFactory.createParameter().ref(IDEMPOTENCY));
        }
        if (described.getRequestBody() != null) {
            described.addExtension("x-body-bytes-max", operation.bodyBytesMax());
        }
        if (operation.method().getReturnType() == void.class) {
            // SmallRye takes it for a 201, but JAX-RS answers 204
            described.setResponses(
                    OASFactory.createAPIResponses().addAPIResponse("204", OASFactory.createAPIResponse()));
        }
        boolean bindsRecord = Stream.of(operation.method().getParameterTypes()).anyMatch(Class::isRecord);
        described
                .getResponses()
                .getAPIResponses()
                .forEach((status, answer) -> describeAnswer(status, answer, bindsRecord, components));
        ProblemResponses.addTo(described, operation);
    }

    private static void describeAnswer(String status, APIResponse answer, boolean bindsRecord, Components components) {
        if (answer.getDescription() == null || answer.getDescription().isEmpty()) {
            answer.setDescription(status.equals("202") ? "Accepted" : "Done");
        }
        Optional.ofNullable(answer.getContent())
                .map(content -> content.getMediaType("application/json"))
                .map(json -> json.getSchema())
                .map(Schema::getRef)
                .filter(reference -> bindsRecord)
                .map(reference -> components.getSchemas().get(reference.substring(reference.lastIndexOf('/') + 1)))
                .ifPresent(schema -> schema.addProperty(
                        "ignored",
                        OASFactory.createSchema()
                                .addType(SchemaType.ARRAY)
                                .items(text())
                                .description("The fields of the request that were not used")));
    }

    /** A method that takes bytes adds its types to the operation's body, also if another method describes the operation. */
    private static void describeFiles(Operation described, RestOperation operation) {
        if (Stream.of(operation.method().getParameterTypes())
                .anyMatch(type -> type == byte[].class || type == InputStream.class)) {
            Content content = described.getRequestBody().getContent();
            content.removeMediaType("*/*");
            for (String type : operation.method().getAnnotation(Consumes.class).value()) {
                content.addMediaType(
                        type.equals("*/*") ? "application/octet-stream" : type,
                        OASFactory.createMediaType().schema(text().format("binary")));
            }
        }
    }

    private static String area(RestOperation operation) {
        String room = operation.method().getDeclaringClass().getPackageName();
        return AREAS.stream()
                .filter(area -> room.endsWith("." + area.packageName()))
                .map(Area::title)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("OpenApiFilter has no title for " + room));
    }

    private static Schema text() {
        return OASFactory.createSchema().addType(SchemaType.STRING);
    }
}
