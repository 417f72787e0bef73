package com.jitrace.app.web.rest.lives;

import com.jitrace.app.supply.recall.RecallImpact;
import com.jitrace.app.web.rest.lives.ModelItem.Status;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;

/** Compares each place that shows goods with the books of a story. */
final class Audit {
    enum Place {
        VERDICT,
        ITEM_PAGE,
        STOCK_LISTS,
        LIST_OF_LOTS,
        RECALL_PREVIEW,
        RECALL_PAGE,
        TILL_LIST,
        TRACE_BACK,
        TRACE_FORWARD,
        EPCIS_QUERY,
        EXPORTED_SITE
    }

    private record Comparison(Object subject, Object inBooks, Object shown) {}

    private static final String WHICH_LOT = "a question which lot is meant";

    /** The warnings that leave a page blue. */
    private static final List<String> CALM_WARNINGS =
            List.of("is checking this item", "expired on", "no longer authorised");

    private final Company company;
    private final ApiClient admin;
    private final CompanyLists lists;

    Audit(Company company) {
        this.company = company;
        this.admin = company.brand.admin;
        this.lists = new CompanyLists(company);
    }

    /** The first disagreement in each of the places with these names. */
    Stream<Disagreement> of(Life life, Predicate<String> places) {
        return Stream.of(Place.values())
                .filter(place -> places.test(place.name()))
                .flatMap(place -> compare(life, place)
                        .filter(one -> !one.inBooks().equals(one.shown()))
                        .limit(1)
                        .map(one -> new Disagreement(
                                place.name(),
                                "for %s it shows %s, and the books say %s"
                                        .formatted(one.subject(), one.shown(), one.inBooks()))));
    }

    private Stream<Comparison> compare(Life life, Place place) {
        Books books = life.books;
        return switch (place) {
            case VERDICT -> each(books.items, item -> verdict(life, item));
            case ITEM_PAGE -> each(books.items(Audit::isOwnAndMade), item -> page(life, item));
            case STOCK_LISTS ->
                each(books.items, item -> new Comparison(item, stockRows(item), lists.stockRows(life.name(item))));
            case LIST_OF_LOTS -> books.ownLots.stream().map(lot -> listedLot(life, lot));
            case RECALL_PREVIEW -> previews(life);
            case RECALL_PAGE -> books.recalls.stream().map(recall -> recallPage(life, recall));
            case TILL_LIST ->
                each(
                        books.items(item -> books.isStopped(item) || !books.isFaulty(item)),
                        item -> new Comparison(
                                "the stop of " + item, books.isStopped(item), lists.tillStops(life.code(item))));
            case TRACE_BACK -> each(books.items(item -> !item.parts.isEmpty()), item -> traceBack(life, item));
            case TRACE_FORWARD -> Story.NUMBERS.stream().map(number -> traceForward(life, number));
            case EPCIS_QUERY ->
                each(books.items, item -> new Comparison(item, events(item), lists.events(life.epc(item))));
            case EXPORTED_SITE ->
                each(books.items, item -> new Comparison(item, answer(books, item), lists.exported(life.code(item))));
        };
    }

    private static Stream<Comparison> each(List<ModelItem> items, Function<ModelItem, Comparison> comparison) {
        return items.stream().map(comparison);
    }

    private static boolean isOwnAndMade(ModelItem item) {
        return item.kind().isOwn() && item.exists();
    }

    /** What a consumer must be told. */
    private static String answer(Books books, ModelItem item) {
        boolean unsold = item.status == Status.RELEASED;
        boolean warns = !item.exists()
                || books.isStopped(item)
                || books.isFaulty(item)
                || books.containing(List.of(item)).stream().anyMatch(motor -> motor.stolen)
                || (unsold && books.hasEnded(item.isUnderWay() ? item.addressee : item.holder));
        String state = switch (item.status) {
            case ISSUED -> "NOT_RELEASED";
            case CANCELLED -> "CANCELLED";
            case BUILT_IN -> "MISMATCH";
            case SOLD -> item.stolen ? "MISMATCH" : "SOLD";
            case RELEASED -> item.stolen || books.isExpired(item.lot()) ? "MISMATCH" : "OPEN";
        };
        return answer(books.isRecalled(item) ? "RECALLED" : state, warns);
    }

