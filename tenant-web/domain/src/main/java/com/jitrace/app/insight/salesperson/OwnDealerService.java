package com.jitrace.app.insight.salesperson;

import com.jitrace.app.channel.alert.AlertRepository;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.insight.numbers.BookGrouping;
import com.jitrace.app.insight.numbers.BookPeriod;
import com.jitrace.app.insight.numbers.BookSelection;
import com.jitrace.app.insight.numbers.Measures;
import com.jitrace.app.insight.numbers.StockAndSalesBook;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.partner.DealerAssignments;
import com.jitrace.app.organisation.partner.PartnerDirectory;
import com.jitrace.app.organisation.partner.PartnerDirectoryEntry;
import com.jitrace.app.organisation.site.SiteFinder;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.text.Texts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** All that a salesperson reads. Each method asks {@link DealerAssignments} again, so a caller can only narrow their dealers. */
@ApplicationScoped
@Allowed(Role.SALESPERSON)
public class OwnDealerService {
    private final UnitOfWork unitOfWork;
    private final DealerAssignments dealerAssignments;
    private final AlertRepository alertRepository;
    private final OrganisationDirectory organisationDirectory;
    private final SiteFinder siteFinder;
    private final StockAndSalesBook book;

    @Inject
    OwnDealerService(
            UnitOfWork unitOfWork,
            DealerAssignments dealerAssignments,
            AlertRepository alertRepository,
            OrganisationDirectory organisationDirectory,
            SiteFinder siteFinder,
            StockAndSalesBook book) {
        this.unitOfWork = unitOfWork;
        this.dealerAssignments = dealerAssignments;
        this.alertRepository = alertRepository;
        this.organisationDirectory = organisationDirectory;
        this.siteFinder = siteFinder;
        this.book = book;
    }

    /** By name. */
    public List<PartnerDirectoryEntry> dealers() {
        return PartnerDirectory.sorted(dealerAssignments.dealersOf(unitOfWork.user()), PartnerDirectoryEntry::name);
    }

    /**
     * @param days up to and including today
     * @param party of one of their dealers, or "" for all; any other gives no rows
     */
    public DealerTrade trade(int days, PartyId party) {
        List<PartnerDirectoryEntry> dealers = dealers().stream()
                .filter(dealer -> party.isEmpty() || dealer.party().equals(party))
                .toList();
        Set<PartyId> parties =
                dealers.stream().map(PartnerDirectoryEntry::party).collect(Collectors.toSet());
        PartyId brand = organisationDirectory.brandParty(unitOfWork.user().organisation());
        return unitOfWork.readOnly(() -> {
            BookPeriod period = BookPeriod.ofDays(days, siteFinder.dayAt(unitOfWork.now()), siteFinder.zone());
            Map<String, Measures> byParty = book.read(
                    BookSelection.ofBrand(brand, period, BookGrouping.PARTY).onlyOf(parties),
                    StockAndSalesBook.Part.TRADE,
                    StockAndSalesBook.Part.STOCK,
                    StockAndSalesBook.Part.DIVERSION);
            Map<String, Measures> byDay = book.read(
                    BookSelection.ofBrand(brand, period, BookGrouping.DAY).onlyOf(parties),
                    StockAndSalesBook.Part.TRADE);
            return new DealerTrade(
                    dealers.stream()
                            .map(dealer -> new DealerTrade.Dealer(
                                    dealer, byParty.getOrDefault(dealer.party().value(), Measures.NONE)))
                            .toList(),
                    new TreeMap<>(byDay)
                            .descendingMap().entrySet().stream()
                                    .map(day -> new DealerTrade.Day(day.getKey(), day.getValue()))
                                    .toList());
        });
    }

    /** The open ones, strongest first. */
    public List<DealerAlert> alerts(Texts texts) {
        List<PartyId> parties = dealerAssignments.dealersOf(unitOfWork.user()).stream()
                .map(PartnerDirectoryEntry::party)
                .toList();
        return unitOfWork.readOnly(() -> alertRepository.openOfPartners(parties)).stream()
                .map(alert -> DealerAlert.of(alert, texts))
                .toList();
    }
}
