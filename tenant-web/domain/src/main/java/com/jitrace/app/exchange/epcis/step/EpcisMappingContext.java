package com.jitrace.app.exchange.epcis.step;

import com.jitrace.app.exchange.epcis.format.EpcisEvent;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.serial.AuthorisedProducers;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.chain.entry.AuthorisableAct;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What the events of a document share.
 *
 * @param states of items, as their brand's record has them before the document
 * @param makers of the sender's own products
 * @param outsideCustomers their GLNs
 * @param isSilent whether a partner of the sender records nothing
 */
record EpcisMappingContext(
        OrganisationId self,
        EpcisStepPlan plan,
        GtinGlnDirectory directory,
        DocumentEpcResolver goods,
        Function<IssuedItem, ItemState> states,
        AuthorisedProducers makers,
        Set<String> outsideCustomers,
        BiPredicate<OrganisationId, PartyId> mayShip,
        Predicate<PartyId> isSilent) {
    private static final Set<AuthorisableAct> ACTS_OF_MAKERS = Set.of(
            AuthorisableAct.RELEASE,
            AuthorisableAct.PACK,
            AuthorisableAct.UNPACK,
            AuthorisableAct.SHIP,
            AuthorisableAct.CANCEL,
            AuthorisableAct.DESTROY,
            AuthorisableAct.CORRECT);

    private static final Set<AuthorisableAct> ACTS_FOR_PARTNERS =
            Set.of(AuthorisableAct.SHIP, AuthorisableAct.RECEIVE, AuthorisableAct.RETURN, AuthorisableAct.SELL);

    long now() {
        return makers.now();
    }

    boolean isSentByBrand() {
        return directory.brands().contains(self);
    }

    /**
     * Whether the event tells of a step that another party has to record. A brand records the steps of its contract packer in its own name, as long
     * as the packer has not taken the goods over itself.
     *
     * @param item any of its goods, if one is known
     */
    boolean isOfAnotherParty(EpcisEvent event, AuthorisableAct kind, Optional<IssuedItem> item) {
        return item.filter(one -> isForPartner(event, kind, one)).isEmpty()
                && item.map(one -> Set.of(one.brand())).orElseGet(directory::brands).stream()
                        .anyMatch(brand -> directory.isOfAnotherParty(event, brand)
                                && !(brand.equals(self) && ACTS_OF_MAKERS.contains(kind) && isOfPacker(event, item)));
    }

    /** Whether the brand names as the source a partner that records nothing, and has the item or was sent it. */
    boolean isForPartner(EpcisEvent event, AuthorisableAct kind, IssuedItem item) {
        if (!item.brand().equals(self) || !ACTS_FOR_PARTNERS.contains(kind)) {
            return false;
        }
        return directory.source(event, self).stream()
                .anyMatch(party -> !party.equals(directory.ownParty(self))
                        && isSilent.test(party)
                        && isWith(states.apply(item), party));
    }

    private static boolean isWith(ItemState state, PartyId party) {
        return state.status().equals(ItemState.RELEASED)
                && state.custody().holder().equals(party);
    }

    private boolean isOfPacker(EpcisEvent event, Optional<IssuedItem> item) {
        return directory.authors(event, self).stream()
                .anyMatch(party -> item.map(
                                one -> makers.makes(party, one.productId()) && isWithBrand(states.apply(one), party))
                        .orElseGet(() -> makers.makesAny(party)));
    }

    private boolean isWithBrand(ItemState state, PartyId packer) {
        return state.status().equals(ItemState.ISSUED)
                || (state.custodian().equals(directory.ownParty(self))
                        && !state.addressee().equals(packer));
    }

    /** The site of a packer counts for the brand that records its step. */
    Optional<PlaceInput> place(EpcisEvent event, Set<IssuedItem> items) {
        Set<OrganisationId> brands = items.isEmpty()
                ? directory.brands()
                : items.stream().map(IssuedItem::brand).collect(Collectors.toSet());
        return directory
                .place(event, brands)
                .or(() -> brands.contains(self) && directory.isOfAnotherParty(event, self)
                        ? directory.placeOfPartner(event, self)
                        : Optional.empty());
    }
}
