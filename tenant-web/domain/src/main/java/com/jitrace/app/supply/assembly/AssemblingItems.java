package com.jitrace.app.supply.assembly;

import com.jitrace.app.goods.capture.AssemblyRecorder;
import com.jitrace.app.goods.capture.AssemblySnapshot;
import com.jitrace.app.goods.capture.PlaceInput;
import com.jitrace.app.goods.capture.Recorded;
import com.jitrace.app.goods.capture.Recorded.Trouble;
import com.jitrace.app.goods.capture.Selection;
import com.jitrace.app.goods.catalogue.Catalogue;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.receiving.Holds;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.chain.entry.Limits;
import com.jitrace.chain.entry.Stock;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Builds parts into items, takes them out, counts them into stock and scraps them. Parts that do not fit the bill of material or that this
 * organisation does not hold are refused before anything is sent; the validators check again.
 */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.SUPPLIER, Role.CLERK})
public class AssemblingItems {
    /** Most codes in one assembly. */
    public static final int CODES_MAX = 10_000;

    /** Most lots in one assembly. */
    public static final int LOTS_MAX = 500;

    private static final int LABEL_CHARACTERS_MAX = 40;

    /**
     * The scanned codes.
     *
     * @param item code of the item that is built
     * @param parts codes of the parts
     * @param counted pieces without codes, by the label or the id of their lot
     */
    public record Scanned(String item, List<String> parts, List<AssemblyRecorder.Amount> counted) {
        public Scanned {
            parts = parts.stream().filter(code -> !code.isBlank()).toList();
            counted = List.copyOf(counted);
        }

        private boolean tooMuch() {
            return parts.size() > CODES_MAX || counted.size() > LOTS_MAX;
        }
    }

    @Inject
    private Catalogue catalogue;

    private final Databases databases;
    private final AssemblyRecorder building;
    private final CurrentUser user;

    @Inject
    AssemblingItems(Databases databases, AssemblyRecorder building, CurrentUser user) {
        this.databases = databases;
        this.building = building;
        this.user = user;
    }

    /** Compares the scanned parts with the bill of material; writes nothing. */
    public AsBuilt compare(Scanned scanned, boolean whole) {
        if (scanned.tooMuch()) {
            return new AsBuilt(List.of(), List.of(new Trouble("", "capture.too-many-items")));
        }
        return compare(building.look(scanned.item(), scanned.parts(), scanned.counted()), whole);
    }

    private AsBuilt compare(AssemblySnapshot bench, boolean whole) {
        return bench.item()
                .filter(item -> (item.held() && !item.state().status().equals(ItemState.SOLD))
                        || item.brand().equals(user.required().organisation()))
                .map(item -> AsBuilt.of(bill(item), bench, whole).and(heldBack(bench)))
                .orElseGet(() -> AsBuilt.withoutBill(bench));
    }

    /** Parts and lots that this organisation holds back because of their quality. */
    private List<Trouble> heldBack(AssemblySnapshot bench) {
        return databases.of(user.required().organisation(), session -> {
            Holds holds = new Holds(session);
            List<Trouble> held = new ArrayList<>();
            bench.parts().stream()
                    .filter(part -> !holds.on(part.state().lot(), part.ref(), part.index(), part.index())
                            .isEmpty())
                    .forEach(part -> held.add(new Trouble(part.code(), "assembly.on-hold")));
            bench.counted().stream()
                    .filter(some -> !holds.on(some.lot(), "", 0, 0).isEmpty())
                    .forEach(some -> held.add(new Trouble(some.lot(), "assembly.on-hold")));
            return held;
        });
    }

    /** The bill comes from the brand's database, also when another organisation builds the product. */
    private Bill bill(AssemblySnapshot.Piece item) {
        return databases
                .of(item.brand(), session -> new Bills(session).of(item.productId()))
                .orElse(new Bill(item.productId(), 0, List.of()));
    }

