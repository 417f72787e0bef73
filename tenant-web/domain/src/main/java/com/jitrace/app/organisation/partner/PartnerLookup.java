package com.jitrace.app.organisation.partner;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** A brand's directory of its partners. */
@ApplicationScoped
public class PartnerLookup {
    private static final int STATES_PER_QUERY_MAX = 500;

    /**
     * A party to which goods can be shipped.
     *
     * @param number the brand's own for this partner; "" for other organisations
     */
    public record Addressee(PartyId party, String name, String number) {
        public Addressee(PartyId party, String name) {
            this(party, name, "");
        }

        /** Tells it from others of the same name. */
        public String label() {
            return number.isEmpty() ? name : name + " · " + number;
        }
    }

    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final PartnershipService partnershipService;
    private final PartnerRepository repository;
    private final PartnershipRepository partnershipRepository;

    @Inject
    PartnerLookup(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            PartnershipService partnershipService,
            PartnerRepository repository,
            PartnershipRepository partnershipRepository) {
        this.repository = repository;
        this.partnershipService = partnershipService;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.partnershipRepository = partnershipRepository;
    }

    /** Another web node's changes show within a second. */
    public PartnerDirectory directory(OrganisationId brand) {
        return databases.readOnly(brand, repository::directory);
    }

    /** By name. */
    public List<PartnerDirectoryEntry> all(OrganisationId brand) {
        return directory(brand).all();
    }

    public boolean isPartner(OrganisationId brand, PartyId party) {
        return databases.readOnly(brand, () -> repository.has(party));
    }

    /**
     * The partners to which an organisation can ship a brand's goods: those that the brand lets it see. Empty for organisations that are no partner
     * of the brand.
     */
    public List<Addressee> addressees(OrganisationId self, OrganisationId brand) {
        Optional<Party> own = partnershipService.lasting(self, brand);
        if (own.isEmpty()) {
            return List.of();
        }
        return databases.inTransaction(
                brand,
                () -> partnershipRepository.seen(own.get().id()).stream()
                        .flatMap(id -> partnershipRepository.findPartner(id.value()).stream())
                        .map(found -> new Addressee(found.partyId(), found.name()))
                        .sorted(Comparator.comparing(Addressee::name))
                        .toList());
    }

    /** All to whom an organisation can ship: its own partners, its brands, and the partners that those let it see. */
    public List<Addressee> addressees(OrganisationId self) {
        return lasting(
                partnershipService.lasting(self).stream()
                        .flatMap(party -> receivers(self, party.tenant()).stream())
                        .distinct()
                        .toList()
                        .iterator(),
                Integer.MAX_VALUE);
    }

    /** The first of them that a {@linkplain PartnerDirectory#search search} finds. */
    public List<Addressee> search(OrganisationId self, String text, int countMax) {
        List<Party> parties = partnershipService.lasting(self);
        PartnerDirectory own = directory(self);
        PartnerDirectory others = new PartnerDirectory(parties.stream()
                .filter(party -> !party.tenant().equals(self))
                .flatMap(party -> receivers(self, party.tenant()).stream())
                .distinct()
                .map(one -> new PartnerDirectoryEntry(one.party(), one.name(), PartyId.NONE, PartnerDetails.NONE))
                .toList());
        return lasting(
                Stream.concat(own.search(text), others.search(text))
                        .map(PartnerDirectoryEntry::asAddressee)
                        .iterator(),
                countMax);
    }

    private List<Addressee> lasting(Iterator<Addressee> candidates, int countMax) {
        List<Addressee> found = new ArrayList<>();
        while (candidates.hasNext() && found.size() < countMax) {
            List<Addressee> some = new ArrayList<>();
            while (candidates.hasNext() && some.size() < Math.min(STATES_PER_QUERY_MAX, countMax - found.size())) {
                some.add(candidates.next());
            }
            Function<PartyId, PartnershipState> states = partnershipService.states(
                    some.stream().map(Addressee::party).toList());
            some.stream()
                    .filter(one -> states.apply(one.party()) != PartnershipState.ENDED)
                    .forEach(found::add);
        }
        return found;
    }

    /** The same for the goods of one brand, with former partners, so that a refusal can say why. */
    public List<Addressee> receivers(OrganisationId self, OrganisationId brand) {
        if (brand.equals(self)) {
            PartnerDirectory own = directory(self);
            // the brands for which it works may take its goods as parts
            return Stream.concat(
                            own.all().stream().map(PartnerDirectoryEntry::asAddressee),
                            partnershipService.lasting(self).stream()
                                    .map(Party::tenant)
                                    .filter(other -> !other.equals(self))
                                    .flatMap(this::asAddressee)
                                    .filter(customer ->
                                            own.named(customer.name()).isEmpty()))
                    .toList();
        }
        return Stream.concat(addressees(self, brand).stream(), asAddressee(brand))
                .toList();
    }

    private Stream<Addressee> asAddressee(OrganisationId brand) {
        return organisationDirectory
                .find(brand)
                .map(found -> new Addressee(organisationDirectory.brandParty(brand), found.name()))
                .stream();
    }

    /** Whether goods may go from one party to another: within one brand, and between two of its partners only if one sees the other. */
    public boolean mayShip(Party from, PartyId toParty) {
        OrganisationId brand = from.tenant();
        Optional<Party> to = organisationDirectory.partyById(toParty);
        // a listed partner has no row among the platform's parties
        boolean ofBrand = to.map(
                        found -> found.tenant().equals(brand) && !organisationDirectory.hasEnded(found.organisation()))
                .orElseGet(() -> isPartner(brand, toParty));
        return ofBrand
                && (from.organisation().equals(brand)
                        || to.filter(found -> found.organisation().equals(brand))
                                .isPresent()
                        || toParty.equals(from.id())
                        || databases.inTransaction(
                                brand,
                                () -> partnershipRepository.seen(from.id()).contains(toParty)
                                        || partnershipRepository.seen(toParty).contains(from.id())));
    }

    public boolean hasEnded(PartyId party) {
        return partnershipService.hasEnded(party);
    }

    public boolean lasts(Party party) {
        return partnershipService.lasts(party);
    }

    /** Whether neither's partnership has ended. */
    public boolean bothLast(Party from, PartyId toParty) {
        return partnershipService.lasts(from)
                && organisationDirectory
                        .partyById(toParty)
                        .map(partnershipService::lasts)
                        .orElseGet(() -> isPartner(from.tenant(), toParty) && !partnershipService.hasEnded(toParty));
    }

    /** @param parent the party of the partner that admitted it, or "" */
    public void add(OrganisationId brand, PartyId partyId, String name, PartyId parent, long now) {
        addMissing(brand, List.of(new PartnerDirectoryEntry(partyId, name, parent, PartnerDetails.NONE)), now);
        organisationDirectory.partyById(partyId).ifPresent(partnershipService::begin);
    }

    /** For partners without organisations; repeatable. */
    public void addMissing(OrganisationId brand, List<PartnerDirectoryEntry> entries, long now) {
        databases.inTransaction(brand, () -> {
            repository.addMissing(entries, now);
            return true;
        });
    }
}
