package com.jitrace.app.goods.delivery;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.IssuedBatch;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.selection.AccessCheckedCodeResolver;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.goods.unit.UnitLabelRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Resolves what was scanned or typed at a delivery: a code or link, a unit by its label or id, or items of a batch counted from 0, like {@code 7F3KQ
 * 4-9}. Texts that name goods outside this organisation's view give the same empty result as codes that do not exist.
 */
@ApplicationScoped
class DeliveryScanResolver {
    private static final Pattern STRETCH = Pattern.compile("([0-9A-Z]{5})[ /]+([0-9]{1,8})(?:-([0-9]{1,8}))?");

    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final AccessCheckedCodeResolver accessCheckedCodeResolver;
    private final UnitLabelRepository unitLabelRepository;
    private final UnitRepository unitRepository;

    @Inject
    DeliveryScanResolver(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            AccessCheckedCodeResolver accessCheckedCodeResolver,
            UnitLabelRepository unitLabelRepository,
            UnitRepository unitRepository) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.accessCheckedCodeResolver = accessCheckedCodeResolver;
        this.unitLabelRepository = unitLabelRepository;
        this.unitRepository = unitRepository;
    }

    List<DeliveryComparison.Scan> read(OrganisationId self, List<String> typed) {
        List<String> there = typed.stream().filter(text -> !text.isBlank()).toList();
        Map<String, Code> codes = accessCheckedCodeResolver.read(self, there);
        Map<Code, IssuedItem> located = accessCheckedCodeResolver.locate(self, codes.values());
        Set<PartyId> own = Set.copyOf(organisationDirectory.partyIds(self));
        return there.stream()
                .map(text -> {
                    Code code = codes.get(text);
                    IssuedItem item = code == null ? null : located.get(code);
                    ItemSet pieces =
                            item != null ? ItemSet.of(item.ref(), item.index(), item.index()) : named(self, text, own);
                    return new DeliveryComparison.Scan(text, pieces);
                })
                .toList();
    }

    static boolean isRange(String text) {
        return STRETCH.matcher(text.trim().toUpperCase(java.util.Locale.ROOT)).matches();
    }

    private ItemSet named(OrganisationId self, String text, Set<PartyId> own) {
        Matcher stretch = STRETCH.matcher(text.trim().toUpperCase(java.util.Locale.ROOT));
        return stretch.matches() ? stretch(self, stretch) : databases.inTransaction(self, () -> unit(text, own));
    }

    private ItemSet stretch(OrganisationId self, Matcher named) {
        int first = Integer.parseInt(named.group(2));
        int last = named.group(3) == null ? first : Integer.parseInt(named.group(3));
        Optional<IssuedBatch> batch = accessCheckedCodeResolver.findBatch(self, new BatchRef(named.group(1)));
        return batch.isEmpty() || last < first || last >= batch.get().batchCount()
                ? ItemSet.NONE
                : ItemSet.of(new BatchRef(named.group(1)), first, last);
    }

    private ItemSet unit(String text, Set<PartyId> own) {
        return unitLabelRepository
                .unit(text)
                .flatMap(id -> unitRepository.find(id))
                .filter(unit -> unitLabelRepository.concerns(unit, own))
                .map(unit -> ItemSet.of(unitRepository.contents(unit.id()).stream()
                        .map(row -> new ItemNumberRange(
                                row.ref(), row.run().first(), row.run().last()))
                        .toList()))
                .orElse(ItemSet.NONE);
    }
}
