package com.jitrace.app.web.console.goods;

import com.jitrace.app.goods.capture.LastPlaces;
import com.jitrace.app.goods.capture.MovingItems;
import com.jitrace.app.goods.capture.NumberingUnits;
import com.jitrace.app.goods.capture.Obstacle;
import com.jitrace.app.goods.capture.PackingItems;
import com.jitrace.app.goods.capture.PlaceInput;
import com.jitrace.app.goods.capture.Recorded;
import com.jitrace.app.goods.capture.ReleasingCodes;
import com.jitrace.app.goods.capture.Selection;
import com.jitrace.app.goods.capture.Sscc;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.partner.Partners;
import com.jitrace.app.web.console.form.PlaceForm;
import com.jitrace.app.web.console.form.RangeForm;
import com.jitrace.app.web.console.insight.GoodsList;
import com.jitrace.app.web.console.layout.Here;
import com.jitrace.app.web.console.layout.HomePage;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Releases, ships, receives, packs and sells goods: rows of a list, or scanned codes. */
@Named
@RequestScoped
public class GoodsPage {
    private static final String SHIP_WHOLE = "ship-whole";
    private static final String RELEASE_AND_PACK = "release-pack";

    private final MovingItems moving;
    private final Partners partners;
    private final HomePage home;
    private final CurrentUser user;
    private final Shell shell;

    @Inject
    private PackingItems packing;

    @Inject
    private MovementOutcome outcome;

    @Inject
    private NumberingUnits numbering;

    @Inject
    private GoodsList list;

    @Inject
    private LastPlaces places;

    @Inject
    private Here here;

    @Inject
    private ReleasingCodes releasing;

    private String codes = "";
    private final RangeForm range = new RangeForm();
    private final PlaceForm place = new PlaceForm();
    private String to = "";
    private String unit = "";
    private String sscc = "";
    private String offered = "";
    private Optional<Selection> rows = Optional.empty();
    private @Nullable List<Partners.Addressee> addressees;

    @Inject
    GoodsPage(MovingItems moving, Partners partners, HomePage home, CurrentUser user, Shell shell) {
        this.moving = moving;
        this.partners = partners;
        this.home = home;
        this.user = user;
        this.shell = shell;
    }

    @PostConstruct
    void begin() {
        codes = here.text("scanned");
        places.last().ifPresent(last -> place.show(last, shell.text().language()));
    }

    /** What this person can record for chosen rows. */
    public List<String> rowActs() {
        return Stream.of("ship", "receive", "sell", "release", "pack")
                .filter(act -> !act.equals("ship") || !addressees().isEmpty())
                .filter(act -> !act.equals("release") || home.isBrand())
                .toList();
    }

    /** The same for scanned codes. */
    public List<String> acts() {
        return Stream.concat(rowActs().stream(), Stream.of("unpack", "return")).toList();
    }

    /** Records the chosen act for the chosen rows. */
    public @Nullable String recordRows() {
        rows = list.chosen();
        return rows.isPresent() ? record() : shell.refuse(shell.say("rows.changed"));
    }

    /** Records the chosen act. Every button of the form comes here, because the Enter key presses the first one, even if it is hidden. */
    public @Nullable String record() {
        place.where().ifPresent(places::keep);
        return switch (here.text("act")) {
            case "release" -> release();
            case "ship" -> ship(MovingItems.Opened.ASK);
            case "receive" -> receive();
            case "sell" -> sell();
            case "return" -> takeBack();
            case "pack" -> pack();
            case "unpack" -> unpack();
            default -> shell.refuse(shell.say("rows.no-act"));
        };
    }

    /** The addressees to which this organisation can ship, by name. */
    public List<Partners.Addressee> addressees() {
        if (addressees == null) {
            addressees = partners.addressees(user.required().organisation());
        }
        return addressees;
    }

    /** The row of a new order may have more items than one record takes. */
    private @Nullable String release() {
        if (contents() instanceof Selection.OfRanges(List<Selection.Range> ranges) && ranges.size() == 1) {
            Selection.Range all = ranges.getFirst();
            return at("release", where -> releasing.release(all.ref(), all.first(), all.last(), where));
        }
        return at("release", where -> moving.release(contents(), where));
    }

    /** Ships cases as a whole when only some of their items are named. */
    public @Nullable String shipWhole() {
        return ship(MovingItems.Opened.WHOLE);
    }

