package com.jitrace.app.goods.transport;

import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.organisation.account.AccessDeniedException;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.credential.SecretText;
import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.grantor.AccessGrantor;
import com.jitrace.app.organisation.partner.PartnershipService;
import com.jitrace.app.organisation.partner.PartnershipState;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Gives out and takes the links with which a driver, who has no account, adds positions to one transport. A link reads neither goods nor positions. */
@ApplicationScoped
public class DriverLinkService {
    static final Duration VALID_MAX = Duration.ofDays(30);

    /** The transport, the party that gave the link out, and the secret. */
    private static final Pattern TOKEN = Pattern.compile("([0-9a-f]{32})([0-9a-f]{32})[\\w-]{43}");

    /** @param url is not stored, so it can be shown only now */
    public record DriverLink(SecretText url, long expires) {}

    private final UnitOfWork unitOfWork;
    private final VisibleTransportQueries visibleTransportQueries;
    private final PartnershipService partnershipService;
    private final WaypointWriter writer;
    private final BaseUrl base;
    private final RandomGenerator random;
    private final TransportRepository transportRepository;

    @Inject
    DriverLinkService(
            UnitOfWork unitOfWork,
            VisibleTransportQueries visibleTransportQueries,
            PartnershipService partnershipService,
            WaypointWriter writer,
            BaseUrl base,
            RandomGenerator random,
            TransportRepository transportRepository) {
        this.unitOfWork = unitOfWork;
        this.visibleTransportQueries = visibleTransportQueries;
        this.partnershipService = partnershipService;
        this.writer = writer;
        this.base = base;
        this.random = random;
        this.transportRepository = transportRepository;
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
                    AccessGrantor maker = visibleTransportQueries.linkMaker();
                    String token = found.transport().id() + found.party() + SecretTokens.random(random);
                    long until = unitOfWork.now() + VALID_MAX.toMillis();
                    return unitOfWork.inDatabaseOf(found.brand(), () -> {
                        transportRepository
                                .lock(found.transport().id())
                                .orElseThrow()
                                .giveLink(token, found.party(), Instant.ofEpochMilli(until), maker);
                        return new DriverLink(new SecretText(base.value() + "/m/#drive/" + token), until);
                    });
                });
    }

    /** Whether a new link would end the working link of a party whose watch this one may not weaken. */
    public boolean wouldSilenceAnother(VisibleTransport found) {
        String present = found.transport().linkParty();
        return !found.ownsWatch()
                && !found.asForwarder()
                && !present.equals(found.party())
                && visibleTransportQueries.hasLink(
                        found.brand(), found.transport().id())
                && partnershipService.states(List.of(present)).apply(present) != PartnershipState.ENDED;
    }

    /** Empty for a link that is unknown or has ended. */
    public Optional<AddedWaypoints> add(String token, List<ReportedPosition> positions) {
        Matcher parts = TOKEN.matcher(token);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String party = parts.group(2);
        Instant now = Instant.ofEpochMilli(unitOfWork.now());

        return visibleTransportQueries
                .brandOf(parts.group(1))
                .filter(brand -> partnershipService.states(List.of(party)).apply(party) != PartnershipState.ENDED)
                .filter(brand -> visibleTransportQueries.hasLink(brand, parts.group(1)))
                .flatMap(brand -> unitOfWork.inDatabaseOf(
                        brand,
                        () -> transportRepository
                                .lock(parts.group(1))
                                .filter(transport -> transport.takesPointsByLink(token, now))
                                .map(transport ->
                                        writer.write(transport, positions, Waypoint.WaypointSource.DRIVER, party))));
    }
}
