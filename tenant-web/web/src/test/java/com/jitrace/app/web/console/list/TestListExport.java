package com.jitrace.app.web.console.list;

import com.jitrace.app.insight.export.ListExportService;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.table.SpreadsheetOutputFormat;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.testing.ApiClient;
import jakarta.el.BeanNameELResolver;
import jakarta.el.BeanNameResolver;
import jakarta.enterprise.inject.spi.BeanManager;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.jsoup.parser.Parser;

/** Exports a list of the console as its job does: with the columns of its facelet, from the page's own beans. */
public final class TestListExport {
    private static final Path PAGES = Path.of("src/main/webapp");

    /** Outside a server, Weld has no resolver of its own. */
    private static final class NamedBeans extends BeanNameResolver {
        private final BeanManager beans;

        NamedBeans(BeanManager beans) {
            this.beans = beans;
        }

        @Override
        public boolean isNameResolved(String name) {
            return !beans.getBeans(name).isEmpty();
        }

        @Override
        public Object getBean(String name) {
            return TestApplication.running()
                    .the(beans.resolve(beans.getBeans(name)).getBeanClass());
        }
    }

    private TestListExport() {}

    /** Call it as a signed-in user. */
    public static byte[] of(String facelet, String id, Language language, SpreadsheetOutputFormat format) {
        TestApplication application = TestApplication.running();
        // the pages read the settings of the web, which get their port when the site starts
        ApiClient.VISITOR.get("/started.txt");
        application.the(PageAddress.class).assume(URI.create("/console/home.xhtml"));
        application.the(ConsolePageContext.class).assume(language);
        try {
            Element page = Jsoup.parse(Files.readString(PAGES.resolve(facelet)), "", Parser.xmlParser());
            ListReader reader = FaceletListDefinitionReader.reader(
                    page.select("j|list#" + id).getFirst(),
                    new BeanNameELResolver(new NamedBeans(application.the(BeanManager.class))),
                    application.the(ConsolePageContext.class));
            ListQuery query = new ListUrlState(application.the(PageAddress.class), "").query();
            ByteArrayOutputStream file = new ByteArrayOutputStream();
            reader.export(
                    file,
                    format,
                    reader.columns().stream().map(ColumnValue::name).toList(),
                    reader.read(query.upTo(ListExportService.ROWS_MAX)).rows().stream());
            return file.toByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
