package com.jitrace.app.web.rest.movement;

import com.jitrace.app.web.security.BodyLimit;
import com.jitrace.app.web.security.NeedsScope;
import com.jitrace.app.organisation.account.Scope;
import com.jitrace.app.web.rest.Remarks;
import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.goods.fileimport.ImportFile;
import com.jitrace.app.goods.fileimport.ImportingMovements;
import com.jitrace.app.goods.fileimport.RowFault;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.text.WrittenTime;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Imports of movements: POST the file for a dry run, correct faulty cells, and commit it once. */
@Path("imports")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
public class ImportsResource {
    private static final int CREATED = 201;

    @Inject
    private ImportingMovements importing;

    /** The dry run: {@code ?act=ship|receive|sell|return|release|pack}; the header names identify the columns. */
    @POST
    @Consumes({"text/csv", Remarks.WORKBOOK})
    @NeedsScope(Scope.CAPTURE)
    @BodyLimit(mebibytes = 10)
    public Response read(
            @QueryParam("act") @Nullable String act, @QueryParam("zone") @Nullable String zone, byte[] file) {
        ImportingMovements.Outcome outcome = importing.read(
                Optional.ofNullable(act).orElse(""),
                file,
                WrittenTime.zone(zone == null ? "" : zone)
                        .orElseThrow(() -> Requests.refuse(
                                "FIELD_FORM", Texts.in(Language.ENGLISH).say("table.zone-unknown"))));
        return outcome instanceof ImportingMovements.DryRun run
                ? Response.status(CREATED)
                        .location(URI.create("/api/v1/imports/" + run.id()))
                        .entity(json(run))
                        .build()
                : answer(outcome);
    }

    @GET
    @Path("{id}")
    public Response look(@PathParam("id") String id) {
        return answer(importing.look(id));
    }

    /** Assigns fields to columns, counted from 0: {@code {"code":0,"region":2}}. */
    @POST
    @Path("{id}/columns")
    @Consumes("application/json")
    @NeedsScope(Scope.CAPTURE)
    public Response map(@PathParam("id") String id, JsonObject request) {
        Map<String, Integer> chosen = new HashMap<>();
        for (Map.Entry<String, JsonValue> one : request.entrySet()) {
            if (!(one.getValue() instanceof JsonNumber)) {
                throw Requests.refuse("FIELD_FORM", "A column is a whole number from 0.");
            }
            chosen.put(one.getKey(), Requests.whole(request, one.getKey()));
        }
        return answer(importing.map(id, chosen));
    }

    /** Changes one cell: {@code {"row":7,"field":"region","value":"DE-HH"}}. */
    @POST
    @Path("{id}/cells")
    @Consumes("application/json")
    @NeedsScope(Scope.CAPTURE)
    public Response mend(@PathParam("id") String id, JsonObject request) {
        return answer(importing.mend(
                id,
                List.of(new ImportingMovements.Cell(
                        Requests.whole(request, "row"),
                        Requests.text(request, "field"),
                        Requests.text(request, "value")))));
    }

    @GET
    @Path("{id}/bad-rows.csv")
    @Produces("text/csv")
    public String badRows(@PathParam("id") String id) {
        Texts texts = Texts.in(Language.ENGLISH);
        return importing
                .badRows(id, (fault, file) -> problem(texts, fault, file))
                .orElseThrow(Requests::notFound);
    }

    /** {@code {"leaveOut":true}} skips the rows with a fault. */
    @POST
    @Path("{id}/commits")
    @Consumes("application/json")
    @NeedsScope(Scope.CAPTURE)
    public Response commit(@PathParam("id") String id, JsonObject request) {
        return answer(importing.commit(id, request.getBoolean("leaveOut", false)));
    }

    private static Response answer(ImportingMovements.Outcome outcome) {
        if (outcome instanceof ImportingMovements.DryRun run) {
            return Response.ok(json(run)).build();
        } else if (outcome instanceof ImportingMovements.Receipt receipt) {
            JsonArrayBuilder submissions = JsonFactory.array();
            receipt.submissions().forEach(submissions::add);
            return Response.accepted(JsonFactory.object()
                            .add("id", receipt.id())
                            .add("act", receipt.act())
                            .add("sha256", receipt.fileHash())
                            .add("items", receipt.items())
                            .add("again", receipt.again())
                            .add("submissions", submissions)
                            .build())
                    .location(URI.create("/api/v1/imports/" + receipt.id()))
                    .build();
        }
        String code = ((ImportingMovements.NotTaken) outcome).code();
        if (code.equals("movements.unknown")) {
            throw Requests.notFound();
        }
        return Remarks.notImported(code, ((ImportingMovements.NotTaken) outcome).why());
    }

    private static String problem(Texts texts, RowFault fault, ImportFile file) {
        return fault.sentence(texts, file, party -> party);
    }

    private static JsonObject json(ImportingMovements.DryRun run) {
        Texts texts = Texts.in(Language.ENGLISH);
        JsonArrayBuilder faults = JsonFactory.array();
        for (RowFault fault : run.faults()) {
            faults.add(JsonFactory.object()
                    .add("row", fault.row())
                    .add("line", run.file().table().line(fault.row()))
                    .add("column", fault.column())
                    .add("value", fault.value())
                    .add("code", fault.code())
                    .add("problem", problem(texts, fault, run.file()))
                    .add("suggestion", fault.suggestion()));
        }
        JsonObjectBuilder columns = JsonFactory.object();
        run.file().columns().forEach((field, at) -> columns.add(field.written(), at));
        return JsonFactory.object()
                .add("id", run.id())
                .add("act", run.act())
                .add("sha256", run.fileHash())
                .add("rows", run.file().rows().size())
                .add("good", run.good())
                .add("columns", columns)
                .add("faults", faults)
                .add("notes", Remarks.notes(run.preview().notes()))
                .build();
    }
}
