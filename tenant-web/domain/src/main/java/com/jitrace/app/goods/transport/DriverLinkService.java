package com.jitrace.app.goods.transport;

import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.AccessDeniedException;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.credential.SecretText;
import com.jitrace.app.organisation.grantor.AccessGrantorValidityQueries;
import com.jitrace.app.organisation.link.NewSecretLink;
import com.jitrace.app.organisation.link.SecretLink;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import com.jitrace.app.organisation.link.SecretLinkService;
import com.jitrace.app.organisation.site.SiteFinder;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Gives out and takes the links with which a driver, who has no account, adds positions to one transport. A link reads neither goods nor positions. */
@ApplicationScoped
public class DriverLinkService {

    /** The transport, and the random part. */
    private static final Pattern TOKEN = Pattern.compile("([0-9a-f]{32})[\\w-]+");

    /** @param url is not stored, so it can be shown only now */
    public record DriverLink(SecretText url, long expires) {}

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final VisibleTransportQueries visibleTransportQueries;

    private final WaypointWriter writer;
    private final BaseUrl base;

    private final TransportRepository transportRepository;
    private final SecretLinkService secretLinkService;
    private final DriverLinkHandler driverLinkHandler;
    private final AccessGrantorValidityQueries accessGrantorValidityQueries;
    private final OrganisationDirectory organisationDirectory;
    private final SiteFinder siteFinder;

    @Inject
    DriverLinkService(
            UnitOfWork unitOfWork,
            Databases databases,
            VisibleTransportQueries visibleTransportQueries,
            WaypointWriter writer,
            BaseUrl base,
            TransportRepository transportRepository,
            SecretLinkService secretLinkService,
            DriverLinkHandler driverLinkHandler,
            AccessGrantorValidityQueries accessGrantorValidityQueries,
            OrganisationDirectory organisationDirectory,
            SiteFinder siteFinder) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.visibleTransportQueries = visibleTransportQueries;

        this.writer = writer;
        this.base = base;

        this.transportRepository = transportRepository;
        this.secretLinkService = secretLinkService;
        this.driverLinkHandler = driverLinkHandler;
        this.accessGrantorValidityQueries = accessGrantorValidityQueries;
        this.organisationDirectory = organisationDirectory;
        this.siteFinder = siteFinder;
    }

    /** Replaces the transport's earlier link. Empty unless this organisation has such a transport on its way. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
    public Optional<DriverLink> create(String id) {
        return visibleTransportQueries
                .find(id)
                .filter(found -> found.transport().endsAt() > unitOfWork.now())
                .map(found -> {
                    if (wouldSilenceAnother(found)) {
                        throw new AccessDeniedException(
                                "only its opener, brand or forwarder replaces the link of another party");
                    }
                    String transport = found.transport().id();
                    NewSecretLink wanted = accessGrantorValidityQueries
                            .ofLink(unitOfWork.user())
                            .newLink(SecretLinkPurpose.DRIVER, transport)
                            .withDetail(found.party().value())
                            .withSecretPrefix(transport);
                    SecretLinkService.IssuedLink link = databases.inTransaction(
                            found.brand(),
                            () -> transportRepository
                                    .lock(transport)
                                    .map(locked -> secretLinkService.replace(wanted))
                                    .orElseThrow());
                    return new DriverLink(new SecretText(base.value() + link.address()), link.expiresAt());
                });
    }

    /** Whether a new link would end the working link of a party whose watch this one may not weaken. */
    public boolean wouldSilenceAnother(VisibleTransport found) {
        return !found.ownsWatch()
                && !found.asForwarder()
                && databases
                        .readOnly(
                                found.brand(), () -> openLinks(found.transport().id()))
                        .stream()
                        .flatMap(link -> driverLinkHandler.open(link).stream())
                        .anyMatch(party -> !party.equals(found.party().value()));
    }

    /** Ends the link if this party gave it out; in the transaction of the transport's brand. */
    void endLinkOf(PartyId party, String transport) {
        if (openLinks(transport).stream().anyMatch(link -> link.detail().equals(party.value()))) {
            secretLinkService.end(SecretLinkPurpose.DRIVER, transport);
        }
    }

    private List<SecretLink> openLinks(String transport) {
        return secretLinkService.listOpen(SecretLinkPurpose.DRIVER, List.of(transport));
    }

    /**
     * Empty for a link that is unknown or has ended.
     *
     * @param reader gets the time zone of the organisation that gave out the link, if it has one
     */
    public Optional<AddedWaypoints> add(String token, Function<Optional<ZoneId>, List<ReportedPosition>> reader) {
        Matcher parts = TOKEN.matcher(token);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String id = parts.group(1);
        return visibleTransportQueries
                .brandOf(id)
                .flatMap(brand -> secretLinkService
                        .openAt(brand, token, driverLinkHandler)
                        .map(PartyId::new)
                        .flatMap(party -> write(brand, id, party, reader.apply(zoneOf(party)))));
    }

    private Optional<ZoneId> zoneOf(PartyId party) {
        return organisationDirectory
                .partyById(party)
                .flatMap(grantor -> databases.readOnly(grantor.organisation(), siteFinder::chosenZone));
    }

    private Optional<AddedWaypoints> write(
            OrganisationId brand, String id, PartyId party, List<ReportedPosition> positions) {
        Instant now = Instant.ofEpochMilli(unitOfWork.now());
        return databases.inTransaction(
                brand,
                () -> transportRepository
                        .lock(id)
                        .filter(transport -> transport.takesPointsByLink(now))
                        .map(transport -> writer.write(transport, positions, Waypoint.WaypointSource.DRIVER, party)));
    }
}