    /**
     * Builds the parts in.
     *
     * @param whole whether the item must then be complete; otherwise more parts can follow later
     */
    public Recorded assemble(Scanned scanned, boolean whole, Optional<PlaceInput> where) {
        if (scanned.tooMuch()) {
            return refused(new Trouble("", "capture.too-many-items"));
        }
        AssemblySnapshot bench = building.look(scanned.item(), scanned.parts(), scanned.counted());
        AsBuilt built = compare(bench, whole);
        return built.troubles().isEmpty() && bench.item().isPresent()
                ? building.assemble(work(bench), where)
                : new Recorded.NotRecorded(built.troubles());
    }

    /** Takes parts out, for rework or for use elsewhere. The validators check that each part is in the item. */
    public Recorded takeOut(Scanned scanned, Optional<PlaceInput> where) {
        if (scanned.tooMuch()) {
            return refused(new Trouble("", "capture.too-many-items"));
        }
        AssemblySnapshot bench = building.look(scanned.item(), scanned.parts(), scanned.counted());
        List<Trouble> troubles = new ArrayList<>(bench.troubles());
        bench.item()
                .filter(item -> !item.held() || !item.state().status().equals(ItemState.RELEASED))
                .ifPresent(item -> troubles.add(new Trouble(item.code(), "assembly.item-not-here")));
        bench.parts().stream()
                .filter(part -> part.state().status().equals(ItemState.RELEASED) && part.held())
                .forEach(part -> troubles.add(new Trouble(part.code(), "assembly.not-inside")));
        if (bench.parts().isEmpty() && bench.counted().isEmpty() && troubles.isEmpty()) {
            troubles.add(new Trouble("", "assembly.no-parts"));
        }
        return troubles.isEmpty() && bench.item().isPresent()
                ? building.disassemble(work(bench), where)
                : new Recorded.NotRecorded(troubles);
    }

    private static AssemblyRecorder.Work work(AssemblySnapshot bench) {
        List<AssemblyRecorder.Amount> counted = bench.counted().stream()
                .map(some -> new AssemblyRecorder.Amount(some.lot(), some.quantity()))
                .toList();
        return new AssemblyRecorder.Work(bench.item().orElseThrow(), bench.parts(), counted);
    }

    /** Records that items were scrapped; this is final. */
    public Recorded scrap(List<String> codes, Optional<PlaceInput> where) {
        return building.scrap(new Selection.Codes(codes), where);
    }

    /** Records counted pieces of a lot of an own product, named by its printed label: they come into stock, go out, or are handed over. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK})
    public Recorded count(String product, String label, AssemblyRecorder.Flow flow, Optional<PlaceInput> where) {
        if (label.isBlank() || label.trim().length() > LABEL_CHARACTERS_MAX) {
            return refused(new Trouble(label, "capture.lot-form"));
        }
        boolean own = databases.of(
                user.required().organisation(),
                session -> catalogue.find(session, product).isPresent());
        if (!own) {
            return refused(new Trouble(product, "assembly.bill-product"));
        }
        return flow(flow).orElseGet(() -> building.countLabelled(product, label.trim(), flow, where));
    }

    /** The same for a lot of a brand for which this organisation works, by its id on the chain. */
    public Recorded count(OrganisationId brand, String lot, AssemblyRecorder.Flow flow, Optional<PlaceInput> where) {
        return lot.matches("[0-9a-f]{32}")
                ? flow(flow).orElseGet(() -> building.count(brand, flow, lot, where))
                : refused(new Trouble(lot, "assembly.lot-unknown"));
    }

    /** Counted pieces that this organisation holds. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.SUPPLIER, Role.CLERK, Role.AUDITOR})
    public List<AssemblyRecorder.Balance> stock() {
        return building.balances();
    }

    private static Optional<Recorded> flow(AssemblyRecorder.Flow flow) {
        if (flow.quantity() < 1 || flow.quantity() > Limits.NUMBER_MAX) {
            return Optional.of(refused(new Trouble("", "assembly.quantity")));
        }
        boolean over = flow.way() == Stock.Flow.OVER;
        return over != flow.to().filter(to -> to.matches("[0-9a-f]{32}")).isPresent()
                ? Optional.of(refused(new Trouble("", "capture.unknown-addressee")))
                : Optional.empty();
    }

    private static Recorded refused(Trouble trouble) {
        return new Recorded.NotRecorded(List.of(trouble));
    }
}
