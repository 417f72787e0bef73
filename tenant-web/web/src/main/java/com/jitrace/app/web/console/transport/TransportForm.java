package com.jitrace.app.web.console.transport;

import com.google.zxing.WriterException;
import com.jitrace.app.goods.transport.ArrangingTransports;
import com.jitrace.app.goods.transport.DriverLinks;
import com.jitrace.app.goods.transport.Forwarding;
import com.jitrace.app.goods.transport.OpenShipment;
import com.jitrace.app.goods.transport.Transport;
import com.jitrace.app.organisation.partner.Partners;
import com.jitrace.app.table.ListOutcome;
import com.jitrace.app.text.Spelling;
import com.jitrace.app.web.console.layout.Here;
import com.jitrace.app.web.console.layout.QrPicture;
import com.jitrace.app.web.console.layout.Shell;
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
public class TransportForm {
    private static final int SHIPMENTS_OFFERED_MAX = 100;

    private String forwarder = "";
    private String name = "";
    private String number = "";
    private boolean byAir;
    private List<ShownLink> made = List.of();
    private @Nullable List<OpenShipment> shipments;

    public record ShownLink(String url, QrPicture picture) {}

    private final TransportsPage page;
    private final ArrangingTransports arranging;
    private final DriverLinks links;
    private final Here here;
    private final Shell shell;

    @Inject
    TransportForm(TransportsPage page, ArrangingTransports arranging, DriverLinks links, Here here, Shell shell) {
        this.page = page;
        this.arranging = arranging;
        this.links = links;
        this.here = here;
        this.shell = shell;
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
    public List<OpenShipment> shipments() {
        if (shipments == null) {
            String text = Spelling.fold(here.text("q"));
            shipments = arranging.openShipments().stream()
                    .filter(one -> Spelling.fold(one.senderName() + one.receiverName() + one.despatch())
                            .contains(text))
                    .limit(SHIPMENTS_OFFERED_MAX)
                    .toList();
        }
        return shipments;
    }

    public boolean isTicked(OpenShipment shipment) {
        return here.texts("shipment").contains(String.valueOf(shipment.id()));
    }

    public List<Partners.Addressee> forwarders() {
        return Stream.concat(
                        present()
                                .filter(one -> !one.forwarder().isEmpty())
                                .map(one -> new Partners.Addressee(one.forwarder(), one.forwarderName()))
                                .stream(),
                        arranging.forwarders().stream())
                .toList();
    }

    public @Nullable String save() {
        Forwarding typed = new Forwarding(forwarder, name, number, byAir);
        return switch (present()
                .flatMap(one -> arranging.change(one.id(), typed))
                .orElseGet(() -> arranging.open(this::isTicked, typed))) {
            case ListOutcome.Stored stored ->
                shell.go(
                        stored.ids().size() == 1
                                ? "transports?transport=" + stored.ids().getFirst()
                                : "transports",
                        "transport.saved");
            case ListOutcome.NotStored not ->
                shell.refuse(not.faults().getFirst().in(shell.text()));
        };
    }

    public String end() {
        return shell.go(here.again(), arranging.end(here.text("transport")) ? "transport.ended" : "transport.none");
    }

    public @Nullable String makeLink() throws WriterException {
        if (page.chosen().stream().anyMatch(way -> links.wouldSilenceAnother(way.seen()))) {
            return shell.refuse(shell.say("transport.link-of-another"));
        }
        Optional<String> url =
                links.create(here.text("transport")).map(link -> link.url().reveal());
        if (url.isEmpty()) {
            return shell.refuse(shell.say("transport.ended"));
        }
        made = List.of(new ShownLink(url.get(), QrPicture.of(url.get())));
        return null;
    }

    /** The link that this request has made, or none. */
    public List<ShownLink> made() {
        return made;
    }

    public String getForwarder() {
        return forwarder;
    }

    public void setForwarder(@Nullable String forwarder) {
        this.forwarder = forwarder == null ? "" : forwarder.strip();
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
