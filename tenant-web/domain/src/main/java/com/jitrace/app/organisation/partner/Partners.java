package com.jitrace.app.organisation.partner;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.text.Spelling;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;

/** A brand's directory of its partners. */
@ApplicationScoped
public class Partners {
    /** A party to which goods can be shipped. */
    public record Addressee(String party, String name) {}

    private final Databases databases;
    private final Organisations organisations;
    private final Partnerships partnerships;

    @Inject
    Partners(Databases databases, Organisations organisations, Partnerships partnerships) {
        this.partnerships = partnerships;
        this.databases = databases;
        this.organisations = organisations;
    }

    public List<Partner> all(OrganisationId brand) {
        return databases.of(
                brand,
                session -> session.createQuery("from Partner p order by p.name", Partner.class)
                        .list());
    }

    public Set<String> ids(Session session) {
        return session.createQuery("select p.partyId from Partner p", String.class).stream()
                .collect(Collectors.toSet());
    }

    /** The partner's name, if the party is in this directory. */
    public Optional<String> name(Session session, String partyId) {
        return Optional.ofNullable(session.find(Partner.class, partyId)).map(Partner::name);
    }

    /**
     * The partners to which an organisation can ship a brand's goods: those that the brand lets it see. Empty for organisations that are no partner
     * of the brand.
     */
    public List<Addressee> addressees(OrganisationId self, OrganisationId brand) {
        Optional<Party> own = partnerships.lasting(self, brand);
        if (own.isEmpty()) {
            return List.of();
        }
        return databases.of(
                brand,
                session -> seen(session, own.get().id()).stream()
                        .flatMap(id -> Optional.ofNullable(session.find(Partner.class, id)).stream())
                        .map(found -> new Addressee(found.partyId(), found.name()))
                        .sorted(Comparator.comparing(Addressee::name))
                        .toList());
    }

    /** All to whom an organisation can ship: its own partners, its brands, and the partners that those let it see. */
    public List<Addressee> addressees(OrganisationId self) {
        List<Addressee> all = partnerships.lasting(self).stream()
                .flatMap(party -> receivers(self, party.tenant()).stream())
                .distinct()
                .toList();
        Function<String, PartnershipState> states =
                partnerships.states(all.stream().map(Addressee::party).toList());
        return all.stream()
                .filter(one -> states.apply(one.party()) != PartnershipState.ENDED)
                .toList();
    }

    /** The same for the goods of one brand, with former partners, so that a refusal can say why. */
    public List<Addressee> receivers(OrganisationId self, OrganisationId brand) {
        if (brand.equals(self)) {
            List<Addressee> own = all(self).stream()
                    .map(partner -> new Addressee(partner.partyId(), partner.name()))
                    .toList();
            // the brands for which it works may take its goods as parts
            return Stream.concat(
                            own.stream(),
                            partnerships.lasting(self).stream()
                                    .map(Party::tenant)
                                    .filter(other -> !other.equals(self))
                                    .flatMap(this::asAddressee)
                                    .filter(customer -> own.stream()
                                            .noneMatch(one ->
                                                    Spelling.fold(one.name()).equals(Spelling.fold(customer.name())))))
                    .toList();
        }
        return Stream.concat(addressees(self, brand).stream(), asAddressee(brand))
                .toList();
    }

    private Stream<Addressee> asAddressee(OrganisationId brand) {
        return organisations
                .find(brand)
                .map(found -> new Addressee(organisations.brandParty(brand), found.name()))
                .stream();
    }

    /** Whether goods may go from one party to another: within one brand, and between two of its partners only if one sees the other. */
    public boolean mayShip(Party from, String toParty) {
        OrganisationId brand = from.tenant();
        return organisations
                .partyById(toParty)
                .filter(to -> to.tenant().equals(brand) && !organisations.hasEnded(to.organisation()))
                .filter(to -> from.organisation().equals(brand)
                        || to.organisation().equals(brand)
                        || to.id().equals(from.id())
                        || databases.of(
                                brand,
                                session -> seen(session, from.id()).contains(toParty)
                                        || seen(session, toParty).contains(from.id())))
                .isPresent();
    }

    public boolean lasts(Party party) {
        return partnerships.lasts(party);
    }

    /** Whether neither's partnership has ended. */
    public boolean bothLast(Party from, String toParty) {
        return partnerships.lasts(from)
                && organisations.partyById(toParty).filter(partnerships::lasts).isPresent();
    }

    /** The parties that a partner can see as addressees: those that the brand chose, the one above it and those below it. */
    public Set<String> seen(Session session, String partyId) {
        return Set.copyOf(Sql.of(
                        "SELECT sees_party_id FROM partner_addressee WHERE party_id = ? UNION SELECT party_id FROM partner WHERE parent = ?"
                                + " UNION SELECT parent FROM partner WHERE party_id = ? AND parent <> ''",
                        partyId,
                        partyId,
                        partyId)
                .texts(session));
    }

    /** @param parent the party of the partner that admitted it, or "" */
    public void add(OrganisationId brand, String partyId, String name, String parent, long now) {
        databases.of(brand, session -> {
            if (session.find(Partner.class, partyId) == null) {
                session.persist(new Partner(partyId, name, parent, now));
            }
            return true;
        });
        organisations.partyById(partyId).ifPresent(partnerships::begin);
    }
}
