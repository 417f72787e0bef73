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
import java.nio.charset.StandardCharsets;
import java.util.List;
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
        String csv = content();
        if (csv.isEmpty()) {
            return shell.refuse(shell.say("products.no-file"));
        }
        problems = describing.dryRun(csv).stream().map(this::bad).toList();
        return problems.isEmpty()
                ? shell.go("products", "products.file-good")
                : shell.refuse(shell.say("products.file-bad", problems.size()));
    }

    public @Nullable String take() {
        String csv = content();
        if (csv.isEmpty()) {
            return shell.refuse(shell.say("products.no-file"));
        }
        DescribingProducts.Import outcome = describing.take(csv);
        if (outcome instanceof DescribingProducts.Faulty faulty) {
            problems = faulty.problems().stream().map(this::bad).toList();
            return shell.refuse(shell.say("products.file-bad", problems.size()));
        }
        int taken = ((DescribingProducts.Described) outcome).products();
        return taken == 0
                ? shell.go("products", "products.nothing-new")
                : shell.go("products", "products.taken", taken);
    }

    private String content() {
        if (file == null) {
            return "";
        }
        try (InputStream in = file.getInputStream()) {
            return new String(in.readNBytes(FILE_BYTES_MAX), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            return "";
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
