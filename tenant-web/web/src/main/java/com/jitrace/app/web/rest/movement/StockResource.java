package com.jitrace.app.web.rest.movement;

import com.jitrace.app.web.rest.Slice;
import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.goods.custody.GoodsAtHand;
import com.jitrace.app.goods.delivery.Discrepancy;
import com.jitrace.app.goods.delivery.ReceivingGoods;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Goods that this organisation holds, expects and has sent; units by id or SSCC. */
@Path("")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
public class StockResource {
    @Inject
    private GoodsAtHand goods;

    @Inject
    private ReceivingGoods receiving;

    @GET
    @Path("stock")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.AUDITOR})
    public Response stock(@QueryParam("offset") @Nullable String offset, @QueryParam("limit") @Nullable String limit) {
        Slice slice = Slice.of("stock", offset, limit, GoodsAtHand.ROWS_MAX);
        JsonArrayBuilder underWay = JsonFactory.array();
        slice.read(goods::underWay)
                .forEach(sent -> underWay.add(lot(sent.lot())
                        .add("to", sent.to())
                        .add("since", sent.since())
                        .add("late", sent.late())));
        JsonObject lists = JsonFactory.object()
                .add("stock", lots(slice.read(goods::stock)))
                .add("incoming", lots(slice.read(goods::incoming)))
                .add("underWay", underWay)
                .build();
        return slice.answer(
                lists,
                lists.values().stream()
                        .mapToInt(list -> list.asJsonArray().size())
                        .max()
                        .orElse(0));
    }

    @GET
    @Path("units/{id}")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.AUDITOR})
    public JsonObject unit(@PathParam("id") String id) {
        GoodsAtHand.UnitView view = goods.unit(id).orElseThrow(Requests::notFound);
        JsonArrayBuilder journey = JsonFactory.array();
        view.journey()
                .forEach(step -> journey.add(JsonFactory.object()
                        .add("act", step.act())
                        .add("by", step.author())
                        .add("to", step.toParty())
                        .add("region", view.region(step))
                        .add("time", step.blockTime())
                        .add("entry", step.leafIndex())));
        return JsonFactory.object()
                .add("unit", view.unit().id())
                .add("sscc", view.sscc())
                .add("custodian", view.unit().custody().custodian())
                .add("addressee", view.unit().custody().addressee())
                .add("inside", view.unit().inside())
                .add("items", view.count())
                .add("contents", lots(view.contents()))
                .add("units", JsonFactory.array(view.units()))
                .add("journey", journey)
                .build();
    }

    @GET
    @Path("receipts/discrepancies")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.AUDITOR})
    public JsonArray discrepancies() {
        JsonArrayBuilder all = JsonFactory.array();
        for (Discrepancy one : receiving.discrepancies()) {
            all.add(JsonFactory.object()
                    .add("kind", one.kind())
                    .add("subject", one.subject())
                    .add("items", one.items())
                    .add("decided", one.decided())
                    .add("time", one.createdAt()));
        }
        return all.build();
    }

    private static JsonArrayBuilder lots(List<GoodsAtHand.Lot> lots) {
        JsonArrayBuilder all = JsonFactory.array();
        lots.forEach(lot -> all.add(lot(lot)));
        return all;
    }

    private static JsonObjectBuilder lot(GoodsAtHand.Lot lot) {
        return JsonFactory.object()
                .add("batch", lot.ref())
                .add("first", lot.first())
                .add("last", lot.last())
                .add("count", lot.count())
                .add("status", lot.status())
                .add("place", lot.place())
                .add("unit", lot.unit())
                .add("sscc", lot.sscc());
    }
}