    static String answer(String state, boolean warns) {
        return state + (warns ? " with a warning" : " without a warning");
    }

    private static Comparison verdict(Life life, ModelItem item) {
        JsonObject verdict = life.batch(item).verdict(life.index(item));
        String lot = verdict.containsKey("lot") ? verdict.getJsonObject("lot").getString("label") : "";
        String test = verdict.containsKey("facts")
                ? Reply.rows(verdict, "facts").getFirst().getString("value")
                : "";
        return new Comparison(
                item,
                List.of(
                        answer(life.books, item),
                        "lot " + (item.kind().isOwn() ? life.label(item.number) : ""),
                        "test passed " + (item.tests.isEmpty() ? "" : item.hasFailedTest() ? "no" : "yes")),
                List.of(
                        answer(
                                verdict.getString("state"),
                                !verdict.getString("assessment").equals("CLEAR")),
                        "lot " + lot,
                        "test passed " + test));
    }

    private static Comparison page(Life life, ModelItem item) {
        Document page = Jsoup.parse(ApiClient.VISITOR
                .with("Accept", "text/html")
                .get("/c/" + life.code(item))
                .expect(200)
                .text());
        Element card = page.expectFirst("[data-testid=verdict]");
        boolean warns =
                !card.select(".red, .amber").isEmpty() || CALM_WARNINGS.stream().anyMatch(page.text()::contains);
        return new Comparison(
                item,
                List.of(answer(life.books, item), item.number),
                List.of(
                        answer(card.attr("data-state"), warns),
                        Story.NUMBERS.stream()
                                .filter(number -> page.text().contains(life.label(number)))
                                .reduce("", String::concat)));
    }

    private static List<String> stockRows(ModelItem item) {
        Stream<String> rows = item.isUnderWay()
                ? Stream.of(item.addressee + " incoming", item.holder + " underWay", item.formerAddressee + " underWay")
                : Stream.of(item.holder + " stock").filter(row -> item.isInStock());
        return rows.filter(row -> !row.startsWith(Party.DEALER.name()) && !row.startsWith(Party.NOBODY.name()))
                .sorted()
                .toList();
    }

    private Comparison listedLot(Life life, ModelItem.Lot lot) {
        List<ModelItem> items = life.books.items(item -> item.lot().equals(lot));
        long unsold =
                items.stream().filter(item -> item.status == Status.RELEASED).count();
        return new Comparison(
                lot,
                Optional.of(items.size() + " items, " + unsold + " unsold"),
                lists.lot(company.batch(lot.kind()).product(), life.label(lot.number()))
                        .map(row -> row.getInt("items") + " items, " + row.getInt("unsold") + " unsold"));
    }

    private Stream<Comparison> previews(Life life) {
        Books books = life.books;
        Stream<Comparison> lots = books.ownLots.stream()
                .map(lot -> preview(
                        lot,
                        books.items(item -> item.lot().equals(lot)),
                        Body.of("product", company.batch(lot.kind()).product()).and("lot", life.label(lot.number()))));
        Stream<Comparison> theCase = Stream.of(books.items(item -> item.wasPacked))
                .filter(packed -> !packed.isEmpty())
                .map(packed -> preview("the case", packed, Body.of("unit", life.caseForTheBrand)));
        Stream<Comparison> numbers = Story.NUMBERS.stream()
                .filter(number -> books.makersOf(number) == 1
                        && books.numbered(number).getFirst().kind().isOwn())
                .map(number -> preview("lot " + number, books.numbered(number), Body.of("lot", life.label(number))));
        return Stream.of(lots, numbers, theCase).flatMap(Function.identity());
    }

