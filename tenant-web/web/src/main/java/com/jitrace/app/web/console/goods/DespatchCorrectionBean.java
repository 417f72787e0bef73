package com.jitrace.app.web.console.goods;

import com.jitrace.app.goods.despatch.Despatch;
import com.jitrace.app.goods.despatch.DespatchAnnouncementService;
import com.jitrace.app.goods.despatch.DespatchCountService;
import com.jitrace.app.goods.movement.command.DespatchAdvice;
import com.jitrace.app.text.SpellingNormaliser;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Lets the sender correct the lines of a despatch, and the receiver take extra goods out of its count. */
@Named
@RequestScoped
public class DespatchCorrectionBean {
    /** The lot comes last, because it may have blanks and commas. */
    private static final Pattern LINE = Pattern.compile("([0-9]+)[\\s,;]+([0-9]{1,9})(?:[\\s,;]+(.*))?");

    private String lines = "";
    private final DespatchesPage page;
    private final DespatchAnnouncementService despatchAnnouncementService;
    private final DespatchCountService despatchCountService;
    private final ConsolePageContext consolePageContext;

    @Inject
    DespatchCorrectionBean(
            DespatchesPage page,
            DespatchAnnouncementService despatchAnnouncementService,
            DespatchCountService despatchCountService,
            ConsolePageContext consolePageContext) {
        this.page = page;
        this.despatchAnnouncementService = despatchAnnouncementService;
        this.despatchCountService = despatchCountService;
        this.consolePageContext = consolePageContext;
    }

    @PostConstruct
    void begin() {
        lines = page.chosen().stream()
                .flatMap(despatch -> despatch.lines().stream())
                .map(line -> (line.gtin() + " " + line.quantity() + " " + line.lot()).strip())
                .collect(Collectors.joining("\n"));
    }

    public @Nullable String save() {
        if (page.chosen().stream().noneMatch(Despatch::byUs)) {
            return consolePageContext.refuse(consolePageContext.say("despatch.none"));
        }
        Despatch despatch = page.chosen().getFirst();
        DespatchAdvice advice = new DespatchAdvice(
                despatch.number().isEmpty() ? despatch.name() : "",
                despatch.number(),
                lines.lines()
                        .filter(line -> !line.isBlank())
                        .map(DespatchCorrectionBean::read)
                        .toList());
        return switch (despatchAnnouncementService.announce(despatch.receiver(), advice)) {
            case DespatchAnnouncementService.Announced announced ->
                consolePageContext.go("despatches?id=" + announced.id(), "despatch.saved");
            case DespatchAnnouncementService.NotAnnounced not ->
                consolePageContext.refuseAt("lines", not.refusals().getFirst().sentence(consolePageContext.text()));
        };
    }

    /** The use case refuses an unreadable line by its number. */
    private static DespatchAdvice.AdviceLine read(String typed) {
        Matcher line = LINE.matcher(SpellingNormaliser.plain(typed));
        return line.matches()
                ? new DespatchAdvice.AdviceLine(
                        line.group(1), Objects.requireNonNullElse(line.group(3), ""), Integer.parseInt(line.group(2)))
                : new DespatchAdvice.AdviceLine(typed, "", 0);
    }

    public @Nullable String removeSurplus(String id) {
        return despatchCountService.removeSurplus(id)
                ? consolePageContext.go("despatches?id=" + id, "despatch.saved")
                : consolePageContext.refuse(consolePageContext.say("despatch.none"));
    }

    public String getLines() {
        return lines;
    }

    public void setLines(@Nullable String lines) {
        this.lines = lines == null ? "" : lines;
    }
}
