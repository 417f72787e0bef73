package com.jitrace.app.goods.transport;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.AccessDeniedException;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.partner.PartnerLookup;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.SaveResult;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lets the sender, the receiver or the brand put shipments into a transport, and say who carries it. Only its opener and the brand can weaken its watch, and the brand's security log has each such change. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class TransportService {
    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final VisibleTransportQueries visibleTransportQueries;
    private final OpenShipmentFinder openShipmentFinder;
    private final PartnerLookup partnerLookup;
    private final EventPublisher eventPublisher;
    private final SecurityLog log;
    private final TransportRepository transportRepository;
    private final TransportedGoodsRepository transportedGoodsRepository;
    private final DriverLinkService driverLinkService;

    @Inject
    TransportService(
            UnitOfWork unitOfWork,
            Databases databases,
            VisibleTransportQueries visibleTransportQueries,
            OpenShipmentFinder openShipmentFinder,
            PartnerLookup partnerLookup,
            EventPublisher eventPublisher,
            SecurityLog log,
            TransportRepository transportRepository,
            TransportedGoodsRepository transportedGoodsRepository,
            DriverLinkService driverLinkService) {
        this.transportedGoodsRepository = transportedGoodsRepository;
        this.log = log;
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.visibleTransportQueries = visibleTransportQueries;
        this.openShipmentFinder = openShipmentFinder;
        this.partnerLookup = partnerLookup;
        this.eventPublisher = eventPublisher;
        this.transportRepository = transportRepository;
        this.driverLinkService = driverLinkService;
    }

    /** Newest first. */
    public List<ShipmentWithoutTransport> openShipments() {
        return visibleTransportQueries.ownParties().stream()
                .flatMap(party -> openShipmentFinder.of(party).shipments().stream())
                .sorted(Comparator.comparingLong(ShipmentWithoutTransport::id).reversed())
                .toList();
    }

    /** The partners that this organisation can name as a forwarder. */
    public List<PartnerLookup.Addressee> forwarders() {
        return partnerLookup.addressees(unitOfWork.user().organisation());
    }

    /** Opens one transport for each sender and receiver among the chosen shipments, and gives their ids. */
    public SaveResult open(Predicate<ShipmentWithoutTransport> chosen, ForwarderDetails typed) {
        return withChecked(typed, Optional.empty(), forwarding -> {
            List<String> ids = new ArrayList<>();
            for (Party party : visibleTransportQueries.ownParties()) {
                OpenShipmentFinder.Found found = openShipmentFinder.of(party);
                found.shipments().stream()
                        .filter(chosen)
                        .collect(Collectors.groupingBy(one -> one.sender().value() + one.receiver()))
                        .values()
                        .forEach(together -> store(party, together, found.lastLeaf(), forwarding)
                                .ifPresent(ids::add));
            }
            return ids.isEmpty()
                    ? refused("shipments", "transport.no-shipment")
                    : new SaveResult.Stored(ids, ids.size(), 0, List.of());
        });
    }

    private Optional<String> store(
            Party opener, List<ShipmentWithoutTransport> together, long lastLeaf, ForwarderDetails forwarding) {
        String id = unitOfWork.newId();
        OrganisationId brand = together.getFirst().brand();
        announce(id, brand, forwarding.partner());
        return databases.inTransaction(brand, () -> {
            if (!transportedGoodsRepository.lockUntaken(together)) {
                return Optional.empty();
            }
            transportRepository.add(
                    new TransportEntity(id, together, forwarding, opener.id().value(), lastLeaf, now()));
            transportedGoodsRepository.add(id, together);
            // of a new transport, only the higher speed is logged
            changes(
                            id,
                            new ForwarderDetails(
                                    forwarding.partner(), forwarding.name(), forwarding.trackingNumber(), false),
                            forwarding)
                    .forEach(change ->
                            log.recordAtBrand(brand, unitOfWork.user(), SecurityEvent.Kind.TRANSPORT_CHANGED, change));
            eventPublisher.publish(new TransportRecheckDueEvent(id, 0));
            return Optional.of(id);
        });
    }

    /** Empty when this organisation has no such transport. */
    public Optional<SaveResult> change(String id, ForwarderDetails typed) {
        return arranged(id)
                .map(found -> found.transport().endsAt() <= unitOfWork.now()
                        ? refused("", "transport.ended")
                        : withChecked(typed, Optional.of(found.transport()), forwarding -> change(found, forwarding)));
    }

    private void announce(String id, OrganisationId brand, PartyId forwarder) {
        databases.inControlTransaction(() -> {
            transportRepository.announce(id, brand, forwarder, unitOfWork.now());
            return true;
        });
    }

    private SaveResult change(VisibleTransport found, ForwarderDetails wanted) {
        String id = found.transport().id();
        requireRight(found, found.transport(), wanted);
        announce(id, found.brand(), wanted.partner());
        return databases.inTransaction(found.brand(), () -> {
            TransportEntity locked = transportRepository.lock(id).orElseThrow();
            Transport before = locked.snapshot();
            // the opener may have changed it meanwhile
            requireRight(found, before, wanted);
            if (!before.forwarder().equals(wanted.partner())) {
                driverLinkService.endLinkOf(before.forwarder(), id);
            }
            locked.forwardBy(wanted);
            changes(id, before.forwarding(), wanted)
                    .forEach(change -> log.recordAtBrand(
                            found.brand(), unitOfWork.user(), SecurityEvent.Kind.TRANSPORT_CHANGED, change));
            return new SaveResult.Stored(List.of(id), 0, 1, List.of());
        });
    }

    private static void requireRight(VisibleTransport found, Transport present, ForwarderDetails wanted) {
        boolean keepsWatch = present.byAir() == wanted.byAir()
                && present.trackingNumber().equals(wanted.trackingNumber())
                && (present.forwarder().isEmpty() || present.forwarder().equals(wanted.partner()));
        if (!keepsWatch && !found.ownsWatch()) {
            throw new AccessDeniedException("only its opener or brand changes the watch of a transport");
        }
    }

    /** The subjects of the entries for the security log. */
    private static List<String> changes(String id, ForwarderDetails before, ForwarderDetails after) {
        return Stream.of(
                        difference("byAir", String.valueOf(before.byAir()), String.valueOf(after.byAir())),
                        difference("trackingNumber", before.trackingNumber(), after.trackingNumber()),
                        difference("forwarder", before.name(), after.name()))
                .flatMap(Optional::stream)
                .map(change -> id + " " + change)
                .toList();
    }

    private static Optional<String> difference(String field, String before, String after) {
        return before.equals(after)
                ? Optional.empty()
                : Optional.of(
                        field + ": " + (before.isEmpty() ? "–" : before) + " → " + (after.isEmpty() ? "–" : after));
    }

    /** For a receiver that records no receipt. False when this organisation has no such transport. */
    public boolean end(String id) {
        Optional<VisibleTransport> visible = visibleTransportQueries.find(id);
        if (visible.filter(found -> !found.ownsWatch()).isPresent()) {
            throw new AccessDeniedException("only its opener or brand ends a transport");
        }
        return visible.map(found -> databases.inTransaction(found.brand(), () -> {
                    TransportEntity locked =
                            transportRepository.lock(found.transport().id()).orElseThrow();
                    if (locked.isOnTheWay(now())) {
                        locked.end(now());
                        log.recordAtBrand(found.brand(), unitOfWork.user(), SecurityEvent.Kind.TRANSPORT_ENDED, id);
                    }
                    return true;
                }))
                .orElse(false);
    }

    private Optional<VisibleTransport> arranged(String id) {
        Optional<VisibleTransport> found = visibleTransportQueries.find(id);
        if (found.filter(VisibleTransport::asForwarder).isPresent()) {
            throw new AccessDeniedException("only its sender, receiver or brand changes a transport");
        }
        return found;
    }

    /** The present forwarder may stay, although another party has named it. */
    private SaveResult withChecked(
            ForwarderDetails typed, Optional<Transport> present, Function<ForwarderDetails, SaveResult> work) {
        if (Math.max(typed.name().length(), typed.trackingNumber().length()) > ForwarderDetails.CHARACTERS_MAX) {
            return refused("", "transport.too-long", ForwarderDetails.CHARACTERS_MAX);
        } else if (typed.partner().isEmpty()) {
            return work.apply(typed);
        }
        return Stream.concat(
                        present.map(one -> new PartnerLookup.Addressee(one.forwarder(), one.forwarderName())).stream(),
                        forwarders().stream())
                .filter(one -> one.party().equals(typed.partner()))
                .findFirst()
                .map(one -> work.apply(
                        new ForwarderDetails(one.party(), one.name(), typed.trackingNumber(), typed.byAir())))
                .orElseGet(() -> refused("forwarder", "transport.forwarder-unknown"));
    }

    private Instant now() {
        return Instant.ofEpochMilli(unitOfWork.now());
    }

    private static SaveResult refused(String field, String key, Object... arguments) {
        return new SaveResult.NotStored(List.of(FieldFault.of(field, key, arguments)));
    }
}