    private Comparison preview(Object subject, List<ModelItem> items, Body goods) {
        JsonObject reach = admin.post("recalls/simulations", goods).expect(200).object();
        List<String> shown = new ArrayList<>(Collections.nCopies(reach.getInt("onTheWay"), "under way"));
        JsonObject held = reach.getJsonObject("held");
        held.keySet().forEach(id -> shown.addAll(Collections.nCopies(held.getInt(id), "at " + company.party(id))));
        JsonObject sold = reach.getJsonObject("sold");
        sold.keySet().forEach(region -> shown.addAll(Collections.nCopies(sold.getInt(region), "SOLD")));
        return new Comparison(
                subject,
                sorted(items.stream().map(item -> item.isUnderWay() ? "under way" : whereabouts(item))),
                sorted(shown.stream()));
    }

    private Comparison recallPage(Life life, Books.Stop recall) {
        List<String> shown = new ArrayList<>();
        for (RecallImpact page : lists.recallPages(life.reason(recall.turn()))) {
            page.held().forEach((id, count) -> add(shown, count, "at " + company.party(id)));
            page.shipped()
                    .forEach((leg, count) -> add(
                            shown,
                            count,
                            "from " + company.party(leg.from().value()) + " to "
                                    + company.party(leg.to().value())));
            add(shown, page.soldItems(), "SOLD");
            add(shown, page.builtIn(), "BUILT_IN");
            add(shown, page.notReleased() + page.cancelled(), "not on the market");
        }
        return new Comparison(
                "the recall of turn " + recall.turn(),
                sorted(life.books.items(recall::covers).stream().map(Audit::whereabouts)),
                sorted(shown.stream()));
    }

    private static void add(List<String> rows, long count, String row) {
        rows.addAll(Collections.nCopies(Math.toIntExact(count), row));
    }

    private static String whereabouts(ModelItem item) {
        if (item.isUnderWay()) {
            return "from " + item.holder + " to " + item.addressee;
        }
        return item.isInStock() ? "at " + item.holder : item.status.name();
    }

    private Comparison traceBack(Life life, ModelItem motor) {
        Stream<String> shown = admin.get("trace/back?of=" + life.code(motor)).expect(200).rows("nodes").stream()
                .filter(node -> node.getInt("depth") == 1 && node.getBoolean("together"))
                .flatMap(node -> named(life, node).map(part -> part + " of lot " + node.getString("lot")));
        return new Comparison(
                motor,
                sorted(motor.parts.stream().map(part -> part + " of lot " + life.label(part.number))),
                sorted(shown));
    }

    private Comparison traceForward(Life life, String number) {
        Books books = life.books;
        List<ModelItem> lots = books.numbered(number);
        Object inBooks = books.makersOf(number) > 1
                ? WHICH_LOT
                : sorted(Stream.concat(lots.stream(), books.containing(lots).stream())
                        .map(String::valueOf));
        Reply trace = admin.get("trace/forward?of=" + life.label(number));
        Object shown = switch (trace.status()) {
            case 404 -> List.of();
            case 422 -> trace.problem(422).equals("SEVERAL_LOTS") ? WHICH_LOT : trace.text();
            default ->
                sorted(trace.expect(200).rows("nodes").stream()
                        .filter(node -> node.getBoolean("together"))
                        .flatMap(node -> named(life, node))
                        .distinct());
        };
        return new Comparison("lot " + number, inBooks, shown);
    }

    /** The items of a trace's stop, like 7F3KQ/0-2, by their names in the story. Those of other stories keep their real names. */
    private static Stream<String> named(Life life, JsonObject node) {
        String[] range = node.getString("items").split("[/-]", -1);
        return IntStream.rangeClosed(Integer.parseInt(range[1]), Integer.parseInt(range[range.length - 1]))
                .mapToObj(index -> range[0] + "/" + index)
                .map(name -> life.books.items(item -> life.name(item).equals(name)).stream()
                        .map(String::valueOf)
                        .findFirst()
                        .orElse(name));
    }

    private static List<String> events(ModelItem item) {
        List<String> events = new ArrayList<>();
        Map.of("commissioning", item.commissionings, "retail_selling", item.sales, "returned", item.returns)
                .forEach((event, count) -> add(events, count, event));
        return sorted(events.stream());
    }

    private static List<String> sorted(Stream<String> texts) {
        return texts.sorted().toList();
    }
}
