package com.jitrace.app.web.console.goods;

import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.movement.command.MovementCommand;
import com.jitrace.app.goods.movement.command.MovementOnBehalfCommand;
import com.jitrace.app.goods.movement.command.PackGoodsCommand;
import com.jitrace.app.goods.movement.command.ReceiveGoodsCommand;
import com.jitrace.app.goods.movement.command.ReleaseAndPackCommand;
import com.jitrace.app.goods.movement.command.ReleaseGoodsCommand;
import com.jitrace.app.goods.movement.command.ReleaseRangeCommand;
import com.jitrace.app.goods.movement.command.ReturnGoodsCommand;
import com.jitrace.app.goods.movement.command.SellGoodsCommand;
import com.jitrace.app.goods.movement.command.ShipGoodsCommand;
import com.jitrace.app.goods.movement.command.UnpackGoodsCommand;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.web.console.form.PlaceForm;
import com.jitrace.app.web.console.form.RangeForm;
import com.jitrace.app.web.console.insight.GoodsList;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Releases, ships, receives, packs and sells goods: rows of a list, or scanned codes. */
@Named
@RequestScoped
public class GoodsMovementPage {
    private String codes = "";
    private final RangeForm range = new RangeForm();
    private final PlaceForm place = new PlaceForm();
    private final PlaceForm soldIn = new PlaceForm();
    private final DespatchAdviceForm numbers = new DespatchAdviceForm();
    private String expires = "";
    private String soldOn = "";
    private String to = "";
    private String unit = "";
    private String sscc = "";

    private Optional<GoodsSelection> rows = Optional.empty();

    private final GoodsChoices choices;
    private final MovementSubmitter submitter;
    private final GoodsList list;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;

