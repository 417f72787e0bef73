package com.jitrace.app.goods.recording;

import com.jitrace.app.goods.selection.BrandShare;
import com.jitrace.app.sync.document.Commitments;
import com.jitrace.chain.entry.Details;
import com.jitrace.chain.entry.Place;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;
import org.hibernate.Session;

/** Builds the details of a statement: its time, its place with the commitment to the city, and the authorisation that fits best. */
@ApplicationScoped
class DetailsFactory {
    private final AuthorisationChoice authorisations;
    private final Commitments commitments;

    @Inject
    DetailsFactory(AuthorisationChoice authorisations, Commitments commitments) {
        this.authorisations = authorisations;
        this.commitments = commitments;
    }

    /** The details of every statement about this share; empty when the party never had an authorisation. */
    Optional<Details> of(Session session, Recording.Event act, BrandShare share) {
        Details details = Details.none().withAt(act.at());
        if (act.where().isPresent()) {
            details = details.withPlace(place(session, act.where().get(), act.at()));
        }
        if (share.own()) {
            return Optional.of(details);
        }
        return authorisations.best(session, act.name(), act.where(), share).map(details::withAuth);
    }

    private Place place(Session session, PlaceInput where, long at) {
        Place coarse = Place.of(where.region());
        if (where.city().isEmpty()) {
            return coarse;
        }
        String day =
                LocalDate.ofInstant(Instant.ofEpochMilli(at), ZoneOffset.UTC).toString();
        return new Place(
                coarse.country(),
                coarse.region(),
                Optional.of(commitments.createCommitment(session, where.content(day))));
    }
}
