package com.jitrace.spi.packfile;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.spi.Circumstances;
import com.jitrace.spi.ItemContext;
import com.jitrace.spi.PackTexts;
import com.jitrace.spi.ProcessStep;
import com.jitrace.spi.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** One item under a sound pack file. In the JSON of these tests, a backtick stands for a quotation mark. */
final class TestItem {
    static final Instant START = Instant.parse("2027-03-01T09:00:00Z");
    static final String BRAND = "brand";

    final FilePack pack;
    Map<String, String> product = Map.of();
    Optional<ItemContext.Lot> lot = Optional.empty();
    Set<ItemContext.Flag> flags = Set.of();
    Circumstances circumstances = Circumstances.NONE;
    Instant now = START;
    String by = BRAND;
    String to = "dealer";
    String region = "";
    private final List<ProcessStep> steps = new ArrayList<>();

    TestItem(PackFile file) {
        assertThat(PackFileValidator.faults(file, PackFileValidator.Author.BRAND))
                .isEmpty();
        this.pack = new FilePack("x", "1", file);
    }

    /** @param members all but the format */
    static PackFile file(String members) {
        return PackFileReader.readTrusted(json(members));
    }

    static String json(String members) {
        return ("{`format`:1," + members + "}").replace('`', '"');
    }

    static PackFile pumps() throws IOException {
        return PackFileReader.readTrusted(
                Files.readString(Path.of("src/test/resources/com/jitrace/spi/packfile/pumps.json")));
    }

    TestItem record(String name, Map<String, String> values) {
        steps.add(step(name, values));
        return this;
    }

    TestItem record(String name) {
        return record(name, Map.of());
    }

    /** Each finding as its severity and code. */
    List<String> check(String name) {
        return pack.checkStep(step(name, Map.of()), context(), circumstances).stream()
                .map(finding -> finding.severity() + " " + finding.text().key())
                .toList();
    }

    List<String> sentences(String name, Locale language) {
        PackTexts texts = PackTexts.of("", pack.texts(language), language);
        return pack.checkStep(step(name, Map.of()), context(), circumstances).stream()
                .map(finding -> texts.say(finding.text()))
                .toList();
    }

    ProcessStep step(String name, Map<String, String> values) {
        return new ProcessStep(
                name,
                now,
                region,
                "",
                party(by),
                name.equals("ship") ? Optional.of(party(to)) : Optional.empty(),
                new Values(values));
    }

    ItemContext context() {
        return new ItemContext(
                new ItemContext.Product("09520123456788", "Pump", new Values(product)),
                lot,
                ItemContext.Status.RELEASED,
                flags,
                steps,
                Map.of(),
                Values.NONE,
                now,
                LocalDate.ofInstant(now, ZoneOffset.UTC));
    }

    private static ProcessStep.Party party(String id) {
        return new ProcessStep.Party(id, "", id.equals(BRAND));
    }
}
