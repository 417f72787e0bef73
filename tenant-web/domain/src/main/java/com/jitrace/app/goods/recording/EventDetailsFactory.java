package com.jitrace.app.goods.recording;

import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.sync.document.CommitmentFactory;
import com.jitrace.app.sync.document.CommitmentOpening;
import com.jitrace.app.sync.document.CommitmentOpeningRepository;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventPlace;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds the details of a statement: its time, its place with the commitment to the city, and the authorisation that fits best. */
@ApplicationScoped
class EventDetailsFactory {

    private final AuthorisationChooser authorisationChooser;
    private final CommitmentFactory commitmentFactory;
    private final CommitmentOpeningRepository commitmentOpeningRepository;

    @Inject
    EventDetailsFactory(
            AuthorisationChooser authorisationChooser,
            CommitmentFactory commitmentFactory,
            CommitmentOpeningRepository commitmentOpeningRepository) {
        this.authorisationChooser = authorisationChooser;
        this.commitmentFactory = commitmentFactory;
        this.commitmentOpeningRepository = commitmentOpeningRepository;
    }

    /** The details of every statement about this share; empty when the party never had an authorisation. */
    Optional<EventDetails> of(EventRecorder.Event event, SelectionBrandShare share) {
        Series series = series();
        Optional<EventDetails> details = series.of(event, share);
        commitmentOpeningRepository.insertMissing(series.openings());
        return details;
    }

    Series series() {
        return new Series();
    }

    /** Makes the details of many statements with few queries. */
    final class Series {

        private final List<CommitmentOpening> openings = new ArrayList<>();
        private final Map<List<Object>, EventDetails> byEventAndParty = new HashMap<>();
        private final Map<List<Object>, Optional<CertifiedAuthorisation>> chosen = new HashMap<>();

        private Series() {}

        Optional<EventDetails> of(EventRecorder.Event event, SelectionBrandShare share) {
            EventDetails details =
                    byEventAndParty.computeIfAbsent(List.of(event, share.party().id()), first -> details(event));
            return share.own()
                    ? Optional.of(details)
                    : chosen.computeIfAbsent(
                                    List.of(
                                            event.act(),
                                            event.where(),
                                            share.party().id(),
                                            share.products()),
                                    first -> authorisationChooser.best(event.act(), event.where(), share))
                            .map(authorisation -> under(authorisation, details, event));
        }

        private EventDetails under(
                CertifiedAuthorisation authorisation, EventDetails details, EventRecorder.Event event) {
            return details.place()
                    .flatMap(place -> event.where()
                            .map(where ->
                                    new EventPlace(place.country(), where.codeUnder(authorisation), place.open())))
                    .map(details::withPlace)
                    .orElse(details)
                    .withAuth(authorisation.id());
        }

        List<CommitmentOpening> openings() {
            return List.copyOf(openings);
        }

        private EventDetails details(EventRecorder.Event event) {
            return new EventDetails(
                    Optional.empty(),
                    Optional.of(event.at()),
                    event.where().map(where -> place(where, event)),
                    event.document().map(this::commit));
        }

        /** Without a commitment a sale has the day of UTC (docs/spec/proof.md), so it gets one whenever its own day is another. */
        private EventPlace place(PlaceInput where, EventRecorder.Event event) {
            EventPlace coarse = EventPlace.of(where.region());
            LocalDate day = event.earlierDay().orElse(TimeZones.day(event.at(), where.region()));
            if (where.city().isEmpty()
                    && (event.act() != AuthorisableAct.SELL || day.equals(TimeZones.day(event.at(), "")))) {
                return coarse;
            }
            return new EventPlace(
                    coarse.country(), coarse.region(), Optional.of(commit(where.content(day.toString()))));
        }

        private String commit(CanonicalJson value) {
            openings.add(commitmentFactory.commitTo(value));
            return openings.getLast().commitment();
        }
    }
}
