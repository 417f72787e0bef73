package com.jitrace.app.goods.catalogue;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Ids;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.table.ColumnReading;
import com.jitrace.app.table.Corrections;
import com.jitrace.app.table.Table;
import com.jitrace.app.table.TableSlots;
import com.jitrace.app.table.UnreadableTable;
import com.jitrace.app.text.Sentence;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Keeps a person's catalogue file while its columns are matched and its cells corrected. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class CorrectingCatalogue {
    public sealed interface Keeping permits Kept, NotKept {}

    public record Kept(String id) implements Keeping {}

    public record NotKept(Sentence why) implements Keeping {}

    /** What an import would do now. */
    public record Preview(int rows, List<ColumnReading> columns, List<RowProblem> problems, List<Sentence> notes) {}

    private final Databases databases;
    private final DescribingProducts describing;
    private final CurrentUser user;
    private final Ids ids;

    @Inject
    CorrectingCatalogue(Databases databases, DescribingProducts describing, CurrentUser user, Ids ids) {
        this.databases = databases;
        this.describing = describing;
        this.user = user;
        this.ids = ids;
    }

    public Keeping keep(byte[] file) {
        return TableSlots.SLOTS.work(() -> {
            try {
                return store(ids.next(), CatalogueFile.table(file));
            } catch (UnreadableTable e) {
                return new NotKept(e.why());
            }
        });
    }

    public Optional<Preview> look(String id) {
        return withTable(id, table -> {
            CatalogueFile.Content content = describing.check(table);
            return new Preview(
                    table.rows().size(),
                    ColumnReading.of(
                            table, header -> CatalogueFile.meaning(header).orElse("")),
                    content.problems(),
                    content.notes());
        });
    }

    public Optional<Kept> correct(String id, Corrections corrections) {
        return withTable(id, table -> store(id, corrections.of(table)));
    }

    public Optional<DescribingProducts.Import> take(String id) {
        return withTable(id, table -> describing.take(describing.check(table)));
    }

    /** Empty unless this is the signed-in person's newest file. */
    private <T> Optional<T> withTable(String id, Function<Table, T> work) {
        SignedIn who = user.required();
        Sql stored =
                Sql.of("SELECT content FROM catalogue_import WHERE account_id = ? AND id = ?", who.accountId(), id);
        return TableSlots.SLOTS.work(() -> databases.of(who.organisation(), stored::texts).stream()
                .findFirst()
                .map(Table::parse)
                .map(work));
    }

    private Kept store(String id, Table table) {
        SignedIn who = user.required();
        return databases.of(who.organisation(), session -> {
            Sql.of(
                            "REPLACE INTO catalogue_import (account_id, id, content) VALUES (?, ?, ?)",
                            who.accountId(),
                            id,
                            table.text())
                    .execute(session);
            return new Kept(id);
        });
    }
}
