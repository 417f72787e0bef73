package com.jitrace.app.consumer.campaign;

import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.goods.catalogue.Catalogue;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.suspension.Suspension;
import com.jitrace.app.organisation.tenancy.ListPage;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.ListOutcome;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Lets a brand start, list and end its campaigns. */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class RunningCampaigns {
    /** Each item's page reads those that have not ended. */
    static final int OPEN_MAX = 100;

    private final UnitOfWork unitOfWork;
    private final Catalogue catalogue;

    @Inject
    RunningCampaigns(UnitOfWork unitOfWork, Catalogue catalogue) {
        this.unitOfWork = unitOfWork;
        this.catalogue = catalogue;
    }

    public LocalDate today() {
        return TimeZones.day(unitOfWork.now(), "");
    }

    public ListRows<Campaign> page(ListQuery query) {
        SqlList list = new SqlList(
                        "id",
                        Sql.of("campaign WHERE ?", SqlList.containing(query.text(), "title")),
                        "created_at DESC, id")
                .sortable("title", "title")
                .sortable("when", "first_day")
                .sortable("given", "given")
                .sortable("unused", "unused");
        return unitOfWork
                .inOwnDatabase(session -> list.keys(session, query))
                .load(ids -> unitOfWork.inOwnDatabase(
                        session -> Sql.of("SELECT * FROM campaign WHERE ?", SqlList.inOrder("id", ids))
                                .list(session, Campaign.class)));
    }

    /** One page of them, newest first. */
    public List<Campaign> from(int offset) {
        return unitOfWork.inOwnDatabase(session -> Sql.of(
                        "SELECT * FROM campaign ORDER BY created_at DESC, id LIMIT ? OFFSET ?",
                        ListPage.ROWS_MAX,
                        offset)
                .list(session, Campaign.class));
    }

    public Optional<Campaign> find(String id) {
        return unitOfWork.inOwnDatabase(session -> Campaign.find(session, id));
    }

    public CampaignEffect effect(Campaign campaign) {
        return unitOfWork.inOwnDatabase(session -> CampaignEffect.of(session, campaign, today()));
    }

    /** "" for a campaign of all products. */
    public String productName(Campaign campaign) {
        return unitOfWork.inOwnDatabase(
                session -> String.join("", Catalogue.names(session, List.of(campaign.productId()))));
    }

    /** It offers nothing until it has vouchers. */
    public ListOutcome start(CampaignForm form) {
        LocalDate today = today();
        List<FieldFault> faults = form.faults(today);
        return faults.isEmpty()
                ? unitOfWork.inOwnDatabase(session -> store(session, form, today))
                : new ListOutcome.NotStored(faults);
    }

    private ListOutcome store(Session session, CampaignForm form, LocalDate today) {
        Optional<String> product = form.product().isEmpty()
                ? Optional.of("")
                : catalogue.find(session, form.product()).map(known -> known.id());
        if (Suspension.isInForce(session)) {
            return ListOutcome.NotStored.of("", Suspension.REFUSAL);
        } else if (product.isEmpty()) {
            return ListOutcome.NotStored.of("product", "care.product");
        } else if (Sql.of("SELECT COUNT(*) FROM campaign WHERE NOT stopped AND last_day >= ?", today.toEpochDay())
                        .number(session)
                >= OPEN_MAX) {
            return ListOutcome.NotStored.of("", "campaign.too-many", OPEN_MAX);
        }
        String id = unitOfWork.newId();
        Sql.of(
                        "INSERT INTO campaign (id, title, terms, link, product_id, markets, first_day, last_day, created_at) VALUES (?)",
                        List.of(
                                id,
                                form.title().strip(),
                                form.terms().strip(),
                                form.link().strip(),
                                product.get(),
                                form.areas().collect(Collectors.joining(" ")),
                                form.firstDay(today).orElseThrow().toEpochDay(),
                                form.lastDay().orElseThrow().toEpochDay(),
                                unitOfWork.now()))
                .execute(session);
        return new ListOutcome.Stored(List.of(id), 1, 0, List.of());
    }

    /** Its unused vouchers are deleted, so that another campaign can have them. False for an unknown one. */
    public boolean end(String id) {
        return unitOfWork.inOwnDatabase(session -> {
            Optional<Campaign> campaign = Campaign.lock(session, id);
            campaign.ifPresent(known -> {
                Sql.of("DELETE FROM voucher WHERE campaign_id = ? AND item IS NULL", known.id())
                        .execute(session);
                Sql.of(
                                "UPDATE campaign SET stopped = TRUE, unused = 0, last_day = LEAST(last_day, ?) WHERE id = ?",
                                today().toEpochDay(),
                                known.id())
                        .execute(session);
            });
            return campaign.isPresent();
        });
    }
}