    @Inject
    GoodsMovementPage(
            GoodsChoices choices,
            MovementSubmitter submitter,
            GoodsList list,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.choices = choices;
        this.submitter = submitter;
        this.list = list;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    @PostConstruct
    void begin() {
        codes = pageAddress.text("scanned");
        choices.lastPlace()
                .ifPresent(last -> place.show(last, consolePageContext.text().language()));
    }

    /** Records the chosen act for the chosen rows. */
    public @Nullable String recordRows() {
        rows = list.chosen();
        return rows.isPresent() ? record() : consolePageContext.refuse(consolePageContext.say("rows.changed"));
    }

    /** Records the chosen act. Every button of the form comes here, because the Enter key presses the first one, even if it is hidden. */
    public @Nullable String record() {
        place.where().ifPresent(choices::keepPlace);
        return switch (pageAddress.text("act")) {
            case "release" -> release();
            case "ship" -> ship(ShipGoodsCommand.PartialCase.ASK);
            case "receive" -> submit("receive", where -> new ReceiveGoodsCommand(contents(), where));
            case "sell" -> sell();
            case "return" -> submit("return", where -> new ReturnGoodsCommand(contents(), where));
            case "partner-return" ->
                submit(
                        "partner-return",
                        where -> new MovementOnBehalfCommand(new ReceiveGoodsCommand(contents(), where)));
            case "partner-transfer" -> ship(ShipGoodsCommand.PartialCase.ASK);
            case "partner-sale" -> reportSale();
            case "pack" -> submit("pack", this::packing);
            case "unpack" -> unpack();
            default -> consolePageContext.refuse(consolePageContext.say("rows.no-act"));
        };
    }

    /** The row of a new order may have more items than one record takes. */
    private @Nullable String release() {

        if (!(pageAddress.text("release-lot") + expires).isEmpty()) {
            LotDates days = new LotDates(Optional.empty(), named(expires).map(LocalDate::parse), Optional.empty());

            return submit(
                    "release",
                    where -> new ReleaseGoodsCommand(contents(), named(pageAddress.text("release-lot")), days, where));
        }
        if (contents() instanceof GoodsSelection.OfRanges(List<GoodsSelection.Range> ranges) && ranges.size() == 1) {
            return submit("release", where -> new ReleaseRangeCommand(ranges.getFirst(), where));
        }
        return submit("release", where -> new ReleaseGoodsCommand(contents(), where));
    }

    /** Ships cases as a whole when only some of their items are named. */
    public @Nullable String shipWhole() {
        return ship(ShipGoodsCommand.PartialCase.WHOLE);
    }

    /** Takes the named items out of their cases and ships them. */
    public @Nullable String shipPieces() {
        return ship(ShipGoodsCommand.PartialCase.PIECES);
    }

    private @Nullable String ship(ShipGoodsCommand.PartialCase partialCase) {
        return to.isEmpty()
                ? consolePageContext.refuseAt("to", consolePageContext.say("goods.no-addressee"))
                : submit(isTransfer() ? "partner-transfer" : "ship", where -> shipment(where, partialCase));
    }

    /** The place of the person who records a transfer is not that of the goods. */
    private MovementCommand shipment(Optional<PlaceInput> where, ShipGoodsCommand.PartialCase partialCase) {
        boolean transfer = isTransfer();
        ShipGoodsCommand shipment = new ShipGoodsCommand(
                        contents(), new PartyId(to), transfer ? Optional.empty() : where, partialCase)
                .with(numbers.advice());
        return transfer ? new MovementOnBehalfCommand(shipment) : shipment;
    }

    private @Nullable String sell() {
        return !place.unread() && place.where().isEmpty()
                ? consolePageContext.refuseAt(
                        pageAddress.text("place-field"), consolePageContext.say("goods.no-region"))
                : submit("sell", where -> new SellGoodsCommand(contents(), where.orElseThrow()));
    }

    private boolean isTransfer() {
        return pageAddress.text("act").equals("partner-transfer");
    }

    /** It has a field of its own, because the other one is filled in with the brand's place. */
    private @Nullable String reportSale() {
        if (soldIn.where().isEmpty()) {
            String near = soldIn.meant(consolePageContext.text().language());
            return consolePageContext.refuseAt(
                    "sold-in",
                    near.isEmpty()
                            ? consolePageContext.say("goods.no-region")
                            : consolePageContext.say("goods.place-which", soldIn.typed(), near));
        }
        return submitter.submit(
                "partner-sale",
                soldIn,
                where -> new MovementOnBehalfCommand(SellGoodsCommand.on(
                        named(soldOn).map(LocalDate::parse), contents(), where.orElseThrow(), choices.now())));
    }

    public PlaceForm getSoldIn() {
        return soldIn;
    }

    /** Packs the named goods into a new unit, or into the named one. */
    private PackGoodsCommand packing(Optional<PlaceInput> where) {
        return new PackGoodsCommand(contents(), named(unit), named(sscc), where);
    }

    /** Packs, but first releases the items that are not released yet. */
    public @Nullable String releaseAndPack() {
        return submit("pack", where -> new ReleaseAndPackCommand(packing(where)));
    }

    /** Fills in the next free SSCC; packs nothing. */
    public @Nullable String number() {
        Optional<Sscc> next = choices.nextSscc();
        sscc = next.map(Sscc::value).orElse(sscc);
        return next.isPresent() ? null : consolePageContext.refuse(consolePageContext.say("goods.no-number"));
    }

    private @Nullable String unpack() {
        return submit("unpack", where -> new UnpackGoodsCommand(contents(), unit, where));
    }

    private @Nullable String submit(String act, Function<Optional<PlaceInput>, MovementCommand> command) {
        return submitter.submit(act, place, command);
    }

    private static Optional<String> named(String text) {
        return Optional.of(text.trim()).filter(given -> !given.isEmpty());
    }

    private GoodsSelection contents() {
        return rows.orElseGet(() ->
                codes.isBlank() && !range.getBatch().isBlank() ? range.selection() : GoodsSelection.Codes.of(codes));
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

    public DespatchAdviceForm getNumbers() {
        return numbers;
    }

    public String getSoldOn() {
        return soldOn;
    }

    public void setSoldOn(String soldOn) {
        this.soldOn = soldOn;
    }

    public String getExpires() {
        return expires;
    }

    public void setExpires(String expires) {
        this.expires = expires;
    }
}
