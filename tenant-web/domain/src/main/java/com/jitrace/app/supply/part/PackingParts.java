package com.jitrace.app.supply.part;

import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.goods.code.CaseLabel;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.goods.packing.FillingCases;
import com.jitrace.app.goods.packing.PackingIntoCases;
import com.jitrace.app.goods.recording.Commissioning;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.Selection;
import com.jitrace.app.goods.unit.UnitLabels;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Lets a supplier pack registered parts into cases, which get SSCCs from the manufacturer's prefix, and print their labels. */
@ApplicationScoped
@Allowed(Role.SUPPLIER)
public class PackingParts {
    private static final int LABELS_MAX = 2_400;

    /** More than a line of a label has room for. */
    private static final int LOTS_MAX = 10;

    private final FillingCases filling;
    private final Commissioning batches;
    private final Databases databases;
    private final CurrentUser user;

    @Inject
    private Organisations organisations;

    @Inject
    private UnitLabels labels;

    @Inject
    private BaseUrl base;

    @Inject
    private Supplying supplying;

    @Inject
    PackingParts(FillingCases filling, Commissioning batches, Databases databases, CurrentUser user) {
        this.filling = filling;
        this.batches = batches;
        this.databases = databases;
        this.user = user;
    }

    /**
     * Packs all cases or none.
     *
     * @param each parts in a case; the last case may have fewer
     */
    public PackingIntoCases.Outcome pack(Selection.Range parts, int each, Optional<PlaceInput> where) {
        Optional<IssuedItem> batch = batches.locateFirst(user.required().organisation(), parts.ref());
        if (batch.isEmpty()
                || parts.first() < 0
                || parts.first() > parts.last()
                || parts.last() >= batch.get().batchCount()) {
            return refused("capture.range");
        }
        if (each < 1 || (parts.last() - parts.first()) / each >= PackingIntoCases.CASES_MAX) {
            return refused("cases.size");
        }
        return filling.fill(user.required(), new PackingIntoCases.Line(parts, "", each, false), where);
    }

    private static PackingIntoCases.Outcome refused(String code) {
        return new PackingIntoCases.Stopped(List.of(new Refusal("", code)));
    }

    /** The cases of own parts that the supplier has, or has shipped and that are not received yet. */
    public List<CaseLabel> cases() {
        OrganisationId self = user.required().organisation();
        List<String> parties =
                organisations.parties(self).stream().map(Party::id).toList();
        return databases.of(
                self,
                session -> Sql.of(
                                "SELECT unit, ref, MIN(first_index) AS lowest, MAX(last_index) FROM rm_run r WHERE custodian IN (?) AND unit <> '' AND status = 'released'"
                                        + " AND EXISTS (SELECT 1 FROM part_record p WHERE p.ref = r.ref) GROUP BY unit, ref ORDER BY ref, lowest LIMIT ?",
                                parties,
                                LABELS_MAX)
                        .list(
                                session,
                                row -> new CaseLabel(
                                        labels.sscc(session, row.getString(1)).orElse(row.getString(1)),
                                        row.getString(2),
                                        row.getInt(3),
                                        row.getInt(4),
                                        List.of())));
    }

    /** The labels of these cases of one batch as PDF; empty when there are none. */
    public Optional<byte[]> labels(String ref) {
        return Optional.of(cases().stream().filter(one -> one.ref().equals(ref)).toList())
                .filter(some -> !some.isEmpty())
                .map(some -> CaseLabel.sheets(named(ref, some), base));
    }

    private List<CaseLabel> named(String ref, List<CaseLabel> cases) {
        SignedIn who = user.required();
        String part = supplying.drawn().stream()
                .filter(one -> one.ref().equals(ref))
                .map(Supplying.Drawn::name)
                .findFirst()
                .orElse("");
        return databases.of(
                who.organisation(),
                session -> cases.stream()
                        .map(one -> {
                            List<String> lots = Sql.of(
                                            "SELECT DISTINCT lot FROM part_record r WHERE ref = ? AND first_index <= ? AND last_index >= ? AND lot <> ''"
                                                    + " AND NOT EXISTS (SELECT 1 FROM outbox o WHERE o.id = r.outbox_id AND o.state = 'REFUSED') ORDER BY lot LIMIT ?",
                                            ref,
                                            one.last(),
                                            one.first(),
                                            LOTS_MAX)
                                    .texts(session);
                            return one.naming(
                                    lots.isEmpty()
                                            ? List.of(part, who.organisationName())
                                            : List.of(part, "LOT " + String.join(", ", lots), who.organisationName()));
                        })
                        .toList());
    }
}
