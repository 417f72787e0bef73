package com.jitrace.app.web.console.transport;

import com.google.zxing.WriterException;
import com.jitrace.app.goods.transport.DriverLinkService;
import com.jitrace.app.goods.transport.ForwarderDetails;
import com.jitrace.app.goods.transport.ShipmentWithoutTransport;
import com.jitrace.app.goods.transport.Transport;
import com.jitrace.app.goods.transport.TransportService;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.partner.PartnerLookup;
import com.jitrace.app.table.SaveResult;
import com.jitrace.app.text.SpellingNormaliser;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.console.layout.QrPicture;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Opens, changes and ends a transport, and makes its driver's link. */
@Named
@RequestScoped
public class TransportBean {
    private static final int SHIPMENTS_OFFERED_MAX = 100;

    private PartyId forwarder = PartyId.NONE;
    private String name = "";
    private String number = "";
    private boolean byAir;
    private List<ShownLink> made = List.of();
    private @Nullable List<ShipmentWithoutTransport> shipments;

    public record ShownLink(String url, QrPicture picture) {}

    private final TransportsPage page;
    private final TransportService transportService;
    private final DriverLinkService driverLinkService;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;

    @Inject
    TransportBean(
            TransportsPage page,
            TransportService transportService,
            DriverLinkService driverLinkService,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.page = page;
        this.transportService = transportService;
        this.driverLinkService = driverLinkService;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    @PostConstruct
    void begin() {
        present().ifPresent(transport -> {
            forwarder = transport.forwarder();
            name = forwarder.isEmpty() ? transport.forwarderName() : "";
            number = transport.trackingNumber();
            byAir = transport.byAir();
        });
    }

    private Optional<Transport> present() {
        return page.chosen().stream().map(way -> way.seen().transport()).findFirst();
    }

    /** The page's filter narrows them down. */
    public List<ShipmentWithoutTransport> shipments() {
        if (shipments == null) {
            String text = SpellingNormaliser.fold(pageAddress.text("q"));
            shipments = transportService.openShipments().stream()
                    .filter(one -> SpellingNormaliser.fold(one.senderName() + one.receiverName() + one.despatch())
                            .contains(text))
                    .limit(SHIPMENTS_OFFERED_MAX)
                    .toList();
        }
        return shipments;
    }

    public boolean isTicked(ShipmentWithoutTransport shipment) {
        return pageAddress.texts("shipment").contains(String.valueOf(shipment.id()));
    }

    public List<PartnerLookup.Addressee> forwarders() {
        return Stream.concat(
                        present()
                                .filter(one -> !one.forwarder().isEmpty())
                                .map(one -> new PartnerLookup.Addressee(one.forwarder(), one.forwarderName()))
                                .stream(),
                        transportService.forwarders().stream())
                .toList();
    }

    public @Nullable String save() {
        ForwarderDetails typed = new ForwarderDetails(forwarder, name, number, byAir);
        return switch (present()
                .flatMap(one -> transportService.change(one.id(), typed))
                .orElseGet(() -> transportService.open(this::isTicked, typed))) {
            case SaveResult.Stored stored ->
                consolePageContext.go(
                        stored.ids().size() == 1
                                ? "transports?transport=" + stored.ids().getFirst()
                                : "transports",
                        "transport.saved");
            case SaveResult.NotStored not ->
                consolePageContext.refuse(not.faults().getFirst().in(consolePageContext.text()));
        };
    }

    public String end() {
        return consolePageContext.go(
                pageAddress.again(),
                transportService.end(pageAddress.text("transport")) ? "transport.ended" : "transport.none");
    }

    public @Nullable String makeLink() throws WriterException {
        if (page.chosen().stream().anyMatch(way -> driverLinkService.wouldSilenceAnother(way.seen()))) {
            return consolePageContext.refuse(consolePageContext.say("transport.link-of-another"));
        }
        Optional<String> url = driverLinkService
                .create(pageAddress.text("transport"))
                .map(link -> link.url().reveal());
        if (url.isEmpty()) {
            return consolePageContext.refuse(consolePageContext.say("transport.ended"));
        }
        made = List.of(new ShownLink(url.get(), QrPicture.of(url.get())));
        return null;
    }

    /** The link that this request has made, or none. */
    public List<ShownLink> made() {
        return made;
    }

    public String getForwarder() {
        return forwarder.value();
    }

    public void setForwarder(@Nullable String forwarder) {
        this.forwarder = forwarder == null ? PartyId.NONE : new PartyId(forwarder.strip());
    }

    public String getName() {
        return name;
    }

    public void setName(@Nullable String name) {
        this.name = name == null ? "" : name.strip();
    }

    public String getNumber() {
        return number;
    }

    public void setNumber(@Nullable String number) {
        this.number = number == null ? "" : number.strip();
    }

    public boolean isByAir() {
        return byAir;
    }

    public void setByAir(boolean byAir) {
        this.byAir = byAir;
    }
}
