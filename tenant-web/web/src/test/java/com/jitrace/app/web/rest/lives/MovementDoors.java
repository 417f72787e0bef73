package com.jitrace.app.web.rest.lives;

import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.MovementCommand;
import com.jitrace.app.goods.movement.command.PackGoodsCommand;
import com.jitrace.app.goods.movement.command.ReceiveGoodsCommand;
import com.jitrace.app.goods.movement.command.ReleaseGoodsCommand;
import com.jitrace.app.goods.movement.command.ReturnGoodsCommand;
import com.jitrace.app.goods.movement.command.SellGoodsCommand;
import com.jitrace.app.goods.movement.command.ShipGoodsCommand;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.rest.route.StoryStep;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Sends a movement or a test through the door that its step names. */
record MovementDoors(Life life, Step step, Errand errand) {
    private static final TestApplication APPLICATION = TestApplication.running();

    void send() {
        Party party = sender();
        ApiClient sender = life.company.client(party);
        StoryStep told = told();
        switch (step.door()) {
            case CONSOLE -> callUseCase(party, command(told));
            case REST -> post(sender, told, step.act() == Act.TEST);
            case APP ->
                post(
                        sender.with("Idempotency-Key", life.sscc() + "-" + step.turn()),
                        told,
                        told.kind() == StoryStep.Kind.SELL);
            case FILE -> upload(sender, told);
            case EPCIS -> {
                Body event = told.event(time());
                capture(errand, sender, event);
                // a refused event leaves the record before it as the last one
                errand.then(() -> life.correction = later -> capture(
                        later, sender, event.and("errorDeclaration", Body.of("declarationTime", now().toString()))));
            }
        }
    }

    private Party sender() {
        ModelItem first = life.books.goods(step).getFirst();
        return switch (step.act()) {
            case RELEASE, RELEASE_AS_LOT, DEALER_SALE, DEALER_RETURN -> Party.BRAND;
            case RECEIVE -> first.addressee;
            default -> first.holder;
        };
    }

    private Instant time() {
        return switch (step.act()) {
            case TEST -> life.company.minute(step.minuteOfTest());
            case SELL_LATE -> now().minusSeconds(Step.TURN_MINUTES * 60 / 2);
            default -> now();
        };
    }

    private static Instant now() {
        return APPLICATION.clock().instant();
    }

    private StoryStep told() {
        return switch (step.act()) {
            case RELEASE -> told(StoryStep.Kind.RELEASE, "", Map.of());
            case RELEASE_AS_LOT -> told(StoryStep.Kind.RELEASE, life.label(step.number()), Map.of());
            case PACK -> told(StoryStep.Kind.PACK, life.sscc(), Map.of());
            case SHIP -> told(StoryStep.Kind.SHIP, life.company.id(step.to()), Map.of());
            case RECEIVE -> told(StoryStep.Kind.RECEIVE, "", Map.of());
            case SELL, SELL_LATE -> told(StoryStep.Kind.SELL, "", Map.of());
            case RETURN -> told(StoryStep.Kind.RETURN, "", Map.of());
            case DEALER_SALE -> told(StoryStep.Kind.PARTNER_SALE, "", Map.of());
            case DEALER_RETURN -> told(StoryStep.Kind.PARTNER_RETURN, "", Map.of());
            case TEST -> told(StoryStep.Kind.STEP, "x.bench", Map.of("x.bar", step.passed() ? "17" : "11"));
            case INSPECT ->
                told(StoryStep.Kind.STEP, "bike.inspect", Map.of("bike.passed", step.passed() ? "yes" : "no"));
            default -> throw new IllegalArgumentException(step.act() + " is no movement");
        };
    }

    private StoryStep told(StoryStep.Kind kind, String other, Map<String, String> values) {
        List<ModelItem> goods = life.books.goods(step);
        ModelItem first = goods.getFirst();
        boolean asCase = first.packed && (step.act() == Act.SHIP || step.act() == Act.RECEIVE);
        return new StoryStep(
                kind,
                life.batch(first),
                asCase ? List.of(life.sscc()) : life.codes(goods),
                other,
                values,
                first.addressee == Party.DEALER ? life.company.id(Party.DEALER) : "");
    }

    private static MovementCommand command(StoryStep told) {
        GoodsSelection goods = new GoodsSelection.Codes(told.labels());
        Optional<PlaceInput> where = Optional.of(new PlaceInput(TestPartner.REGION, ""));
        Optional<String> other = Optional.of(told.other()).filter(text -> !text.isEmpty());
        return switch (told.kind()) {
            case RELEASE -> new ReleaseGoodsCommand(goods, other, where);
            case PACK -> new PackGoodsCommand(goods, Optional.empty(), other, where);
            case SHIP -> new ShipGoodsCommand(goods, new PartyId(told.other()), where);
            case RECEIVE -> new ReceiveGoodsCommand(goods, where);
            case SELL -> new SellGoodsCommand(goods, where.orElseThrow());
            case RETURN -> new ReturnGoodsCommand(goods, where);
            default -> throw new IllegalArgumentException(told.kind() + " has no command here");
        };
    }

    private void callUseCase(Party party, MovementCommand command) {
        switch (life.company.as(
                party, () -> APPLICATION.the(MovementService.class).record(command))) {
            case RecordingResult.NotRecorded not -> errand.refuse(not.refusals().toString());
            case RecordingResult.Waiting waiting -> {
                errand.awaitFinal(life.company.client(party), waiting.outboxIds());
                correctBy(waiting.outboxIds());
            }
        }
    }

    private void post(ApiClient sender, StoryStep told, boolean withTime) {
        Body request = withTime ? told.command().and("at", time().toString()) : told.command();
        errand.post(sender, told.kind().resource, request)
                .map(Errand::submissions)
                .ifPresent(this::correctBy);
    }

    private void upload(ApiClient sender, StoryStep told) {
        JsonObject preview = sender.csv("imports?act=" + told.kind().act(), told.table(time()))
                .expect(201)
                .object();
        if (preview.getJsonArray("faults").isEmpty()) {
            errand.post(sender, "imports/" + preview.getString("id") + "/commits", Body.EMPTY)
                    .map(Errand::submissions)
                    .ifPresent(this::correctBy);
        } else {
            errand.refuse(preview.getJsonArray("faults").toString());
        }
    }

    private void correctBy(List<Long> submissions) {
        ApiClient sender = life.company.client(sender());
        life.correction = later -> submissions.forEach(id ->
                later.post(sender, "corrections", Body.of("submission", id).in(TestPartner.REGION)));
    }

    static void capture(Errand errand, ApiClient sender, Body event) {
        Reply accepted =
                sender.post("/epcis/capture", StoryStep.document(event)).expect(202);
        errand.then(() -> {
            JsonObject job = sender.read(accepted.header("Location"));
            if (job.getBoolean("running")) {
                throw new AssertionError("the capture does not end: " + job);
            } else if (job.getInt("waiting") > 0) {
                sender.send("POST", accepted.header("Location") + "/dismissals").expect(202);
                errand.refuse("waits: " + job.getJsonArray("warnings"));
            } else if (!job.getBoolean("success")) {
                errand.refuse(job.getJsonArray("errors").toString());
            }
        });
    }
}
