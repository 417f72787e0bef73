package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.exchange.epcis.capture.EpcisAnchorRepository.DueAnchor;
import com.jitrace.app.exchange.epcis.format.EpcisEventFault;
import com.jitrace.app.exchange.epcis.work.EpcisTask;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.chain.entry.DocumentCommitmentStatement;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.MerkleLogTree;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Sends the commitment of each capture to the chain, and ends the capture when it is certified or has to wait. */
@ApplicationScoped
class EpcisAnchorTask implements EpcisTask {
    private static final Duration RETRY = Duration.ofHours(1);
    private static final int ANCHORS_PER_TURN_MAX = 50;

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final CaptureSenderImpersonation captureSenderImpersonation;
    private final SigningPartyFinder signingPartyFinder;
    private final Outbox outbox;
    private final CaptureFinisher captureFinisher;
    private final EpcisAnchorRepository epcisAnchorRepository;
    private final EpcisCaptureRepository epcisCaptureRepository;

    @Inject
    EpcisAnchorTask(
            UnitOfWork unitOfWork,
            Databases databases,
            CaptureSenderImpersonation captureSenderImpersonation,
            SigningPartyFinder signingPartyFinder,
            Outbox outbox,
            CaptureFinisher captureFinisher,
            EpcisAnchorRepository epcisAnchorRepository,
            EpcisCaptureRepository epcisCaptureRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.captureSenderImpersonation = captureSenderImpersonation;
        this.signingPartyFinder = signingPartyFinder;
        this.outbox = outbox;
        this.captureFinisher = captureFinisher;
        this.epcisAnchorRepository = epcisAnchorRepository;
        this.epcisCaptureRepository = epcisCaptureRepository;
    }

    @Override
    public Progress advance(OrganisationId organisation) {
        List<DueAnchor> open = databases.readOnly(
                organisation,
                () -> epcisAnchorRepository.due(
                        signingPartyFinder.areAllowed(), unitOfWork.now(), ANCHORS_PER_TURN_MAX));
        Progress progress = open.isEmpty() ? Progress.IDLE : Progress.WAITS_FOR_CHAIN;
        for (DueAnchor anchor : open) {
            if (!anchor.onItsWay()) {
                captureSenderImpersonation.actAs(organisation, anchor.account());
                progress = advanceOne(anchor, signingPartyFinder.of(organisation));
            }
        }
        return progress;
    }

    private Progress advanceOne(DueAnchor anchor, Optional<PartyId> author) {
        return unitOfWork.inTransaction(() -> {
            epcisAnchorRepository
                    .lockLeaves(anchor.firstEvent(), anchor.submission())
                    .ifPresent(leaves -> sendOrSettle(anchor, leaves, author));
            return Progress.ADVANCED;
        });
    }

    private void sendOrSettle(DueAnchor anchor, String leaves, Optional<PartyId> author) {
        if (anchor.submission() == 0 && author.isPresent()) {
            SignedInUser who = unitOfWork.user();
            epcisAnchorRepository.markSent(
                    anchor.firstEvent(),
                    outbox.add(
                            who.organisation(),
                            author.get(),
                            "epcis",
                            who,
                            List.of(new DocumentCommitmentStatement(MerkleLogTree.rootOfHashes(Hash.split(leaves))
                                    .hex()))));
            return;
        }
        Optional<Outbox.Certified> certified = outbox.certified(anchor.submission());
        epcisCaptureRepository.numberOf(anchor.capture()).ifPresent(number -> {
            if (certified.isEmpty()) {
                epcisCaptureRepository.warn(
                        number,
                        List.of(new EpcisEventFault(
                                0,
                                "epcis.commitment-delayed",
                                "The events are stored, and their commitment is sent later. "
                                        + (signingPartyFinder.areAllowed()
                                                ? "The chain did not take it; it is tried every hour."
                                                : "The operators must first set JITRACE_CHAIN_RULES to 4."))),
                        unitOfWork.now());
            }
            captureFinisher.end(number, anchor.account());
        });
        certified.ifPresentOrElse(
                found -> epcisAnchorRepository.markCertified(anchor.firstEvent(), found.batchId()),
                () -> epcisAnchorRepository.postpone(anchor.firstEvent(), unitOfWork.now() + RETRY.toMillis()));
    }
}
