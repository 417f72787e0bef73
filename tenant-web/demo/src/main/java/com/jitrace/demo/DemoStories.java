package com.jitrace.demo;

import com.jitrace.app.goods.code.HiddenCodeUrl;
import com.jitrace.demo.DemoTour.Door;
import com.jitrace.demo.DemoTour.Step;
import com.jitrace.demo.DemoTour.Story;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds the tour's stories from the demo's file. A story is empty until the file has the data of all its steps. */
final class DemoStories {

    private static final String WINERY = "brand-admin";

    private final DemoFile demo;

    DemoStories(DemoFile demo) {
        this.demo = demo;
    }

    Optional<Story> wine() {
        return story(
                "wine",
                List.of(
                        signIn("bottle.licence", WINERY, "licence.xhtml"),
                        item("MATCH").map(bottle -> link("bottle.scan", bottle.url())),
                        item("SOLD").map(bottle -> link("wine.own", cap(bottle))),
                        Optional.of(link("bottle.hand-on", "/m/#items")),
                        item("REPEATED").map(bottle -> link("bottle.copy", bottle.url())),
                        item("MISMATCH").map(bottle -> link("wine.diverted", bottle.url())),
                        signIn("bottle.alerts", WINERY, "alerts.xhtml")));
    }

    Optional<Story> baijiu() {
        return story(
                "baijiu",
                List.of(
                        signIn("bottle.licence", DemoDistillery.ADMIN, "licence.xhtml"),
                        item(DemoDistillery.IN_SHOP).map(bottle -> link("bottle.scan", bottle.url())),
                        item(DemoDistillery.IN_SHOP).map(bottle -> link("baijiu.own", cap(bottle))),
                        Optional.of(link("bottle.hand-on", "/m/#items")),
                        item(DemoDistillery.COPIED).map(bottle -> link("bottle.copy", bottle.url())),
                        item(DemoDistillery.DIVERTED).map(bottle -> link("baijiu.diverted", bottle.url())),
                        signIn("bottle.alerts", DemoDistillery.ADMIN, "alerts.xhtml")));
    }

    Optional<Story> part() {
        return demo.part("TO_ASSEMBLE").flatMap(magnum -> {
            // the file lists the bottles before the corks
            String cork = codes("ARRIVING").getLast();
            String bottle = codes("IN_STOCK").getFirst();
            return story(
                    "part",
                    List.of(
                            signIn("part.supplier", "supplier", "trace.xhtml?way=back&of=" + cork),
                            signIn("part.gate", "brand-clerk", "receive.xhtml", cork),
                            signIn("part.assemble", WINERY, "assemble.xhtml", magnum.serial(), bottle, cork),
                            signIn("part.back", WINERY, "trace.xhtml?way=back&of=" + magnum.serial())));
        });
    }

    Optional<Story> ownRule() {
        return demo.part(DemoPumps.UNTESTED)
                .flatMap(pump -> story(
                        "rule",
                        List.of(
                                signIn("rule.read", DemoPacks.ADMIN, "rules.xhtml"),
                                signIn("rule.refused", DemoPacks.ADMIN, "goods.xhtml", pump.serial()),
                                signIn("rule.test", DemoPacks.ADMIN, "steps.xhtml?step=x.test", pump.serial()),
                                signIn("rule.shipped", DemoPacks.ADMIN, "goods.xhtml", pump.serial()))));
    }

    Stream<Story> examples() {
        Optional<DemoFile.ExampleItem> battery = demo.packs.stream()
                .filter(item -> item.pack().equals(DemoTour.PACK))
                .findFirst();
        return Stream.of(
                        example("recall", item("RECALLED").map(DemoFile.Item::url), WINERY, "recalls"),
                        example(
                                "gifts",
                                item(DemoDistillery.GIFT).map(DemoFile.Item::url),
                                DemoDistillery.ADMIN,
                                "flows"),
                        example("cell", DemoTiers.affectedBike(demo).map(DemoFile.Part::url), "bikes-admin", "quality"),
                        example(
                                "passport",
                                battery.map(item -> "/passport" + path(item.url())),
                                DemoPacks.ADMIN,
                                "passports"))
                .flatMap(Optional::stream);
    }

    /** What a consumer sees, and then the brand. */
    private Optional<Story> example(String id, Optional<String> url, String role, String page) {
        return story(
                id, List.of(url.map(known -> link(id + ".page", known)), signIn(id + ".brand", role, page + ".xhtml")));
    }

    private static Optional<Story> story(String id, List<Optional<Step>> steps) {
        return steps.stream().allMatch(Optional::isPresent)
                ? Optional.of(
                        new Story(id, steps.stream().map(Optional::orElseThrow).toList()))
                : Optional.empty();
    }

    private static Step link(String id, String url) {
        return new Step(id, path(url), "", Optional.empty());
    }

    private Optional<Step> signIn(String id, String role, String page, String... codes) {
        return door(role, page).map(door -> new Step(id, "", String.join("\n", codes), Optional.of(door)));
    }

    Optional<Door> door(String role, String page) {
        return demo.signIn(role).map(one -> new Door(role, one.user(), one.password(), "/console/" + page));
    }

    private Optional<DemoFile.Item> item(String state) {
        return Stream.concat(demo.items.stream(), demo.cities.stream())
                .filter(item -> item.state().equals(state))
                .findFirst();
    }

    private List<String> codes(String state) {
        return demo.parts.stream()
                .filter(part -> part.state().equals(state))
                .map(DemoFile.Part::serial)
                .toList();
    }

    private static String cap(DemoFile.Item bottle) {
        return HiddenCodeUrl.PATH + bottle.serial() + bottle.claimCode();
    }

    /** The port may have changed since the demo was made. */
    static String path(String url) {
        return url.replaceFirst("^https?://[^/]+", "");
    }
}
