package com.jitrace.app.exchange.epcis.step;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.code.RevealingCodes;
import com.jitrace.app.goods.code.RevealingCodes.CodePurpose;
import com.jitrace.app.goods.code.RevealingCodes.RevealedCodes;
import com.jitrace.app.goods.selection.Pieces;
import com.jitrace.app.goods.unit.UnitLabels;
import com.jitrace.app.organisation.partner.Partners;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.Run;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.hibernate.Session;

/** Looks up the goods, places and partners that the events of a document name. */
@ApplicationScoped
class MappingContexts {
    private record StoredUnit(List<Pieces.Stretch> items, List<String> units) {}

    private final Databases databases;
    private final Organisations organisations;
    private final CodeLookup codeLookup;
    private final UnitLabels labels;
    private final Partners partners;
    private final RevealingCodes revealing;

    @Inject
    MappingContexts(
            Databases databases,
            Organisations organisations,
            CodeLookup codeLookup,
            UnitLabels labels,
            Partners partners,
            RevealingCodes revealing) {
        this.revealing = revealing;
        this.databases = databases;
        this.organisations = organisations;
        this.codeLookup = codeLookup;
        this.labels = labels;
        this.partners = partners;
    }

    EventMapping.Context open(OrganisationId self, StepPlan plan, long now) {
        Map<Code, Optional<IssuedItem>> items = new HashMap<>();
        Map<String, Optional<RevealedCodes>> opened = new HashMap<>();
        Map<String, Boolean> routes = new HashMap<>();
        return new EventMapping.Context(
                plan,
                new TradeDirectory(databases, organisations, partners, self),
                new DocumentUnits(unit -> contents(self, unit, plan, opened)),
                code -> items.computeIfAbsent(
                        code, unknown -> codeLookup.locate(unknown).filter(item -> worksFor(self, item))),
                (brand, to) -> routes.computeIfAbsent(
                        brand.value() + to,
                        route -> partners.mayShip(
                                organisations.findParty(self, brand).orElseThrow(), to)),
                now);
    }

    private boolean worksFor(OrganisationId self, IssuedItem item) {
        return organisations.findParty(self, item.brand()).isPresent();
    }

    private DocumentUnits.Contents contents(
            OrganisationId self, String name, StepPlan plan, Map<String, Optional<RevealedCodes>> opened) {
        DocumentUnits.Contents contents = DocumentUnits.Contents.none();
        databases
                .read(self, session -> labels.unit(session, name).map(id -> stored(session, id)))
                .ifPresent(unit -> {
                    plan.countLoaded(unit.items().stream()
                            .mapToInt(Pieces.Stretch::count)
                            .sum());
                    contents.units().addAll(unit.units());
                    for (Pieces.Stretch some : unit.items()) {
                        opened.computeIfAbsent(
                                        some.ref(),
                                        ref -> revealing.open(self, CodePurpose.UNIT_CONTENTS, ref, some.count()))
                                .ifPresent(codes -> IntStream.rangeClosed(
                                                some.span().first(), some.span().last())
                                        .mapToObj(codes::item)
                                        .forEach(contents.items()::add));
                    }
                });
        return contents;
    }

    private static StoredUnit stored(Session session, String id) {
        return new StoredUnit(
                Sql.of("SELECT ref, first_index, last_index FROM rm_run WHERE unit = ?", id)
                        .list(
                                session,
                                row -> new Pieces.Stretch(
                                        row.getString(1), new Run.Span(row.getInt(2), row.getInt(3)))),
                Sql.of(
                                "SELECT COALESCE(l.sscc, u.id) FROM rm_unit u LEFT JOIN unit_label l ON l.unit_id = u.id WHERE u.inside = ?",
                                id)
                        .texts(session));
    }
}