    /** Takes the named items out of their cases and ships them. */
    public @Nullable String shipPieces() {
        return ship(MovingItems.Opened.PIECES);
    }

    private @Nullable String ship(MovingItems.Opened opened) {
        return to.isEmpty()
                ? shell.refuseAt("to", shell.say("goods.no-addressee"))
                : at("ship", where -> offering(Obstacle.TORN, SHIP_WHOLE, moving.ship(contents(), to, where, opened)));
    }

    private @Nullable String receive() {
        return at("receive", where -> moving.receive(contents(), where));
    }

    private @Nullable String sell() {
        return !place.unread() && place.where().isEmpty()
                ? shell.refuseAt(here.text("place-field"), shell.say("goods.no-region"))
                : at("sell", where -> moving.sell(contents(), where.orElseThrow()));
    }

    private @Nullable String takeBack() {
        return at("return", where -> moving.takeBack(contents(), where));
    }

    /** Packs the named goods into a new unit, or into the named one. */
    private @Nullable String pack() {
        return place.unread()
                ? outcome.noPlace(place)
                : tell("pack", packing.pack(contents(), named(unit), named(sscc), place.where()));
    }

    /** The same, but first releases the items that are not released yet. */
    public @Nullable String releaseAndPack() {
        return place.unread()
                ? outcome.noPlace(place)
                : tell("pack", packing.releaseAndPack(contents(), named(unit), named(sscc), place.where()));
    }

    /** Whether the brand can create an SSCC for a new unit. */
    public boolean isNumbering() {
        return home.isBrand() && numbering.isPossible();
    }

    /** Fills in the next free SSCC; packs nothing. */
    public @Nullable String number() {
        Optional<Sscc> next = numbering.next();
        sscc = next.map(Sscc::value).orElse(sscc);
        return next.isPresent() ? null : shell.refuse(shell.say("goods.no-number"));
    }

    /**
     * Whether a follow-up step is offered. It is also offered while its own button press is processed, because Faces ignores buttons that are not
     * rendered.
     */
    public boolean isOffered(String step) {
        return offered.equals(step) || !shell.parameter("f:" + step).isEmpty();
    }

    /** Offers a follow-up step when this obstacle is the only one. */
    private Recorded offering(Obstacle obstacle, String step, Recorded recorded) {
        if (recorded instanceof Recorded.NotRecorded not
                && not.troubles().stream()
                        .allMatch(trouble -> trouble.hindrance()
                                .filter(hindrance -> hindrance.why() == obstacle)
                                .isPresent())) {
            offered = step;
        }
        return recorded;
    }

    private @Nullable String unpack() {
        return place.unread()
                ? outcome.noPlace(place)
                : tell("unpack", packing.unpack(contents(), unit, place.where()));
    }

    private @Nullable String at(String act, Function<Optional<PlaceInput>, Recorded> use) {
        return place.unread() ? outcome.noPlace(place) : outcome.tell(here.page(), act, use.apply(place.where()));
    }

    private @Nullable String tell(String act, PackingItems.Packed packed) {
        if (packed instanceof PackingItems.Waiting waiting) {
            return shell.go(here.page(), "goods.recorded." + act, waiting.items(), waiting.label());
        }
        Recorded not = new Recorded.NotRecorded(((PackingItems.NotPacked) packed).troubles());
        return outcome.tell(
                here.page(), act, home.isBrand() ? offering(Obstacle.NOT_RELEASED, RELEASE_AND_PACK, not) : not);
    }

    private static Optional<String> named(String text) {
        return Optional.of(text.trim()).filter(given -> !given.isEmpty());
    }

    private Selection contents() {
        return rows.orElseGet(
                () -> codes.isBlank() && !range.getBatch().isBlank() ? range.selection() : Selection.Codes.of(codes));
    }

    public RangeForm getRange() {
        return range;
    }

    public PlaceForm getPlace() {
        return place;
    }

    public String getCodes() {
        return codes;
    }

    public void setCodes(@Nullable String codes) {
        this.codes = codes == null ? "" : codes;
    }

    public String getTo() {
        return to;
    }

    public void setTo(@Nullable String to) {
        this.to = to == null ? "" : to;
    }

    public String getUnit() {
        return unit;
    }

    public void setUnit(@Nullable String unit) {
        this.unit = unit == null ? "" : unit;
    }

    public String getSscc() {
        return sscc;
    }

    public void setSscc(@Nullable String sscc) {
        this.sscc = sscc == null ? "" : sscc;
    }
}
