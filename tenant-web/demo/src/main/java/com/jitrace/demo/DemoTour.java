package com.jitrace.demo;

import com.jitrace.app.goods.code.QrLabel;
import com.jitrace.app.start.DemoSettings;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the page of the demo shows; examples that are not made yet are left out. */
public final class DemoTour {
    static final String PACK = "battery";
    private static final int STORIES = 3;

    /**
     * @param id the key of its text is {@code tour.<id>}
     * @param page the consumer's, or "" if the step has a sign-in
     * @param codes to be copied, one in a line; or ""
     */
    public record Step(String id, String page, String codes, Optional<Door> door) {

        public String pageIn(Language language) {
            return page.replaceFirst("(#|$)", (page.contains("?") ? "&" : "?") + "lang=" + language.tag() + "$1");
        }
    }

    /** @param id the key of its title is {@code tour.<id>} */
    public record Story(String id, List<Step> steps) {}

    /** A sign-in that leads to a page of the console. */
    public record Door(String role, String user, String password, String page) {}

    /** @param picture a data URL */
    public record Sample(String state, String page, String picture) {}

    private final DemoFile demo;
    private final DemoStories stories;
    private final DemoSettings settings;
    private final String address;

    /** @param address of this installation, without a slash at the end */
    DemoTour(DemoSettings settings, String address) {
        this.address = address;
        this.demo = new DemoFile(settings.file(), "");
        this.stories = new DemoStories(demo);
        this.settings = settings;
    }

    /** The key of the text that says why stories are missing; empty if all are there. */
    public Optional<String> whyIncomplete() {
        if (stories(Language.ENGLISH).size() == STORIES && !demo.cities.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(demo.items.isEmpty() || settings.parts() ? "tour.waiting" : "tour.without-parts");
    }

    /** A bottle, a part and an own rule. */
    public List<Story> stories(Language language) {
        return Stream.of(bottles(language).findFirst(), stories.part(), stories.ownRule())
                .flatMap(Optional::stream)
                .toList();
    }

    /** The other bottle, and the short examples. */
    public List<Story> examples(Language language) {
        return Stream.concat(bottles(language).skip(1), stories.examples()).toList();
    }

    private Stream<Story> bottles(Language language) {
        return (language.equals(Language.CHINESE)
                        ? Stream.of(stories.baijiu(), stories.wine())
                        : Stream.of(stories.wine(), stories.baijiu()))
                .flatMap(Optional::stream);
    }

    public List<Sample> samples() {
        return demo.items.stream()
                .map(item -> new Sample(item.state(), DemoStories.path(item.url()), picture(item)))
                .toList();
    }

    public List<Door> doors() {
        return demo.signIns.stream()
                .flatMap(one -> stories.door(one.role(), "home.xhtml").stream())
                .toList();
    }

    /** The shell commands that admit an auditor for a day, and replay the chain with its token. */
    public String auditCommands() {
        String home =
                String.valueOf(settings.file().toAbsolutePath().getParent()).replace("'", "'\\''");
        return """
                TOKEN=$(java -jar chain.jar auditors '%s' admit visitor 1)
                JITRACE_CHAIN_TOKENS=%s=$TOKEN java -jar chain.jar verify %2$s""".formatted(home, address);
    }

    private static String picture(DemoFile.Item item) {
        String svg = QrLabel.svg(item.url(), item.gtin(), item.serial());
        return "data:image/svg+xml;base64," + Base64.getEncoder().encodeToString(svg.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the application's texts together with those of the tour. */
    static Texts textsIn(Language language) {
        return Texts.in(language).with("com.jitrace.demo.tour", DemoTour.class.getClassLoader());
    }
}
