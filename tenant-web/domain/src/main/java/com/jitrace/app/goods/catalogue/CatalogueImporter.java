package com.jitrace.app.goods.catalogue;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.FileCheck;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.importing.Importer;
import com.jitrace.app.table.FieldFile;
import com.jitrace.app.table.FileField;
import com.jitrace.app.table.RowMark;
import com.jitrace.app.table.Table;
import com.jitrace.app.table.UnreadableTableException;
import com.jitrace.app.text.Sentence;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;

/** Imports a brand's products. */
@ApplicationScoped
public class CatalogueImporter implements Importer {
    public static final String KIND = "catalogue";

    private final ProductFields productFields;
    private final ProductValidator productValidator;
    private final ProductService productService;

    @Inject
    CatalogueImporter(ProductFields productFields, ProductValidator productValidator, ProductService productService) {
        this.productFields = productFields;
        this.productValidator = productValidator;
        this.productService = productService;
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Set<Role> roles() {
        return Set.of(Role.BRAND_ADMIN, Role.BRAND_USER);
    }

    @Override
    public boolean mayBeEmpty() {
        return true;
    }

    @Override
    public Table read(byte[] bytes, ImportOptions options) throws UnreadableTableException {
        return CatalogueFile.table(bytes, productValidator.prefixes());
    }

    @Override
    public List<FileField> fields(Table table, ImportOptions options) {
        return CatalogueFile.fields(table, productFields.offered());
    }

    /** A web shop's status says only whether the shop shows the product. */
    @Override
    public Set<RowMark> marks(FieldFile file, ImportOptions options) {
        return file.table().notes().contains(Sentence.of("table.shop")) ? Set.of() : RowMark.OF_DESCRIPTIONS;
    }

    @Override
    public Writer check(FileCheck check) {
        List<CatalogueFile.Row> rows = productValidator.rows(check);
        return run -> productService.store(rows, run);
    }
}
