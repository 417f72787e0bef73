package com.jitrace.app.goods.fileimport;

import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.selection.BrandShare;
import com.jitrace.app.goods.selection.SelectionResolver;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.chain.entry.Goods;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Writes the good rows of an imported file into the outbox and marks the file as committed, in one transaction. */
@ApplicationScoped
public class CommittingImport {
    private final Databases databases;
    private final Organisations organisations;
    private final SelectionResolver resolver;
    private final PackingRows packing;
    private final MovementRows movements;

    @Inject
    CommittingImport(
            Databases databases,
            Organisations organisations,
            SelectionResolver resolver,
            PackingRows packing,
            MovementRows movements) {
        this.databases = databases;
        this.organisations = organisations;
        this.resolver = resolver;
        this.packing = packing;
        this.movements = movements;
    }

    /** The receipt of an earlier commit of the same file for the same act. */
    Optional<ImportingMovements.Receipt> earlier(Session session, String key, boolean again) {
        return session.createQuery("from MovementImport i where i.commitKey = :key", MovementImport.class)
                .setParameter("key", key)
                .uniqueResultOptional()
                .map(row -> receipt(row, again));
    }

    static ImportingMovements.Receipt receipt(MovementImport row, boolean again) {
        List<Integer> lines = row.leftOut().isEmpty()
                ? List.of()
                : row.leftOut().stream().map(row.file().table()::line).toList();
        return new ImportingMovements.Receipt(
                row.id(), row.act(), row.fileHash(), row.items(), row.submissions(), again, lines);
    }

    ImportingMovements.Outcome commit(
            SignedIn who, MovementImport file, ImportCheck.Result checked, Consumer<Session> first) {
        List<ImportCheck.Good> rows = checked.good();
        List<String> named = rows.stream()
                .map(row -> row.named().unit())
                .filter(unit -> !unit.isEmpty())
                .toList();
        // the check has reported faulty units already
        Map<String, BrandShare> units = resolver.units(who.organisation(), named, refusal -> {});
        if (file.act().equals("sell")) {
            units.replaceAll((name, share) -> resolver.opened(who.organisation(), share));
        }
        Map<OrganisationId, Party> parties = new TreeMap<>(java.util.Comparator.comparing(OrganisationId::value));
        organisations.parties(who.organisation()).forEach(party -> parties.put(party.tenant(), party));
        Work work = new Work(who, rows, units, parties);
        if (file.act().equals("ship") && !movements.mayShip(work)) {
            return new ImportingMovements.NotTaken("partners.not-for-shipping");
        }
        return databases.of(who.organisation(), session -> {
            first.accept(session);
            MovementImport row =
                    session.find(MovementImport.class, file.id(), jakarta.persistence.LockModeType.PESSIMISTIC_WRITE);
            Optional<ImportingMovements.Receipt> earlier = earlier(session, row.commitKeyToBe(), true);
            if (earlier.isPresent()) {
                return earlier.get();
            }
            row.leaveOut(checked.faults().stream().map(RowFault::row).distinct().toList());
            return row.act().equals("pack") ? packing.write(session, row, work) : movements.write(session, row, work);
        });
    }

    /**
     * What is to be written.
     *
     * @param units the units among the rows, by their name in the file
     * @param parties the party as which this organisation acts for each brand
     */
    record Work(
            SignedIn who,
            List<ImportCheck.Good> rows,
            Map<String, BrandShare> units,
            Map<OrganisationId, Party> parties) {
        /** The items of some rows by brand, in portions of a size that one entry can name; rows that name units are skipped. */
        List<BrandShare> items(List<ImportCheck.Good> some) {
            Map<OrganisationId, List<IssuedItem>> byBrand = new LinkedHashMap<>();
            some.stream()
                    .flatMap(row -> row.named().item().stream())
                    .forEach(item -> byBrand.computeIfAbsent(item.brand(), brand -> new ArrayList<>())
                            .add(item));
            List<BrandShare> shares = new ArrayList<>();
            byBrand.forEach((brand, items) -> {
                for (int from = 0; from < items.size(); from += CheckingRows.ROWS_PER_ENTRY) {
                    List<IssuedItem> portion =
                            items.subList(from, Math.min(items.size(), from + CheckingRows.ROWS_PER_ENTRY));
                    shares.add(new BrandShare(
                            java.util.Objects.requireNonNull(parties.get(brand)),
                            brand.equals(who.organisation()),
                            new Goods.Loose(CheckingRows.items(portion)),
                            portion.stream().map(IssuedItem::productId).collect(Collectors.toSet()),
                            portion.size()));
                }
            });
            return shares;
        }

        /** Items and units of some rows. */
        List<BrandShare> shares(List<ImportCheck.Good> some) {
            List<BrandShare> shares = new ArrayList<>(items(some));
            some.stream()
                    .flatMap(row -> Optional.ofNullable(units.get(row.named().unit())).stream())
                    .forEach(shares::add);
            return shares;
        }
    }
}
