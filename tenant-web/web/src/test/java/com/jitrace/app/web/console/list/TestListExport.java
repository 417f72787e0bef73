package com.jitrace.app.web.console.list;

import java.io.UncheckedIOException;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.console.layout.Shell;
import com.jitrace.app.table.SheetFormat;
import java.nio.file.Path;
import com.jitrace.app.organisation.listing.ListQuery;
import java.io.IOException;
import com.jitrace.app.web.console.layout.Here;
import java.nio.file.Files;
import com.jitrace.app.insight.export.ExportingLists;
import java.net.URI;
import java.io.ByteArrayOutputStream;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.jsoup.parser.Parser;
import com.jitrace.app.text.Language;

/** Exports a list of the console as its job does: with the columns of its facelet, from the page's own beans. */
public final class TestListExport {
    private static final Path PAGES = Path.of("src/main/webapp");

    private TestListExport() {}

    /** Call it as a signed-in user. */
    public static byte[] of(String facelet, String id, Language language, SheetFormat format) {
        TestApplication application = TestApplication.running();
        application.the(Here.class).assume(URI.create("/console/home.xhtml"));
        application.the(Shell.class).assume(language);
        try {
            Element page = Jsoup.parse(Files.readString(PAGES.resolve(facelet)), "", Parser.xmlParser());
            ListReader reader = application
                    .the(DeclaredLists.class)
                    .reader(page.select("j|list#" + id).getFirst());
            ListQuery query = new ListAddress(application.the(Here.class), "").query();
            ByteArrayOutputStream file = new ByteArrayOutputStream();
            reader.export(
                    file,
                    format,
                    reader.columns().stream().map(ColumnValue::name).toList(),
                    reader.read(query.upTo(ExportingLists.ROWS_MAX)).rows().stream());
            return file.toByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
