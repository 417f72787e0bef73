package com.jitrace.app.exchange.epcis.subscription;

import com.jitrace.app.exchange.epcis.format.EpcisException;
import com.jitrace.app.exchange.epcis.query.EpcisEventQuery;
import com.jitrace.app.exchange.epcis.query.EpcisNamedQueryRepository;
import com.jitrace.app.exchange.epcis.query.EpcisQueryService;
import com.jitrace.app.exchange.epcis.store.EpcisEventRepository;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.account.TeamService;
import com.jitrace.app.organisation.grantor.AccessGrantor;
import com.jitrace.app.organisation.grantor.AccessGrantorValidityQueries;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.site.SiteFinder;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Lets an organisation's administrators subscribe to its named queries, in the JSON form of EPCIS. Its methods throw {@link EpcisException}. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER})
public class EpcisSubscriptionService {
    static final int SUBSCRIPTIONS_MAX = 20;
    private static final int TOKEN_CHARACTERS_MAX = 500;

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final TeamService teamService;
    private final EpcisQueryService epcisQueryService;
    private final SubscriptionEndpoints endpoints;
    private final AccessGrantorValidityQueries accessGrantorValidityQueries;
    private final EpcisEventRepository epcisEventRepository;
    private final EpcisNamedQueryRepository epcisNamedQueryRepository;
    private final EpcisSubscriptionRepository epcisSubscriptionRepository;
    private final SiteFinder siteFinder;

    @Inject
    EpcisSubscriptionService(
            UnitOfWork unitOfWork,
            Databases databases,
            TeamService teamService,
            EpcisQueryService epcisQueryService,
            SubscriptionEndpoints endpoints,
            AccessGrantorValidityQueries accessGrantorValidityQueries,
            EpcisEventRepository epcisEventRepository,
            EpcisNamedQueryRepository epcisNamedQueryRepository,
            EpcisSubscriptionRepository epcisSubscriptionRepository,
            SiteFinder siteFinder) {
        this.epcisSubscriptionRepository = epcisSubscriptionRepository;
        this.epcisNamedQueryRepository = epcisNamedQueryRepository;
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.teamService = teamService;
        this.epcisQueryService = epcisQueryService;
        this.endpoints = endpoints;
        this.accessGrantorValidityQueries = accessGrantorValidityQueries;
        this.epcisEventRepository = epcisEventRepository;
        this.siteFinder = siteFinder;
    }

    /** Only this answer has the {@code secret} of the webhook. */
    public JsonObject subscribe(String query, JsonObject request) {
        SignedInUser who = teamService.leader();
        RequestOrigin.requireRecentFactor();
        long now = unitOfWork.now();
        Optional<JsonObject> schedule =
                request.get("schedule") instanceof JsonObject given ? Optional.of(given) : Optional.empty();
        boolean streams = request.getBoolean("stream", false);
        String token = request.getString("signatureToken", "");
        if (streams == schedule.isPresent() || token.length() > TOKEN_CHARACTERS_MAX) {
            throw EpcisSubscriptionSchedule.wrong(
                    "Give either a schedule or stream: true, and a signatureToken of at most " + TOKEN_CHARACTERS_MAX
                            + " characters.");
        }
        long due = schedule.map(
                        times -> new EpcisSubscriptionSchedule(times).next(now, siteFinder.zoneOf(who.organisation())))
                .orElse(0L);
        String initial = request.getString("initialRecordTime", "");
        long from = initial.isEmpty() ? Long.MAX_VALUE : EpcisEventQuery.time(initial);
        String url = request.getString("dest", "");
        endpoints.check(url);
        epcisQueryService.requireCurrent();
        AccessGrantor grantor = accessGrantorValidityQueries.required(who);
        return unitOfWork.inTransaction(() -> {
            requireQuery(query);
            if (epcisSubscriptionRepository.count() >= SUBSCRIPTIONS_MAX) {
                throw EpcisSubscriptionSchedule.wrong(
                        "You have " + SUBSCRIPTIONS_MAX + " subscriptions. Delete one first.");
            }
            SubscriptionEndpoints.Endpoint endpoint = endpoints.open(who.organisation(), grantor, query, url, token);
            JsonObjectBuilder described = JsonFactory.object()
                    .add("subscriptionID", endpoint.id())
                    .add("dest", url)
                    .add("createdAt", Instant.ofEpochMilli(now).toString())
                    .add(
                            "initialRecordTime",
                            Instant.ofEpochMilli(initial.isEmpty() ? now : from).toString())
                    .add("reportIfEmpty", !streams && request.getBoolean("reportIfEmpty", false));
            schedule.ifPresentOrElse(times -> described.add("schedule", times), () -> described.add("stream", true));
            JsonObject definition = described.build();
            epcisSubscriptionRepository.insert(
                    endpoint, grantor.keyLine(), query, definition, epcisEventRepository.lastBefore(from), due);
            JsonObjectBuilder answer = JsonFactory.object();
            definition.forEach(answer::add);
            return answer.add("secret", endpoint.secret()).build();
        });
    }

    /** The lock keeps the query from being deleted meanwhile. */
    private void requireQuery(String query) {
        if (!epcisNamedQueryRepository.lock(query)) {
            throw EpcisException.notFound("query");
        }
    }

    public List<JsonObject> all(String query) {
        return databases.inTransaction(teamService.leader().organisation(), () -> {
            requireQuery(query);
            return epcisSubscriptionRepository.definitionsOf(query);
        });
    }

    public JsonObject find(String query, String id) {
        return all(query).stream()
                .filter(one -> one.getString("subscriptionID").equals(id))
                .findFirst()
                .orElseThrow(() -> EpcisException.notFound("subscription"));
    }

    public void unsubscribe(String query, String id) {
        String known = find(query, id).getString("subscriptionID");
        unitOfWork.inTransaction(() -> endpoints.close(known));
    }

    /** Before a query is deleted. For any other user its subscriptions stay, and keep the query. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
    public void endAllIfAdministrator(String query) {
        if (teamService.mayLead()) {
            all(query).forEach(one -> unsubscribe(query, one.getString("subscriptionID")));
        }
    }
}
