package com.jitrace.app.web.console.catalogue;

import com.jitrace.app.goods.catalogue.CorrectingCatalogue;
import com.jitrace.app.goods.catalogue.DescribingProducts;
import com.jitrace.app.goods.catalogue.ProductDrafts;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.Part;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** Imports a catalogue file, and throws drafts away. */
@Named
@RequestScoped
public class ProductsPage {
    private static final int FILE_BYTES_MAX = 2 << 20;
    private final ProductDrafts drafts;
    private final DescribingProducts describing;
    private final CorrectingCatalogue correcting;
    private final Shell shell;
    private @Nullable Part file;

    @Inject
    ProductsPage(ProductDrafts drafts, DescribingProducts describing, CorrectingCatalogue correcting, Shell shell) {
        this.drafts = drafts;
        this.describing = describing;
        this.correcting = correcting;
        this.shell = shell;
    }

    public String discard(String gtin) {
        drafts.discard(gtin);
        return shell.go("products", "draft.discarded");
    }

    public @Nullable String check() {
        byte[] bytes = content();
        if (bytes.length == 0) {
            return shell.refuse(shell.say("products.no-file"));
        }
        return switch (correcting.keep(bytes)) {
            case CorrectingCatalogue.Kept kept -> CataloguePage.address(kept.id());
            case CorrectingCatalogue.NotKept not -> shell.refuse(not.why().in(shell.text()));
        };
    }

    /** A file with faults goes on to the page where they are corrected. */
    public @Nullable String take() {
        return describing.take(content()) instanceof DescribingProducts.Described read
                ? CataloguePage.done(shell, read)
                : check();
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

    public @Nullable Part getFile() {
        return file;
    }

    public void setFile(@Nullable Part file) {
        this.file = file;
    }
}
