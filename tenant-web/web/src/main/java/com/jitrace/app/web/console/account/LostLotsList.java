package com.jitrace.app.web.console.account;

import com.jitrace.app.insight.stock.KnownNames;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.restore.LostLots;
import com.jitrace.app.sync.release.UnnamedLots;
import com.jitrace.app.web.console.layout.Shell;
import com.jitrace.app.web.console.layout.Todo;
import com.jitrace.app.web.console.layout.WorkWaiting;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Lists the items whose lot a brand has to name again after a restore. They stay a task when the checklist is finished. */
@Named
@RequestScoped
public class LostLotsList implements WorkWaiting {
    /** Items are counted from 1. */
    public record Row(String product, String batch, int first, int last, boolean recalled) {
        /** Opens the dialog that names their lot, and returns to this page. */
        public String link() {
            return "/console/lots.xhtml?open=name&of=restore&batch=" + batch + "&first=" + first + "&last=" + last;
        }
    }

    private final LostLots lostLots;
    private final RestorePage page;
    private final KnownNames names;
    private final CurrentUser user;
    private final Shell shell;
    private @Nullable List<Row> rows;

    @Inject
    LostLotsList(LostLots lostLots, RestorePage page, KnownNames names, CurrentUser user, Shell shell) {
        this.lostLots = lostLots;
        this.page = page;
        this.names = names;
        this.user = user;
        this.shell = shell;
    }

    @Override
    public List<Todo> forPerson(SignedIn who) {
        return concerns(who) && !page.isOpen() && lostLots.anyToName()
                ? List.of(new Todo(shell.say("restore.task.lots"), "/console/restore.xhtml"))
                : List.of();
    }

    public List<Row> rows() {
        if (rows == null) {
            rows = concerns(user.required()) ? withProducts(lostLots.ranges()) : List.of();
        }
        return rows;
    }

    public boolean isCutOff() {
        return rows().size() == LostLots.RANGES_MAX;
    }

    private boolean concerns(SignedIn who) {
        return who.has(Role.BRAND_ADMIN) && !page.restores().isEmpty();
    }

    private List<Row> withProducts(List<UnnamedLots.Range> ranges) {
        Map<String, KnownNames.BatchProduct> products = names.products(
                ranges.stream().map(UnnamedLots.Range::ref).distinct().toList());
        return ranges.stream()
                .map(range -> new Row(
                        Optional.ofNullable(products.get(range.ref()))
                                .map(KnownNames.BatchProduct::name)
                                .orElse(""),
                        range.ref(),
                        range.firstIndex() + 1,
                        range.lastIndex() + 1,
                        range.lotRecalled()))
                .toList();
    }
}
