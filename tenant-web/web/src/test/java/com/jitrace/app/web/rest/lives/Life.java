package com.jitrace.app.web.rest.lives;

import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestPartner;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Some items that go their way by chance. Each step is sent to the product, and written into the model. */
final class Life {
    enum Step {
        PACK,
        SHIP,
        SHIP_CASE,
        MOVE,
        RECEIVE,
        RECEIVE_CASE,
        SELL,
        RETURN,
        CORRECT,
        TAKE_PART_OUT,
        BUILD_PART_IN
    }

    /** A request that was accepted. */
    record Sent(Step step, ApiClient by, Reply reply) {}

    private record Correctable(Sent sent, Runnable undo) {}

    final List<ModelItem> items;
    private final RandomGenerator random;
    private final String brand;
    private final Map<String, ApiClient> parties;
    private Optional<String> sparePart;
    private Optional<Correctable> last = Optional.empty();

    /** @param parties those that are authorised at the time of a step, with the brand */
    Life(
            List<ModelItem> items,
            String sparePart,
            RandomGenerator random,
            String brand,
            Map<String, ApiClient> parties) {
        this.items = items;
        this.sparePart = Optional.of(sparePart);
        this.random = random;
        this.brand = brand;
        this.parties = parties;
    }

    /** Takes one of the steps that are possible. */
    Optional<Sent> step() {
        List<Step> steps = new ArrayList<>(List.of(Step.values()));
        Collections.shuffle(steps, random);
        Optional<Correctable> before = last;
        last = Optional.empty();
        for (Step step : steps) {
            Optional<Sent> sent = step == Step.CORRECT ? before.map(this::correct) : take(step);
            if (sent.isPresent()) {
                return sent;
            }
        }
        return Optional.empty();
    }

    /** The brand orders all that a partner holds or expects to another party. */
    void partnerEnds(String partner, String stockTo) {
        last = Optional.empty();
        items.stream()
                .filter(item -> item.addressee.equals(partner) || (item.isInStock() && item.holder.equals(partner)))
                .forEach(item -> item.addressee = stockTo);
    }

    private Optional<Sent> take(Step step) {
        List<ModelItem> goods =
                together(items.stream().filter(item -> fits(step, item)).toList());
        if (goods.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                switch (step) {
                    case PACK -> pack(goods);
                    case SHIP, SHIP_CASE -> ship(step, goods);
                    case MOVE -> send(step, goods.getFirst().holder, "transfers", named(goods));
                    case RECEIVE, RECEIVE_CASE -> receive(step, goods);
                    case SELL -> sell(goods);
                    case RETURN -> takeBack(goods);
                    case TAKE_PART_OUT, BUILD_PART_IN -> repair(step, goods.getFirst());
                    case CORRECT -> throw new IllegalArgumentException("a correction names no goods");
                });
    }

    private boolean fits(Step step, ModelItem item) {
        return switch (step) {
            case PACK -> item.isInStock() && items.stream().allMatch(any -> any.box.isEmpty());
            case SHIP, MOVE -> item.isInStock() && !item.packed;
            case SHIP_CASE -> item.isInStock() && item.packed;
            case RECEIVE -> item.isUnderWay() && !item.packed;
            case RECEIVE_CASE -> item.isUnderWay() && item.packed;
            case SELL -> item.isInStock();
            case RETURN -> item.sold && parties.containsKey(item.holder) && !isBeingRepaired(item);
            case TAKE_PART_OUT -> item.sold && !item.part.isEmpty() && sparePart.isPresent();
            case BUILD_PART_IN -> isBeingRepaired(item);
            case CORRECT -> false;
        };
    }

    private boolean isBeingRepaired(ModelItem item) {
        return item.equals(items.getFirst()) && item.part.isEmpty();
    }

    /** One of the items, and by chance others that are in the same place. */
    private List<ModelItem> together(List<ModelItem> possible) {
        if (possible.isEmpty()) {
            return possible;
        }
        ModelItem one = possible.get(random.nextInt(possible.size()));
        return possible.stream()
                .filter(item -> item.holder.equals(one.holder) && item.addressee.equals(one.addressee))
                .filter(item -> item.equals(one) || random.nextBoolean())
                .toList();
    }

    private Sent pack(List<ModelItem> goods) {
        Sent sent = send(Step.PACK, goods.getFirst().holder, "packings", named(goods));
        for (ModelItem item : goods) {
            item.box = sent.reply().object().getString("unit");
            item.packed = true;
        }
        return sent;
    }

    private Sent ship(Step step, List<ModelItem> some) {
        String from = some.getFirst().holder;
        List<String> others =
                parties.keySet().stream().filter(party -> !party.equals(from)).toList();
        String to = others.get(random.nextInt(others.size()));
        List<ModelItem> goods = withTheirCase(some);
        Sent sent = send(step, from, "shipments", namedWithTheirCase(goods).and("to", to));
        goods.forEach(item -> item.addressee = to);
        last = Optional.of(new Correctable(sent, () -> goods.forEach(item -> item.addressee = "")));
        return sent;
    }

    private Sent receive(Step step, List<ModelItem> some) {
        String by = some.getFirst().addressee;
        for (ModelItem item : withTheirCase(some)) {
            item.holder = by;
            item.addressee = "";
        }
        return send(step, by, "receipts", namedWithTheirCase(some));
    }

    private Sent sell(List<ModelItem> goods) {
        Sent sent = send(Step.SELL, goods.getFirst().holder, "sales", named(goods));
        for (ModelItem item : goods) {
            item.sold = true;
            item.packed = false;
        }
        last = Optional.of(new Correctable(sent, () -> goods.forEach(item -> item.sold = false)));
        return sent;
    }

    private Sent takeBack(List<ModelItem> goods) {
        goods.forEach(item -> item.sold = false);
        return send(Step.RETURN, goods.getFirst().holder, "returns", named(goods));
    }

    private Sent correct(Correctable mistake) {
        mistake.undo().run();
        ApiClient by = mistake.sent().by();
        Body request = Body.of(
                "submission",
                mistake.sent().reply().object().getJsonArray("submissions").getFirst());
        return new Sent(
                Step.CORRECT,
                by,
                by.post("corrections", request.in(TestPartner.REGION)).expect(202));
    }

    private Sent repair(Step step, ModelItem item) {
        Body bench = Body.of("item", item.code());
        if (step == Step.TAKE_PART_OUT) {
            Body removal = bench.and("parts", List.of(item.part));
            item.part = "";
            return send(step, brand, "assemblies/removals", removal);
        }
        item.part = sparePart.orElseThrow();
        sparePart = Optional.empty();
        return send(step, brand, "assemblies", bench.and("parts", List.of(item.part)));
    }

    private List<ModelItem> withTheirCase(List<ModelItem> goods) {
        return goods.getFirst().packed
                ? items.stream().filter(item -> item.packed).toList()
                : goods;
    }

    private static Body namedWithTheirCase(List<ModelItem> goods) {
        return goods.getFirst().packed ? Body.of("unit", goods.getFirst().box) : named(goods);
    }

    private static Body named(List<ModelItem> goods) {
        return Body.of("codes", goods.stream().map(ModelItem::code).toList());
    }

    private Sent send(Step step, String party, String path, Body request) {
        ApiClient by = Objects.requireNonNull(parties.get(party), party);
        return new Sent(step, by, by.post(path, request.in(TestPartner.REGION)).expect(202));
    }
}
