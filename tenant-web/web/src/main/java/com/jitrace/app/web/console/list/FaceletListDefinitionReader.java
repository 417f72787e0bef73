package com.jitrace.app.web.console.list;

import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.annotation.Priority;
import jakarta.el.ELResolver;
import jakarta.el.ExpressionFactory;
import jakarta.el.StandardELContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Inject;
import jakarta.servlet.ServletContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.jsoup.parser.Parser;
import org.jspecify.annotations.Nullable;

/** Reads a list from its facelet, for a job, which has no view. So the columns are declared once, and no expression comes from the database. */
@ApplicationScoped
class FaceletListDefinitionReader {
    private volatile @Nullable ServletContext pages;
    private final BeanManager beans;
    private final ConsolePageContext consolePageContext;

    @Inject
    FaceletListDefinitionReader(BeanManager beans, ConsolePageContext consolePageContext) {
        this.beans = beans;
        this.consolePageContext = consolePageContext;
    }

    /** Before the jobs start; their threads cannot have the context injected. */
    void remember(@Observes @Priority(0) @Initialized(ApplicationScoped.class) ServletContext context) {
        pages = context;
    }

    /** The element {@code j:list} in this page or in a file that it includes. */
    Optional<Element> find(String path, String id) {
        try (InputStream file = Objects.requireNonNull(pages).getResourceAsStream(path)) {
            if (file == null) {
                return Optional.empty();
            }
            Element page = Jsoup.parse(file, "UTF-8", "", Parser.xmlParser());
            return Stream.concat(
                            page.select("j|list").stream()
                                    .filter(list -> list.id().equals(id)),
                            page.select("ui|include").stream().flatMap(part -> find(part.attr("src"), id).stream()))
                    .findFirst();
        } catch (IOException e) {
            throw new UncheckedIOException(path + " cannot be read", e);
        }
    }

    ListReader reader(Element list) {
        return reader(list, beans.getELResolver(), consolePageContext);
    }

    static ListReader reader(Element list, ELResolver namedBeans, ConsolePageContext consolePageContext) {
        ExpressionFactory factory = ExpressionFactory.newInstance();
        StandardELContext context = new StandardELContext(factory);
        context.addELResolver(namedBeans);
        Function<String, Object> evaluated = text ->
                factory.createValueExpression(context, text, Object.class).getValue(context);
        List<ColumnValue> columns = list.select("j|column[value]").stream()
                .filter(column ->
                        !column.hasAttr("rendered") || Boolean.TRUE.equals(evaluated.apply(column.attr("rendered"))))
                .map(column -> new ColumnValue(
                        column.attr("name"),
                        consolePageContext.say(
                                evaluated.apply(column.attr("title")).toString()),
                        ColumnValue.Type.named(column.attr("type")),
                        factory.createValueExpression(context, column.attr("value"), Object.class)))
                .toList();
        return new ListReader(
                context,
                evaluated.apply(list.attr("rows")),
                columns,
                consolePageContext.locale(),
                consolePageContext.zone());
    }
}
