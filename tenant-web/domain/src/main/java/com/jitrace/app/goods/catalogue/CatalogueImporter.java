package com.jitrace.app.goods.catalogue;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.importing.Importer;
import com.jitrace.app.table.ImportField;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.MappedTable;
import com.jitrace.app.table.UnreadableTableException;
import com.jitrace.app.table.VoidedRowMark;
import com.jitrace.app.text.LocalisableMessage;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;

/** Imports a brand's products. */
@ApplicationScoped
public class CatalogueImporter implements Importer {
    public static final String KIND = "catalogue";

    private final ProductPackFields productPackFields;
    private final ProductValidator productValidator;
    private final ProductService productService;

    @Inject
    CatalogueImporter(
            ProductPackFields productPackFields, ProductValidator productValidator, ProductService productService) {
        this.productPackFields = productPackFields;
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
    public ImportTable read(byte[] bytes, ImportOptions options) throws UnreadableTableException {
        return CatalogueFile.table(bytes, options.charset(), productValidator.prefixes());
    }

    @Override
    public List<ImportField> fields(ImportTable table, ImportOptions options) {
        return CatalogueFile.fields(table, productPackFields.offered());
    }

    /** A web shop's status says only whether the shop shows the product. */
    @Override
    public Set<VoidedRowMark> marks(MappedTable file, ImportOptions options) {
        return file.table().notes().contains(LocalisableMessage.of("table.shop"))
                ? Set.of()
                : VoidedRowMark.OF_DESCRIPTIONS;
    }

    @Override
    public Writer check(ImportFileCheck check) {
        List<CatalogueFile.Row> rows = productValidator.rows(check);
        return run -> productService.store(rows, run);
    }
}
