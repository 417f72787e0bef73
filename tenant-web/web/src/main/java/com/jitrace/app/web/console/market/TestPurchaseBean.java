package com.jitrace.app.web.console.market;

import com.jitrace.app.channel.inspection.SellerInspection;
import com.jitrace.app.channel.inspection.SellerInspectionService;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.web.console.form.PlaceForm;
import com.jitrace.app.web.console.goods.MovementResultMessages;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Opens a case for goods that a person of the brand has bought. */
@Named
@RequestScoped
public class TestPurchaseBean {
    private final PlaceForm place = new PlaceForm();
    private String seller = "";
    private String codes = "";
    private String words = "";

    private final SellerInspectionService sellerInspectionService;
    private final MovementResultMessages movementResultMessages;
    private final ConsolePageContext consolePageContext;

    @Inject
    TestPurchaseBean(
            SellerInspectionService sellerInspectionService,
            MovementResultMessages movementResultMessages,
            ConsolePageContext consolePageContext) {
        this.sellerInspectionService = sellerInspectionService;
        this.movementResultMessages = movementResultMessages;
        this.consolePageContext = consolePageContext;
    }

    public @Nullable String open() {
        if (place.unread()) {
            return movementResultMessages.noPlace(place);
        }
        Optional<PlaceInput> where = place.where();
        return switch (sellerInspectionService.record(new SellerInspection(
                true,
                seller,
                where.map(PlaceInput::region).orElse(""),
                where.map(PlaceInput::city).orElse(""),
                GoodsSelection.Codes.of(codes).typed(),
                words))) {
            case SellerInspectionService.Opened opened ->
                consolePageContext.go("case?id=" + opened.alert(), "visit.opened");
            case SellerInspectionService.NotOpened not -> consolePageContext.refuse(consolePageContext.say(not.key()));
        };
    }

    public PlaceForm getPlace() {
        return place;
    }

    public String getSeller() {
        return seller;
    }

    public void setSeller(@Nullable String seller) {
        this.seller = Objects.requireNonNullElse(seller, "");
    }

    public String getCodes() {
        return codes;
    }

    public void setCodes(@Nullable String codes) {
        this.codes = Objects.requireNonNullElse(codes, "");
    }

    public String getWords() {
        return words;
    }

    public void setWords(@Nullable String words) {
        this.words = Objects.requireNonNullElse(words, "");
    }
}
