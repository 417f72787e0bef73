package com.jitrace.app.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The texts that scanners and people make of a label. */
public final class ScannedForms {
    private static final Path FORMS = Path.of(
            System.getProperty("jitrace.root"),
            "tenant-web/domain/src/test/resources/com/jitrace/app/goods/code/scanned-forms.txt");

    private ScannedForms() {}

    /** Each form of the label with this code and GTIN-14. */
    public static List<String> of(String code, String gtin) throws IOException {
        return Files.readAllLines(FORMS).stream()
                .filter(line -> !line.startsWith("#"))
                .map(form -> form.replace("{C}", code)
                        .replace("{G}", gtin)
                        .replace("{G13}", gtin.substring(1))
                        .replace("{lower}", code.toLowerCase(Locale.ROOT))
                        .replace("{grouped}", code.replaceAll(".{4}(?=.)", "$0 "))
                        .replace("{dashed}", code.replaceAll(".{5}(?=.)", "$0–"))
                        .replace(
                                "{wide}",
                                code.chars()
                                        .mapToObj(c -> Character.toString(c + 0xFEE0))
                                        .collect(Collectors.joining()))
                        .replace("{GS}", "\035")
                        .replace("{RS}", "\036")
                        .replace("{EOT}", "\004")
                        .replace("{CR}", "\r")
                        .replace("{NBSP}", "\u00A0")
                        .replace("{ZWSP}", "\u200B"))
                .toList();
    }

    public static List<String> everyNth(int n, String code, String gtin) throws IOException {
        List<String> all = of(code, gtin);
        return IntStream.range(0, all.size())
                .filter(index -> index % n == 0)
                .mapToObj(all::get)
                .toList();
    }
}
