package com.jitrace.app.web.console.brand;

import com.jitrace.app.goods.catalogue.DescribingProducts;
import com.jitrace.app.goods.catalogue.Packs;
import com.jitrace.app.goods.catalogue.ProductDrafts;
import com.jitrace.app.goods.catalogue.RowProblem;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.Part;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Imports a catalogue file, and throws drafts away. */
@Named
@RequestScoped
public class ProductsPage {
    private static final int FILE_BYTES_MAX = 2 << 20;
    private final ProductDrafts drafts;
    private final DescribingProducts describing;
    private final Packs packs;
    private final Shell shell;
    private @Nullable Part file;
    private List<Bad> problems = List.of();

    @Inject
    ProductsPage(ProductDrafts drafts, DescribingProducts describing, Packs packs, Shell shell) {
        this.drafts = drafts;
        this.describing = describing;
        this.packs = packs;
        this.shell = shell;
    }

    /** A faulty row of the file, and what to do. */
    public record Bad(int row, String column, String value, String advice) {}

    public String discard(String gtin) {
        drafts.discard(gtin);
        return shell.go("products", "draft.discarded");
    }

    public @Nullable String check() {
        return withFile(describing::dryRun, products -> shell.say("products.file-good"));
    }

    public @Nullable String take() {
        return withFile(
                describing::take,
                products -> shell.say(products == 0 ? "products.nothing-new" : "products.taken", products));
    }

    private @Nullable String withFile(Function<byte[], DescribingProducts.Import> step, IntFunction<String> success) {
        byte[] bytes = content();
        if (bytes.length == 0) {
            return shell.refuse(shell.say("products.no-file"));
        }
        return switch (step.apply(bytes)) {
            case DescribingProducts.Faulty faulty -> {
                problems = faulty.problems().stream().map(this::bad).toList();
                yield shell.refuse(shell.say("products.file-bad", problems.size()));
            }
            case DescribingProducts.Described read ->
                shell.go(
                        "products",
                        "table.with-notes",
                        success.apply(read.products()),
                        read.notes().stream().map(note -> note.in(shell.text())).collect(Collectors.joining(" ")));
        };
    }

    private byte[] content() {
        if (file == null) {
            return new byte[0];
        }
        try (InputStream in = file.getInputStream()) {
            return in.readNBytes(FILE_BYTES_MAX);
        } catch (IOException unreadable) {
            return new byte[0];
        }
    }

    private Bad bad(RowProblem problem) {
        return new Bad(problem.row(), problem.column(), problem.value(), advice(problem));
    }

    private String advice(RowProblem problem) {
        if (shell.text().has(problem.code())) {
            return shell.say(problem.code(), problem.arguments().toArray());
        }
        return packs.advice(problem, shell.locale()).orElseGet(() -> shell.say("import.unknown-column"));
    }

    public List<Bad> problems() {
        return problems;
    }

    public @Nullable Part getFile() {
        return file;
    }

    public void setFile(@Nullable Part file) {
        this.file = file;
    }
}
