package com.jitrace.acceptance;

import com.jitrace.acceptance.load.Question;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The data on which one version's verdicts and sales are measured. {@code -Djitrace.load.data} names a folder that keeps them for a day's runs. */
record MeasuredData(Path folder) {
    static final int STORED_SALES = Integer.getInteger("jitrace.load.stored", 1_000_000);

    private static final int SPARE_ITEMS = 500_000;
    private static final String QUESTIONS = "questions";
    private static final String STOCK = "stock";

    static MeasuredData of(Path version) throws IOException {
        String kept = System.getProperty("jitrace.load.data");
        Path folder = kept == null
                ? Running.newHome("data")
                : Files.createDirectories(Path.of(kept).resolve(version.getFileName()));
        if (Files.notExists(folder.resolve(STOCK))) {
            try (MeasuredProduct product = new MeasuredProduct(folder, version)) {
                IssuedCodes issued = new IssuedCodes(product.url());
                Files.write(
                        folder.resolve(QUESTIONS),
                        new ScannedCatalogue(issued, product.url())
                                .questions().stream().map(Question::line).toList());
                Files.write(folder.resolve(STOCK), issued.inStock(STORED_SALES + SPARE_ITEMS));
            }
        }
        return new MeasuredData(folder);
    }

    Path newHome() throws IOException {
        Path home = Running.newHome("load");
        DemoTemplate.copy(folder, home);
        return home;
    }

    Path questions() {
        return folder.resolve(QUESTIONS);
    }

    /** The distributor's unsold codes, in the order of their batches and numbers. */
    List<String> stock() throws IOException {
        return Files.readAllLines(folder.resolve(STOCK));
    }
}
