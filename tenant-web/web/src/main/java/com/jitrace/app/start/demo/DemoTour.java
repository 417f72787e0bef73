package com.jitrace.app.start.demo;

import com.jitrace.app.goods.code.QrLabel;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the page of the demo shows; examples that are not made yet are left out. */
public final class DemoTour {
    static final String PACK = "battery";

    /**
     * @param page the consumer's, or ""
     * @param code to be typed, or ""
     */
    public record Story(String id, String page, String code, Optional<Door> door) {}

    /** A sign-in that leads to a page of the console. */
    public record Door(String role, String user, String password, String page) {}

    /** @param picture a data URL */
    public record Sample(String state, String page, String picture) {}

    private final DemoFile demo;
    private final DemoFileLocation place;
    private final String address;

    /** @param address of this installation, without a slash at the end */
    DemoTour(DemoFileLocation place, String address) {
        this.address = address;
        this.demo = new DemoFile(place.file(), "");
        this.place = place;
    }

    /** The key of the text that says why stories are missing; empty if all are there. */
    public Optional<String> whyIncomplete() {
        if (everyStory().allMatch(Optional::isPresent)) {
            return Optional.empty();
        }
        return Optional.of(demo.items.isEmpty() || place.parts() ? "tour.waiting" : "tour.without-parts");
    }

    public List<Story> stories() {
        return everyStory().flatMap(Optional::stream).toList();
    }

    private Stream<Optional<Story>> everyStory() {
        return Stream.of(
                ofBrand("copy", "REPEATED", "alerts"),
                ofBrand("diversion", "MISMATCH", "flows"),
                ofDistillery("cities", DemoDistillery.DIVERTED, "flows"),
                ofDistillery("gifts", DemoDistillery.GIFT, "alerts"),
                ofBrand("recall", "RECALLED", "recalls"),
                item("SOLD").map(item -> new Story("owner", path(item.url()), item.claimCode(), Optional.empty())),
                DemoTiers.affectedBike(demo)
                        .map(part -> new Story("part", path(part.url()), "", door("bikes-admin", "quality"))),
                demo.packs.stream()
                        .filter(item -> item.pack().equals(PACK))
                        .findFirst()
                        .map(item -> new Story(
                                "passport", "/passport" + path(item.url()), "", door("packs-admin", "passports"))));
    }

    private Optional<Story> ofBrand(String id, String state, String page) {
        return item(state).map(item -> new Story(id, path(item.url()), "", door("brand-admin", page)));
    }

    private Optional<Story> ofDistillery(String id, String state, String page) {
        return demo.cities.stream()
                .filter(item -> item.state().equals(state))
                .findFirst()
                .map(item -> new Story(id, path(item.url()), "", door(DemoDistillery.ADMIN, page)));
    }

    public List<Sample> samples() {
        return demo.items.stream()
                .map(item -> new Sample(item.state(), path(item.url()), picture(item)))
                .toList();
    }

    public List<Door> doors() {
        return demo.signIns.stream()
                .flatMap(one -> door(one.role(), "home").stream())
                .toList();
    }

    /** The shell commands that admit an auditor for a day, and replay the chain with its token. */
    public String auditCommands() {
        String home = String.valueOf(place.file().toAbsolutePath().getParent()).replace("'", "'\\''");
        return """
                TOKEN=$(java -jar chain.jar auditors '%s' admit visitor 1)
                JITRACE_CHAIN_TOKENS=%s=$TOKEN java -jar chain.jar verify %2$s""".formatted(home, address);
    }

    private Optional<DemoFile.Item> item(String state) {
        return demo.items.stream().filter(item -> item.state().equals(state)).findFirst();
    }

    private Optional<Door> door(String role, String page) {
        return demo.signIn(role).map(one -> new Door(role, one.user(), one.password(), "/console/" + page + ".xhtml"));
    }

    private static String picture(DemoFile.Item item) {
        String svg = QrLabel.svg(item.url(), item.gtin(), item.serial());
        return "data:image/svg+xml;base64," + Base64.getEncoder().encodeToString(svg.getBytes(StandardCharsets.UTF_8));
    }

    /** The port may have changed since the demo was made. */
    private static String path(String url) {
        return url.replaceFirst("^https?://[^/]+", "");
    }
}
